#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# first-preview.sh DIST FOLDER: has release c56c58b, which is too old for write.sh, write a backup into the new FOLDER.
set -eu

ferrohsm=$(realpath "$1")/bin/ferrohsm
mkdir "$2"
out=$(realpath "$2")
HOME=$(mktemp -d)
trap 'rm -rf "$HOME"' EXIT
cd "$HOME"
export HOME FERROHSM_CONF="$HOME/ferrohsm.conf" PIN=24681357 SO_PIN=97531864
unset XDG_CONFIG_HOME XDG_DATA_HOME FERROHSM_STORE FERROHSM_SOCKET FERROHSM_MODE
printf '%s\n' 'mode = embedded' 'node = old' 'pin.argon2.memory-kib = 19456' 'pin.argon2.passes = 2' 'pin.argon2.lanes = 1' >"$FERROHSM_CONF"

"$ferrohsm" token init --label first --so-pin env:SO_PIN --pin env:PIN
"$ferrohsm" key generate --type ec:P-256 --label images --pin env:PIN
"$ferrohsm" key generate --type aes:256 --label orders --pin env:PIN
"$ferrohsm" backup create "$out/store.backup"
cp .config/ferrohsm/seal.key "$out"
