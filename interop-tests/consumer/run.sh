#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh URL: builds this project outside of the tree, with nothing of FerroHSM but what the repository at URL has, and signs
# by a key of a token, once with a class path and once with modules. Then runs the tests of the project test-token.
# JAVA_HOME is the JDK; LOCAL keeps Maven's downloads.
set -eu
here=$(cd "$(dirname "$0")" && pwd -P)
dist=$here/../../dist
url=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -R "$here/pom.xml" "$here/src" "$here/test-token" "$work"
cd "$work"

version=$(sed -n 's/.*<version>\(.*\)<.version>.*/\1/p' "$here/../../ferrohsm-bom/pom.xml" | head -n 1)
downloads=${LOCAL:-$work/local}
# Maven never downloads a release again once it is in the cache.
rm -rf "$downloads/org/ferrohsm"
build() {
    mvn -q -B -ntp "-Dmaven.repo.local=$downloads" "-Dferrohsm.repository=$url" "-Dferrohsm.version=$version" "$@"
}
build package

mkdir "$work/empty"
build -f test-token "-Dtest.home=$work/empty" test
[ -z "$(ls -A "$work/empty")" ] || { echo "a test token has left files: $(ls -A "$work/empty")" >&2; exit 1; }
echo "test token: signed, and left no file"

export HOME="$work/home" PIN=24681357 SO_PIN=97531864
unset FERROHSM_CONF FERROHSM_STORE XDG_CONFIG_HOME XDG_DATA_HOME || true
mkdir "$HOME"
"$dist/bin/ferrohsm" token init --label consumer --so-pin env:SO_PIN --pin env:PIN >/dev/null
jars=$(cat target/classpath)
"$JAVA_HOME/bin/java" -cp "target/classes:$jars" consumer.Main consumer "$PIN" | tee first
"$JAVA_HOME/bin/java" -p "target/classes:$jars" -m consumer/consumer.Main consumer "$PIN" | tee second
grep -q 'unnamed module.*verified: true' first && grep -q '^module consumer:.*verified: true' second
