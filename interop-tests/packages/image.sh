#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs the commands of docs/start/install.md for the container image, which `make image` must have built. Needs root.
set -euo pipefail
project=$(realpath "$(dirname "$0")/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
cd "$work"
ln -s "$project/target" target

# By default podman raises these limits, which a nested or restricted machine may forbid.
export CONTAINERS_CONF=$work/containers.conf
printf '[containers]\ndefault_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]\n' >"$CONTAINERS_CONF"

# With storage of its own, podman leaves the machine's images and volumes alone. Unlike crun, runc works with any cgroup layout.
podman() {
    command podman --storage-driver vfs --root "$work/storage" --runroot "$work/run" --tmpdir "$work/tmp" \
        --runtime runc --cgroup-manager cgroupfs --events-backend none "$@"
}

echo "A first signature, in the image"
sed -n '/^```sh needs=podman/,/^```$/p' "$project/docs/start/install.md" | sed '1d; $d' >commands.sh
# shellcheck disable=SC1091 # written above
time . ./commands.sh | tee output
grep -qx 'Verified OK' output
