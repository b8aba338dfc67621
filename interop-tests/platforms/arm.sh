#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# arm.sh DIST: boots Debian for Arm in QEMU, without a network, and lets arm-guest.sh try the Debian packages in
# target/cross/packages/aarch64. It writes target/cross/results/linux-arm.qemu.tsv.
set -eu
dist=$(realpath "$1")
cd "$(dirname "$0")/../.."
. scripts/cross/tools.sh
here=interop-tests/platforms
java=$(scripts/build-java.sh)/bin
results=$cross/results/linux-arm.qemu.tsv
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trial=$work/overlay/trial
mkdir -p "$trial/programs" "$trial/packages" "${results%/*}"

guest=$tools/debian-arm64-guest
once "$guest" scripts/cross/debian-root.sh "$guest" linux-image-cloud-arm64 adduser base-files base-passwd busybox coreutils dash diffutils \
    dpkg findutils grep gzip libargon2-1 libc-bin libstdc++6 mawk perl-base sed tar util-linux
use_arm_root
aarch64-linux-gnu-gcc "--sysroot=$arm_root" -std=c2x -D_GNU_SOURCE -O2 -Wall -Wextra -Werror -I "$cross/native/debian-arm64/generated" \
    "$here/sign.c" -o "$trial/programs/sign-gnu"
"$java/javac" --release 17 -encoding UTF-8 -cp "$dist/lib/java/ferrohsm-jca.jar" -d "$trial/programs/classes" "$here"/src/org/ferrohsm/platforms/*.java
cp "$here/linux.sh" "$trial/programs/"
cp "$here/arm-guest.sh" "$work/overlay/init"
cp "$cross"/packages/aarch64/*.deb "$trial/packages/"
# Installing would otherwise record these, which takes longer under emulation than all the checks.
install -D -t "$work/overlay/usr/lib/ferrohsm/lib/java" "$dist"/lib/java/*.classlist

# The whole system lives in memory, so the kernel needs no driver for a disk.
(cd "$guest" && find . ! -path './boot/*' ! -path './usr/lib/modules/*' ! -path './usr/share/doc/*' ! -path './usr/share/locale/*' |
    cpio --quiet -o -H newc -R 0:0) >"$work/system"
(cd "$work/overlay" && find . | cpio --quiet -o -H newc -R 0:0) >>"$work/system"
# With -icount, the guest's clock follows its instructions, so nothing times out on a busy machine. Random addresses and the kernel's
# mitigations would make QEMU translate the same code again and again.
timeout 4h qemu-system-aarch64 -machine virt -cpu neoverse-n1 -smp 2 -m 5G -accel tcg,tb-size=1024 -icount shift=0,sleep=off \
    -nic none -display none -monitor none -no-reboot -serial stdio -kernel "$guest"/boot/vmlinuz-* -initrd "$work/system" \
    -append 'console=ttyAMA0 panic=-1 quiet norandmaps nokaslr mitigations=off' </dev/null | tee "$work/console"
grep -q '^All checks have passed' "$work/console" || { echo 'The guest has not finished: see above.' >&2; exit 1; }
tr -d '\r' <"$work/console" | grep "$(printf '\tpassed\t')" >"$results"
echo "To put the results on the page: scripts/platforms.py $results"
