#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# reproducible.sh RELEASE: builds the current commit again, in another folder and time zone, and compares the result with the
# release in that folder. Both must be built with the same GCC, Maven, Debian packages and JDK of conda-forge.
set -euo pipefail
release=$(realpath "$1")
cd "$(dirname "$0")/.."
[ -z "$(git status --porcelain)" ] || { echo "Commit your changes and new files first: the second build uses a clone." >&2; exit 2; }
(cd "$release" && sha256sum --quiet --check SHA256SUMS) || { echo "The files in $release are not those that its SHA256SUMS lists." >&2; exit 1; }
work=$(mktemp -d)
git clone -q . "$work/second build"
TZ=Asia/Tokyo make -s -C "$work/second build" release SIGNING_KEY=
if ! diff "$release/SHA256SUMS" "$work/second build/target/release/SHA256SUMS"; then
    echo "The builds differ. The second one is in $work; diffoscope shows the differences." >&2
    exit 1
fi
rm -rf "$work"
echo "Both builds are identical."
