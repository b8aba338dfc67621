#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Puts the programs that Debian 12 lacks into a folder: BIND 9.20 and pkcs11-provider from its backports, and step-ca, built
# with PKCS#11. Nothing is installed in the system.
set -eu

mkdir -p "$1"
folder=$(realpath "$1")

"$(dirname "$0")/../backports.sh" "$folder/root" pkcs11-provider bind9-libs bind9-utils bind9-dnsutils liburcu8 bind9

if [ ! -x "$folder/step-ca" ]; then
    CGO_ENABLED=1 GOBIN=$folder go install -tags noyubikey \
        github.com/smallstep/certificates/cmd/step-ca@v0.30.2
fi
