#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh PACKAGES [EARLIER]: boots Debian 12 with systemd and without a network, and lets guest.sh try the Debian packages in the
# folder PACKAGES. The upgrade starts from those in EARLIER, or else from the same. Needs root.
#   MACHINE  qemu (default), which emulates the processor, or container, which is ten to twenty times faster
#   BOOTS    which machine boots for which part of guest.sh, in this order
#   ROOTFS   where root.sh keeps the system between runs
set -euo pipefail
[ "$(id -u)" = 0 ] || { echo "Only root can create the machines." >&2; exit 2; }
here=$(realpath "$(dirname "$0")")
machine=${MACHINE:-qemu}
boots=${BOOTS:-first:install first:reboot bare:shares second:restore old:upgrade killed:kills parent:orphan node1:cluster node2:join}
rootfs=${ROOTFS:-$here/../../target/systemd/root}
"$here/root.sh" "$rootfs"
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT

# All machines have this disk at /mnt/shared, one after another.
mkdir -p "$work/shared/packages" "$work/shared/earlier"
cp "$1"/*.deb "$work/shared/packages/"
cp "${2:-$1}"/*.deb "$work/shared/earlier/"
chmod -R a+rX "$work/shared"
[ "$machine" = container ] || mke2fs -q -t ext4 -d "$work/shared" "$work/shared.img" 2G >/dev/null

# create NAME
create() {
    local root=$work/$1
    cp -a "$rootfs" "$root"
    echo "$1" >"$root/etc/hostname"
    printf '127.0.0.1 localhost %s hsm.example.org\n' "$1" >"$root/etc/hosts"
    : >"$root/etc/machine-id"
    install -D -t "$root/trial" "$here/guest.sh"
    install -D -m 644 -t "$root/etc/systemd/system" "$here/trial.service"
    mkdir "$root/mnt/shared"
    if [ "$machine" = qemu ]; then
        echo '/dev/nvme0n2 /mnt/shared ext4 defaults 0 0' >"$root/etc/fstab"
        mke2fs -q -t ext4 -d "$root" "$root.img" 3G >/dev/null
        find "$root" -mindepth 1 -delete
    fi
}

# boot NAME PART
boot() {
    local arguments=("systemd.setenv=PART=$2" systemd.wants=trial.service systemd.show_status=false systemd.mask=console-getty.service
        systemd.mask=serial-getty@ttyS0.service)
    if [ "$machine" = container ]; then
        timeout 1h systemd-nspawn --quiet --boot --register=no --keep-unit --private-network --link-journal=no --console=read-only \
            --directory "$work/$1" --bind "$work/shared:/mnt/shared" -- "${arguments[@]}"
    else
        # With -icount, the guest's clock follows its instructions, so nothing times out on a busy machine. Random addresses and the
        # kernel's mitigations would make QEMU translate the same code again and again. Debian's kernel has NVMe built in.
        timeout 4h qemu-system-x86_64 -machine q35 -cpu Nehalem -m 3G -accel tcg,tb-size=1024 -icount shift=0 \
            -nic none -display none -vga none -monitor none -no-reboot -serial stdio -device nvme,serial=trial \
            -drive "file=$work/$1.img,format=raw,cache=unsafe,if=none,id=root" -device nvme-ns,drive=root,nsid=1 \
            -drive "file=$work/shared.img,format=raw,cache=unsafe,if=none,id=shared" -device nvme-ns,drive=shared,nsid=2 \
            -kernel "$rootfs"/boot/vmlinuz-* \
            -append "root=/dev/nvme0n1 rw rootwait console=ttyS0 panic=-1 quiet norandmaps nokaslr mitigations=off ${arguments[*]}"
    fi
}

for each in $boots; do
    name=${each%:*} part=${each#*:}
    echo "== The machine $name boots for the part $part"
    [ -e "$work/$name" ] || create "$name"
    boot "$name" "$part" </dev/null | tee "$work/console"
    grep -q "The part $part has passed" "$work/console" || { echo "The part $part has failed: see above." >&2; exit 1; }
done
echo 'All parts have passed.'
