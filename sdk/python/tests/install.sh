#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# install.sh PYTHON FOLDER: installs the wheel in FOLDER, and then the SDK from a git repository, into a new environment
# outside the checkout, and runs the README's first example with each. It needs a service.
set -eu
python=$1 packages=$(realpath "$2") sdk=$(realpath "$(dirname "$0")/..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset PYTHONPATH PYTHONPYCACHEPREFIX
cd "$work"
awk '/^```python/ { inside = 1; next } inside && /^```/ { exit } inside' "$sdk/README.md" >example.py
"$python" -m venv venv

try() {
    venv/bin/pip install --quiet "$1"
    venv/bin/python example.py | grep -x 'CN=Example CA'
    test -f venv/lib/python3*/site-packages/ferrohsm/py.typed
    venv/bin/pip uninstall --quiet --yes ferrohsm
}

try "$packages"/*.whl
mkdir -p repository/sdk
cp -R "$sdk" repository/sdk/python
git -C repository init -q
git -C repository add .
git -C repository -c user.name=test -c user.email=test@example.org -c commit.gpgSign=false commit -qm 'Add the SDK'
try "git+file://$work/repository#subdirectory=sdk/python"
