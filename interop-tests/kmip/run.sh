#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh ARGUMENT...: runs Python with the KMIP clients, which it installs in target/kmip/venv.
set -eu
cd "$(dirname "$0")"
venv=$(realpath -m ../../target/kmip/venv)
if ! cmp -s requirements.txt "$venv/requirements.txt"; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install -q -r requirements.txt
    cp requirements.txt "$venv/"
fi
PYTHONPATH=.:../service:../cluster AWS_EC2_METADATA_DISABLED=true no_proxy=127.0.0.1,localhost PATH="$venv/bin:$PATH" exec python -B "$@"
