#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# check-tag.sh TAG: fails unless the sources in the current folder may be released under this tag.
set -eu
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml | head -n 1)
[ "$1" = "v$version" ] || { echo "The tag is $1, but pom.xml has the version $version." >&2; exit 1; }
[ "$version" = "${version%-SNAPSHOT}" ] || { echo "$version is a snapshot: give the poms the release's version." >&2; exit 1; }
grep -qxF "## $version" CHANGELOG.md || { echo "CHANGELOG.md has no section for $version." >&2; exit 1; }
