#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# tools.sh FOLDER: installs Node.js 24, which GitHub's runners use for actions, cosign and jsign.
set -eu
mkdir -p "$1"
[ -x "$1/node/bin/node" ] || micromamba create -q -y -p "$1/node" --override-channels -c conda-forge 'nodejs=24'
[ -x "$1/cosign/bin/cosign" ] || micromamba create -q -y -p "$1/cosign" --override-channels -c conda-forge 'cosign=3'
version=$(sed -n 's|.*<jsign.version>\(.*\)<.*|\1|p' pom.xml)
mvn -q -N dependency:get "-Dartifact=net.jsign:jsign:$version" -Dtransitive=false
cp "$HOME/.m2/repository/net/jsign/jsign/$version/jsign-$version.jar" "$1/jsign.jar"
