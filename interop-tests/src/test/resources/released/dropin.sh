#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# dropin.sh DIST ZIP: has the drop-in of the release in DIST write a token folder with two tokens, each with a key pair. The archive also
# has their public keys.
set -eu
dropin=$(realpath "$1")/lib/softhsm2
zip=$(realpath "$2")
work=$(mktemp -d)
cd "$work"
mkdir tokens
echo "directories.tokendir = $work/tokens" >softhsm2.conf
export SOFTHSM2_CONF="$work/softhsm2.conf"
for label in one two; do
    "$dropin/softhsm2-util" --init-token --free --label $label --so-pin 5678 --pin 1234
    openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem
    openssl pkey -in key.pem -pubout -out $label.pem
    "$dropin/softhsm2-util" --import key.pem --token $label --label key-$label --id 01 --pin 1234
done
# The daemon is still running, so the keys are in SQLite's write-ahead log.
jar --create --no-manifest --file "$zip" tokens one.pem two.pem
rm -r "$work"
