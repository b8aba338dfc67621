#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# runtime.sh FOLDER [JDK [OTHER]]: makes a Java runtime with what the product needs, for machines without Java. It is made from JDK,
# or with its jlink from OTHER, a JDK of the same version for another system.
set -eu
cd "$(dirname "$0")/.."
jdk=${2:-$(scripts/build-java.sh)}
"$jdk/bin/jlink" ${3:+--module-path "$3/jmods"} \
    --add-modules java.base,java.logging,java.naming,java.net.http,java.sql,jdk.crypto.ec,jdk.net,jdk.security.auth,jdk.unsupported \
    --strip-java-debug-attributes --no-header-files --no-man-pages --compress=2 --output "$1"
# jlink leaves out what `ferrohsm --version` shows.
sed -n '/^IMPLEMENTOR=/p; /^JAVA_RUNTIME_VERSION=/p' "${3:-$jdk}/release" >>"$1/release"
# Where Debian and Alpine, Red Hat, and SUSE keep the system's CAs: see DefaultTrust.
echo 'ferrohsm.ca.bundles=/etc/ssl/certs/ca-certificates.crt,/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem,/etc/ssl/ca-bundle.pem' \
    >>"$1/conf/security/java.security"
[ -n "${3:-}" ] ||
    find "$1" -type f \( -name '*.so' -o -path "$1/bin/*" -o -name jspawnhelper -o -name jexec \) -exec strip --strip-unneeded {} +
