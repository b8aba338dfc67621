#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# trim-sqlite.sh JAR PLATFORMS COPY: copies sqlite-jdbc's jar with the native libraries of only some of its twenty platforms.
# PLATFORMS is a regular expression for their folders, such as Mac or Linux/x86_64.
#
# The launchers load the library from lib/native, but a Java application unpacks it from this jar.
set -eu
unzip -Z1 "$1" | grep -q "^org/sqlite/native/$2/" || { echo "$1 has no library for $2" >&2; exit 1; }
install -m 644 "$1" "$3"
unzip -Z1 "$1" | grep '^org/sqlite/native/.*[^/]$' | grep -v "^org/sqlite/native/$2/" | TZ=UTC zip -q -d "$3" -@
