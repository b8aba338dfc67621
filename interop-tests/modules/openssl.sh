#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# openssl.sh DIST PROVIDER: a CA key under the certificate example issues for its own names only, with the command and with
# OpenSSL. PROVIDER is pkcs11-provider's pkcs11.so.
set -eu

dist=$(realpath "$1")
provider=$(realpath "$2")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
export PATH="$dist/bin:$PATH" HOME="$folder" PIN=24681357 FERROHSM_STORE="sqlite:$folder/store.db" FERROHSM_CONF=/dev/null \
    FERROHSM_MODE=embedded

make -s -C "$dist/share/doc/ferrohsm/examples/policy-modules" OUT="$folder"
cat >policy.json <<END
{
  "ferrohsm-policy": 3, "version": 1, "default": "allow",
  "administration": {"approvals": [{"group": "admins", "count": 1}]},
  "rules": [{"name": "names", "keys": {"tags": ["ca"]}, "operations": ["sign"],
             "module": {"sha256": "$(sha256sum certificate.wasm | cut -c 1-64)", "sees-data": 16384}}]
}
END
cat >provider.cnf <<END
openssl_conf = init
[init]
providers = providers
[providers]
default = default_provider
pkcs11 = pkcs11_provider
[default_provider]
activate = 1
[pkcs11_provider]
module = $provider
pkcs11-module-path = $dist/lib/libferrohsm-pkcs11.so
activate = 1
END

approved() {
    "$@" 2>refusal && return
    ferrohsm approval approve "$(grep -oE '[0-9a-f-]{36}' refusal | head -1)" --key ann.key --passphrase env:PIN --yes
    "$@"
}

{
    ferrohsm token init --label ca --so-pin env:PIN --pin env:PIN
    ferrohsm key generate --type ec:P-256 --label root --pin env:PIN
    ferrohsm cert self-sign root --ca --subject CN=Root --days 30 --out root.pem --pin env:PIN
    ferrohsm approver keygen ann.key --passphrase env:PIN
    ferrohsm approver enroll ann --group admins --public ann.key.pub --so-pin env:PIN
    approved ferrohsm policy apply policy.json --module certificate.wasm --so-pin env:PIN
    approved ferrohsm key tag root --tags ca --pin env:PIN
} >/dev/null

for name in web.corp.example bank.example; do
    openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$name.key" -out "$name.csr" -subj "/CN=$name" \
        -addext "subjectAltName=DNS:$name" -addext extendedKeyUsage=serverAuth 2>/dev/null
done

with_command() {
    ferrohsm cert sign root --request "$1.csr" --days 9 --out "$2" --pin env:PIN
}

with_openssl() {
    FERROHSM_DEBUG=1 OPENSSL_CONF=provider.cnf openssl x509 -req -in "$1.csr" -copy_extensions copy -days 9 -CA root.pem \
        -CAkey "pkcs11:token=ca;object=root;type=private?pin-value=$PIN" -out "$2"
}

for issue in with_command with_openssl; do
    "$issue" web.corp.example "$issue.pem" >output 2>&1 || { cat output; exit 1; }
    openssl verify -CAfile root.pem -verify_hostname web.corp.example "$issue.pem"
    if "$issue" bank.example bank.pem >output 2>&1; then
        echo "$issue has issued a certificate for bank.example" >&2
        exit 1
    fi
    grep -F 'only *.corp.example is allowed, not bank.example' output || { cat output; exit 1; }
done
