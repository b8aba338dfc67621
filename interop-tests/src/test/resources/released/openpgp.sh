#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# openpgp.sh DIST FOLDER: has the release in DIST write the store that OpenPgpKeysTest opens, into the new FOLDER.
set -eu

ferrohsm=$(realpath "$1")/bin/ferrohsm
mkdir -p "$2"
out=$(realpath "$2")
HOME=$(mktemp -d)
trap 'rm -rf "$HOME"' EXIT
cd "$HOME"
unset XDG_CONFIG_HOME XDG_DATA_HOME FERROHSM_STORE FERROHSM_SOCKET FERROHSM_MODE
export PIN=24681357 SO_PIN=97531864 FERROHSM_CONF="$HOME/ferrohsm.conf"
printf '%s\n' "store = sqlite:$HOME/store.db" 'mode = embedded' 'node = old' \
    'pin.argon2.memory-kib = 19456' 'pin.argon2.passes = 2' 'pin.argon2.lanes = 1' >"$FERROHSM_CONF"

echo 'a release' >release
"$ferrohsm" shell - <<'END'
token init --label acme --so-pin env:SO_PIN --pin env:PIN
key generate --type ed25519 --label main --pin env:PIN
key export main --format openpgp --user-id 'Acme <release@example.org>' --out certificate.asc --pin env:PIN
key sign main --format openpgp --files release --pin env:PIN
END

test ! -s store.db-wal
gzip -9n <store.db >"$out/store.db.gz"
cp .config/ferrohsm/seal.key certificate.asc release release.asc "$out"
