#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# softhsm2-folders.sh DIST OLD: what people do with token folders, in the working folder. OLD is the archive of released/dropin.sh.
set -euxo pipefail
dist=$1
old=$2
module=$dist/lib/softhsm2/libsofthsm2.so
export SOFTHSM2_CONF=$PWD/softhsm2.conf PIN=1234 SO_PIN=5678
use() { mkdir -p "$1" && echo "directories.tokendir = $PWD/$1" >"$SOFTHSM2_CONF"; }
util() { "$dist/lib/softhsm2/softhsm2-util" "$@" </dev/null; }
fails() { if "$@"; then exit 1; fi; }
p11() { pkcs11-tool --module "$module" --token-label "$1" --login --pin $PIN "${@:2}"; }
ferrohsm() { "$dist/bin/ferrohsm" "${@:2}" --store "softhsm2:$PWD/$1"; }
shows() {
    util --show-slots >slots
    [ "$(sed -n 's/^ *Label: *//p' slots | sort | xargs)" = "$*" ]
    [ "$(grep -c ^Slot slots)" = $(($# + 1)) ]
}
signs() {
    p11 "$1" --sign -m ECDSA --signature-format openssl --id 01 -i digest -o signature
    openssl pkeyutl -verify -pubin -inkey "$1.pem" -in digest -sigfile signature
}
token() {
    util --init-token --free --label "$1" --so-pin $SO_PIN --pin $PIN
    openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem
    openssl pkey -in key.pem -pubout -out "$1.pem"
    util --import key.pem --token "$1" --label "key-$1" --id 01 --pin $PIN
}
state() { find "$1" -type f -exec sha256sum {} + | sort; }
head -c 32 /dev/urandom >digest
unpack() { "${JAVA_HOME:+$JAVA_HOME/bin/}jar" --extract --file "$old"; }

# A folder of 1.1.0 gets a subfolder for each token, and nothing of one token stays with the other.
unpack
use tokens
shows one two
signs one
signs two
[ ! -e tokens/ferrohsm-softhsm2 ]
migrated=(tokens/0*)
[ ${#migrated[@]} = 2 ]
[ "$(ferrohsm "${migrated[1]}" token list --json | grep -c '"label"')" = 1 ]
ferrohsm "${migrated[1]}" audit verify
ferrohsm tokens doctor >said || true
grep 'as they were before their migration' said

# One damaged token of such a folder hides no other.
mkdir damaged
(cd damaged && unpack)
python3 - <<'END'
import sqlite3
with sqlite3.connect("damaged/tokens/ferrohsm-softhsm2/store.db") as store:
    store.execute("update token set sealed = zeroblob(80) where slot = 0")
END
use damaged/tokens
shows two
signs two
ferrohsm "$(echo damaged/tokens/00000000-0000-0001-*)" backup create healthy
use tokens

# Putting the old folder back, as git does, neither doubles a token nor takes its new keys.
p11 one --keygen --key-type AES:32 --label newer
unpack
shows one two
p11 one --list-objects | grep newer

# Folders can be merged, and a token that is removed is gone.
use second
token three
cp -a second/. tokens/
rm -r "${migrated[0]}"
use tokens
shows three two
signs three
ferrohsm tokens key list --token three --pin env:PIN | grep key-three
fails ferrohsm tokens audit verify 2>said
grep 'name its subfolder' said

# A token that does not open hides no other, and doctor names it. No link is followed.
use hostile
token four
before=$(state second)
ln -s "$PWD"/second/* hostile/linked
for name in ferrohsm.token seal.key; do
    cp -r second/* hostile/"$name"
    ln -sf "$PWD"/second/*/"$name" hostile/"$name/$name"
done
cp -r second/* hostile/cut
truncate -s -1 hostile/cut/ferrohsm.token
kept=(tokens/ferrohsm-softhsm2.old-*)
ln -s "$PWD/${kept[0]}" hostile/ferrohsm-softhsm2
shows four
signs four
[ "$before" = "$(state second)" ]
fails ferrohsm hostile doctor >said
[ "$(grep -c 'does not open' said)" = 5 ]

# A backup is restored to the token's own subfolder, and beside other tokens.
use restored
token seven
subfolder=$(echo restored/*)
ferrohsm restored backup create backup
ferrohsm restored store migrate
rm "$subfolder/ferrohsm.token"
fails ferrohsm "$subfolder" backup restore backup
# A restore that has failed can be repeated, also after a program has looked at the folder.
mv "$subfolder/seal.key" .
fails ferrohsm "$subfolder/ferrohsm.token" backup restore backup
mv seal.key "$subfolder"
shows
ferrohsm "$subfolder/ferrohsm.token" backup restore backup
signs seven
fails ferrohsm restored backup restore backup 2>said
grep 'into a subfolder without a token' said
mkdir restored/again
cp "$subfolder/seal.key" restored/again
ferrohsm restored/again/ferrohsm.token backup restore backup
shows seven seven
ferrohsm restored doctor >said || true
grep 'slots 0 and 1 have copies of one token' said
grep -e '--token slot:1' said
ferrohsm restored/again store copy "sqlite:$PWD/copied.db"

# The command and the library make and delete the same kind of token.
use made
fails ferrohsm made seal init words --type passphrase --passphrase env:SOFTHSM2_CONF 2>said
grep 'create the token, and then' said
ferrohsm made token init --label five --so-pin env:SO_PIN --pin env:PIN
token six
shows five six
ferrohsm made token delete --token six --so-pin env:SO_PIN --yes
ferrohsm made audit verify
util --delete-token --token five
[ -z "$(ls -A made)" ]
