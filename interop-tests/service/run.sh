#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh CHECK [SECONDS]: runs check_CHECK.py against dist/, with its Python libraries in target/service/venv.
set -eu
cd "$(dirname "$0")"
venv=../../target/service/venv
if ! cmp -s requirements.txt "$venv/requirements.txt"; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install -q -r requirements.txt
    cp requirements.txt "$venv/"
fi
check=$1
shift
exec "$(realpath "$venv")/bin/python" "check_$check.py" "$@"
