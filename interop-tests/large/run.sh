#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh DIST [SIZE]: signs, verifies, encrypts and decrypts a file of SIZE (5G) with 96 MiB of Java heap, and prints what each
# step cost. The file is sparse and the ciphertext goes through a pipe, so this needs no disk space.
set -euo pipefail
PATH=$(realpath "$1")/bin:$PATH
size=${2:-5G}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export XDG_CONFIG_HOME=$work FERROHSM_CONF=/dev/null FERROHSM_STORE=sqlite:$work/store.db FERROHSM_MODE=embedded
export FERROHSM_JAVA_OPTIONS="-XX:+UseSerialGC -Xmx96m" PIN=24681357 SO_PIN=97531864

key() { command time -f "key $1 $size: %M KiB resident at most, %U s user, %S s system" ferrohsm key "$@" --pin env:PIN; }

ferrohsm shell - >/dev/null <<END
token init --label large --so-pin env:SO_PIN --pin env:PIN
key generate --type ec:P-256 --label signer --pin env:PIN
key generate --type aes:256 --label data --pin env:PIN
key generate --type ed25519 --label edwards --pin env:PIN
key export signer --out signer.pem
END
truncate -s "$size" file
head -c 1000 /dev/urandom >>file

key sign signer --in file --out file.sig
key verify signer --in file --signature file.sig
openssl dgst -sha256 -verify signer.pem -signature file.sig file
key encrypt data --in file | key decrypt data | cmp - file
echo "The decrypted data matches the file."

# Ed25519 cannot stream. It must say so before it runs out of memory.
(ferrohsm key sign edwards --in /dev/zero --pin env:PIN 2>&1 || true) | grep 'keeps the whole message'
