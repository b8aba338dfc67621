#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# sdk-image.sh FILE: makes a container image (an OCI archive) with Python and the SDK, as a user's own would have them.
set -eu
file=$(realpath -m "$1")
project=$(realpath "$(dirname "$0")/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

apt-get download -qq libc6 libgcc-s1 2>/dev/null
for package in *.deb; do
    dpkg-deb -x "$package" root
done
micromamba create --quiet --yes --always-copy --prefix "$work/root/opt/python" --override-channels -c conda-forge python=3.15 pip
root/opt/python/bin/python -m pip install --quiet --disable-pip-version-check --root-user-action ignore "$project/sdk/python"

build() { buildah --storage-driver vfs --root "$work/storage" --runroot "$work/run" "$@"; }
container=$(build from scratch)
build add -q "$container" root / >/dev/null
build config --env PATH=/opt/python/bin "$container"
build commit -q --disable-compression "$container" "oci-archive:$file:sdk" >/dev/null
