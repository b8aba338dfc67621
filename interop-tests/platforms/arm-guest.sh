#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The first process of the machine that arm.sh boots. It installs the Debian packages and tries them.
set -eu
trap 'busybox poweroff -f' EXIT
export PATH=/usr/sbin:/usr/bin HOME=/root LC_ALL=C.UTF-8 FERROHSM_JAVA_OPTIONS=-XX:TieredStopAtLevel=1

busybox mount -t proc proc /proc
busybox mount -t sysfs sysfs /sys
busybox mount -t devtmpfs dev /dev
mkdir -p /dev/shm
busybox mount -t tmpfs shm /dev/shm
ln -s /proc/self/fd /dev/fd
ln -s /proc/self/fd/0 /dev/stdin
busybox ip link set lo up
busybox hostname arm
# What the scripts of Debian's own packages would have done.
cp /usr/share/base-passwd/passwd.master /etc/passwd
cp /usr/share/base-passwd/group.master /etc/group
echo '127.0.0.1 localhost arm' >/etc/hosts
ln -s mawk /usr/bin/awk
ldconfig

echo "== Debian packages on $(uname -srm)"
dpkg --install /trial/packages/*.deb >/trial/install.log 2>&1 || { cat /trial/install.log; exit 1; }
echo '== Installed'
CHECKS='first-signature algorithms linux-node' \
    /trial/programs/linux.sh /usr/lib/ferrohsm gnu /trial/results.tsv /usr/lib/jvm/ferrohsm-runtime/bin/java
echo 'All checks have passed'
