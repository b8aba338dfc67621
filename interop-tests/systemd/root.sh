#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# root.sh FOLDER: makes a Debian 12 with systemd and without Java, with its kernel in boot/. MIRROR selects the Debian mirror.
set -euo pipefail
root=$1
[ ! -e "$root/.complete" ] || exit 0
if [ ! -x "$root/usr/bin/systemctl" ] || [ -e "$root/debootstrap" ]; then
    echo "Installing Debian 12 in $root"
    debootstrap --variant=minbase --include=systemd,systemd-sysv,udev,kmod,dbus,openssl,libargon2-1,adduser,iproute2,git,openssh-client,openssh-server,procps \
        bookworm "$root" ${MIRROR:+"$MIRROR"} >/dev/null
fi
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
chmod 755 "$root/usr/sbin/policy-rc.d"
# Nothing here needs a module, so the kernel is only unpacked.
# shellcheck disable=SC2016 # for the shell in the chroot
unshare --mount --pid --fork --mount-proc="$root/proc" chroot "$root" env DEBIAN_FRONTEND=noninteractive bash -ec '
    apt-get -qq update
    apt-get -qq install --no-install-recommends postgresql
    systemctl disable postgresql
    cd /tmp
    apt-get -qq download "$(apt-cache depends linux-image-cloud-amd64 | sed -n "s/.*Depends: //p")"
    dpkg-deb --fsys-tarfile linux-image-*.deb | tar -C / -x ./boot
    rm linux-image-*.deb
    apt-get clean' >/dev/null
rm "$root/usr/sbin/policy-rc.d"
touch "$root/.complete"
