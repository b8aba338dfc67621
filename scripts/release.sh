#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# release.sh DIST FOLDER: puts together what is published: an archive of the tree with a Java runtime, to be unpacked anywhere;
# the Debian packages that lie in FOLDER/../deb; an SBOM; their checksums.
# With SIGNING_KEY, the label of a key in a token, the checksums
# are signed by it (SIGNING_PIN says where its PIN is, as --pin takes it).
set -eu
export LC_ALL=C.UTF-8
cd "$(dirname "$0")/.."
dist=$1
folder=$2
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml | head -n 1)
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || stat -c %Y pom.xml)
name=ferrohsm-$version-linux-$(uname -m)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

rm -rf "$folder"
mkdir -p "$folder"
cp -a "$dist" "$work/$name"
# They fit one place only; lib/archive.sh makes them there.
rm -f "$work/$name/lib/java/"*.jsa "$work/$name/lib/java/"*.classlist "$work/$name/lib/java/archive.release"
scripts/runtime.sh "$work/$name/runtime"
tar -C "$work" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX -cf - "$name" |
    gzip -9n >"$folder/$name.tar.gz"
cp target/deb/*.deb "$folder/"
JAVA_HOME=$(scripts/build-java.sh) mvn -q -B -ntp -Ppublish -pl admin-cli,rest-sidecar,pkcs11-bridge,pkcs11-helper,jca-provider -am cyclonedx:makeAggregateBom \
    -DprojectType=application -DoutputFormat=json -DoutputReactorProjects=false -Dcyclonedx.skipNotDeployed=false
scripts/sbom.py target/bom.json "$work/$name" >"$folder/$name.cdx.json"
(cd "$folder" && sha256sum -- * >"$work/SHA256SUMS" && mv "$work/SHA256SUMS" .)
if [ -n "${SIGNING_KEY:-}" ]; then
    "$dist/bin/ferrohsm" key sign "$SIGNING_KEY" ${SIGNING_PIN:+--pin "$SIGNING_PIN"} \
        --in "$folder/SHA256SUMS" --out "$folder/SHA256SUMS.sig"
    "$dist/bin/ferrohsm" key export "$SIGNING_KEY" --out "$folder/signing-key.pem"
fi
ls "$folder"
