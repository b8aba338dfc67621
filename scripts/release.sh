#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# release.sh DIST FOLDER: puts together what is published: the packages in target/deb and target/cross/packages, an SBOM for each
# platform, and their checksums.
# With SIGNING_KEY, the label of a key in a token, the checksums
# are signed by it (SIGNING_PIN says where its PIN is, as --pin takes it).
set -eu
export LC_ALL=C.UTF-8
cd "$(dirname "$0")/.."
dist=$1
folder=$2
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml | head -n 1)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

[ -e "$dist/lib/native/libferrohsm-pq.so" ] || { echo "libferrohsm-pq.so was not built: install cargo, and run make clean release" >&2; exit 1; }
rm -rf "$folder"
mkdir -p "$folder"
cp -r target/deb/*.deb target/deb/optional target/cross/packages/* "$folder/"
JAVA_HOME=$(scripts/build-java.sh) mvn -q -B -ntp -Ppublish -pl admin-cli,rest-sidecar,pkcs11-bridge,pkcs11-helper,jca-provider -am cyclonedx:makeAggregateBom \
    -DprojectType=application -DoutputFormat=json -DoutputReactorProjects=false -Dcyclonedx.skipNotDeployed=false
# The Debian packages have this machine's OpenSSL and Java.
debian=$work/ferrohsm-$version-debian-$(uname -m)
mkdir "$debian"
ln -s "$dist/lib" "$debian/lib"
ln -s "$(scripts/build-java.sh)" "$debian/runtime"
for tree in "$debian" target/cross/trees/*; do
    scripts/sbom.py target/bom.json "$tree" >"$folder/${tree##*/}.cdx.json"
done
(cd "$folder" && find . -type f -printf '%P\n' | sort | xargs -d '\n' sha256sum -- >"$work/SHA256SUMS" && mv "$work/SHA256SUMS" .)
if [ -n "${SIGNING_KEY:-}" ]; then
    "$dist/bin/ferrohsm" key sign "$SIGNING_KEY" ${SIGNING_PIN:+--pin "$SIGNING_PIN"} \
        --in "$folder/SHA256SUMS" --out "$folder/SHA256SUMS.sig"
    "$dist/bin/ferrohsm" key export "$SIGNING_KEY" --out "$folder/signing-key.pem"
fi
ls "$folder"
