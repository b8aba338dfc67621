#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh [WORD]: tests the seals of dist/ against servers on 127.0.0.1; with WORD, only the tests that have it in their name.
set -eu
cd "$(dirname "$0")"
venv=$(realpath -m ../../target/seals/venv)
if ! cmp -s requirements.txt "$venv/requirements.txt"; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install -q -r requirements.txt
    cp requirements.txt "$venv/"
fi
PYTHONPATH=../cluster AWS_EC2_METADATA_DISABLED=true no_proxy=127.0.0.1,localhost PATH="$venv/bin:$PATH" exec python -B -m unittest -v -k "${1:-test}"
