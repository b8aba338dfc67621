#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# debian-root.sh FOLDER PACKAGE...: unpacks Debian's packages for Arm, with what they depend on, from this machine's sources. It runs
# none of their scripts, and changes nothing outside FOLDER.
set -eu
mkdir -p "$1"
root=$(realpath "$1")
shift
apt=$(mktemp -d)
trap 'rm -rf "$apt"' EXIT
mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial"
: >"$apt/status"

apt_for_arm() {
    apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Acquire::Retries=3 -o "APT::Sandbox::User=$(id -un)" \
        -o "Dir::State::Lists=$apt/lists" -o "Dir::State::Status=$apt/status" -o "Dir::Cache=$apt/cache" -o Debug::NoLocking=true "$@"
}

apt_for_arm update
apt_for_arm install --yes --download-only --no-install-recommends "$@"
for folder in bin sbin lib; do
    mkdir -p "$root/usr/$folder"
    ln -s "usr/$folder" "$root/$folder"
done
mkdir -p "$root/var/lib/dpkg"
for package in "$apt"/cache/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -C "$root" --keep-directory-symlink -xf -
    dpkg-deb --field "$package"
    printf 'Status: install ok installed\n\n'
done >"$root/var/lib/dpkg/status"
# Otherwise a compiler would follow these links to this machine's files.
find "$root" -type l -lname '/*' | while IFS= read -r link; do
    ln -sfnr "$root$(readlink "$link")" "$link"
done
