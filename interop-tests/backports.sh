#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# backports.sh FOLDER PACKAGE...: unpacks packages of Debian 12 or its backports into FOLDER, unless that exists. They come from
# the mirror that apt uses, or from DEBIAN_MIRROR. Nothing is installed in the system.
set -eu
folder=$(realpath -m "$1")
shift
[ ! -d "$folder" ] || exit 0

# shellcheck disable=SC2016 # apt's own variable
mirror=${DEBIAN_MIRROR:-$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Release: bookworm' | head -n 1)}
if [ -z "$mirror" ]; then
    echo "This check needs Debian 12, or the address of a Debian mirror in DEBIAN_MIRROR." >&2
    exit 1
fi

work=$folder.partial
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/lists/partial"
cd "$work"
for suite in bookworm bookworm-backports; do
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main"
done >sources.list

backports() {
    apt-get -qq -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=- \
        -o Dir::State::lists="$work/lists" -o Dir::Cache="$work" -o APT::Sandbox::User="$(id -un)" "$@"
}

backports update
backports -t bookworm-backports download "$@"
for package in ./*.deb; do
    dpkg-deb -x "$package" root
done
mv root "$folder"
