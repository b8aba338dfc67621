#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh [CHECK [SECONDS]]: installs the Python libraries in target/service/venv, and runs check_CHECK.py against dist/.
set -eu
cd "$(dirname "$0")"
venv=../../target/service/venv
if ! cmp -s requirements.txt "$venv/requirements.txt"; then
    python3 -m venv "$venv"
    "$venv/bin/pip" install -q -r requirements.txt
    cp requirements.txt "$venv/"
fi
[ $# -gt 0 ] || exit 0
check=$1
shift
exec "$(realpath "$venv")/bin/python" "check_$check.py" "$@"
