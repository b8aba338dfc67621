#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# tools.sh FOLDER: installs Kubernetes, Helm, a container runtime and moto in FOLDER. It takes about 2 GB.
set -eu
folder=$(realpath -m "$1")
"$(dirname "$0")/../../.ci/provision.sh" chart

if [ ! -x "$folder/conda/bin/kubelet" ]; then
    command -v micromamba >/dev/null || { echo "This check needs micromamba, to install Kubernetes from conda-forge." >&2; exit 1; }
    micromamba create --quiet --yes --prefix "$folder/conda" --override-channels -c conda-forge \
        kubernetes-helm=4 kubernetes-server=1.34 kubernetes-node=1.34 kubernetes-client=1.34 etcd coredns
fi

# Unpacked and not installed: the packages would enable a service, and replace Docker's containerd.
if [ ! -d "$folder/debian" ]; then
    work=$(mktemp -d "$folder/download.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    (cd "$work" && apt-get download -qq containerd runc containernetworking-plugins busybox-static 2>/dev/null) ||
        { echo "apt-get cannot download Debian's packages: run apt-get update" >&2; exit 1; }
    for package in "$work"/*.deb; do
        dpkg-deb -x "$package" "$work/debian"
    done
    mv "$work/debian" "$folder/debian"
fi

if [ ! -x "$folder/moto/bin/moto_server" ]; then
    python3 -m venv "$folder/moto"
    "$folder/moto/bin/pip" install --quiet --disable-pip-version-check 'moto[kms,s3]==5.2.7' flask flask-cors
fi
