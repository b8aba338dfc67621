#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Builds the manual as a site in target/site/html, with Sphinx in target/site/venv. A warning, such as a broken link, fails the build.
set -eu
cd "$(dirname "$0")/../.."
site=target/site
if ! cmp -s scripts/site/requirements.txt $site/venv/requirements.txt; then
    python3 -m venv --clear $site/venv
    $site/venv/bin/pip install --quiet --disable-pip-version-check -r scripts/site/requirements.txt
    cp scripts/site/requirements.txt $site/venv/
fi
rm -rf $site/source $site/doctrees $site/html
python3 -B scripts/site/collect.py $site/source
$site/venv/bin/sphinx-build --quiet --fail-on-warning --conf-dir scripts/site --doctree-dir $site/doctrees $site/source $site/html
cp $site/html/README.html $site/html/index.html
echo "The site is in $site/html"
