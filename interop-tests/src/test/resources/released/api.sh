#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# api.sh CHECKOUT JAR: puts the classes of the packages that docs/use/java.md lists into JAR, for JavaApiTest. CHECKOUT is that of
# a release, after `make build` and `mvn -f sdk/java compile`.
set -eu

manual=$(dirname "$0")/../../../../../docs/use/java.md
classes=$(mktemp -d)
trap 'rm -rf "$classes"' EXIT

sed -n '/^## The API/,/^## Configuration/p' "$manual" | grep -oE 'org\.ferrohsm[a-z.]*' | tr . / | while read -r package; do
    mkdir -p "$classes/$package"
    for module in jca-provider ferrohsm-test hsm-values sdk/java/client sdk/java/tink; do
        if [ -d "$1/$module/target/classes/$package" ]; then
            find "$1/$module/target/classes/$package" -maxdepth 1 -name '*.class' -exec cp {} "$classes/$package" \;
        fi
    done
done
jar --create --no-manifest --file "$2" -C "$classes" org
