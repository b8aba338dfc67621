#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# assets.sh RELEASE FOLDER: copies the files of a release side by side into a new folder, and lists their checksums under these
# names, because a release on GitHub has no folders. A signature of the old list is left out.
set -eu
mkdir "$2"
while read -r sum file; do
    name=${file##*/}
    [ ! -e "$2/$name" ] || { echo "Two files of the release are called $name." >&2; exit 1; }
    cp "$1/$file" "$2/$name"
    echo "$sum  $name"
done <"$1/SHA256SUMS" >"$2/SHA256SUMS"
cd "$2"
sha256sum --quiet --check --strict SHA256SUMS
