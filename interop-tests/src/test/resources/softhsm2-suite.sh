#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# softhsm2-suite.sh NAME UTIL MODULE: what a test suite does with SoftHSM2, in the new folder NAME.
set -eux
name=$1
tool=$2
module=$3
util() { "$tool" "$@" </dev/null; }
fails() { if "$@"; then exit 1; fi; }
p11() { pkcs11-tool --module "$module" "$@"; }
import() { util --token "$name" --pin app:1234 --label key --import "$@"; }

mkdir "$name" "$name/tokens"
cd "$name"
export SOFTHSM2_CONF=softhsm2.conf
printf '# A comment\r\n directories.tokendir=tokens/ # relative\r\nlog.level = INFO\r\n' >softhsm2.conf
util --show-slots | grep -c '^Slot ' | grep -x 1
[ -z "$(ls -A tokens)" ]

slot=$(util --init-token --slot 0 --label "$name" --so-pin 1234 --pin app:1234 | sed -n 's/.* is reassigned to slot //p')
fails util --init-token --slot 0 --label again --so-pin 1234 --pin 1234
util --init --free --label=other --so-pin=1234 --pin=1234 &
printf '5678\n5678\n4321\n4321\n' | "$tool" --init-token --free --label typed
wait $!
util --show-slots | grep -c 'Initialized: *yes' | grep -x 3

openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:1024 -out rsa.pem
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -aes128 -pass pass:secret -out ec.pem
openssl req -x509 -newkey ed25519 -nodes -subj /CN=test -keyout ed.pem -out certificate.pem
head -c 32 /dev/urandom >aes
import rsa.pem --id 01
fails import rsa.pem --id 01
fails import rsa.pem --id 1
fails import ec.pem --id 02
import ec.pem --id 02 --file-pin secret
import ed.pem --id 03 --no-public-key
import certificate.pem --id 03 --import-type cert
import aes --aes --id 04
p11 --slot "$slot" --login --pin app:1234 --list-objects | grep -c 'label: *key' | grep -x 7

for _ in 1 2 3 4 5 6 7 8 9 10 11; do
    fails p11 --slot "$slot" --login --pin wrong --list-objects
done
echo secret | openssl pkeyutl -encrypt -inkey rsa.pem -out data
decrypt() { p11 --slot "$slot" --login --pin app:1234 --decrypt -m RSA-PKCS --id 01 -i data; }
decrypt | grep -x secret
printf 'slots.removable = true\nslots.mechanisms = -CKM_RSA_PKCS\n' | cat softhsm2.conf - >narrow.conf
(
    SOFTHSM2_CONF=narrow.conf
    p11 --list-slots --verbose | grep 'removable device'
    fails decrypt
)

util --delete-token --token other
fails util --delete-token --token other
cp -r tokens copy
chmod -R a+rwX copy
rm -r tokens/*
util --show-slots | grep -c '^Slot ' | grep -x 1

mkdir copy/older
touch copy/older/token.object
echo 'directories.tokendir = copy' >softhsm2.conf
decrypt 2>said | grep -x secret
grep '1 token of SoftHSM2' said
[ "$(ls copy/older)" = token.object ]
rm -r copy
