#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# entries.sh DIST FOLDER: has the release in DIST write the stores that ReleasedEntriesTest opens, into the new FOLDER.
# plain.zip has a store with nearly every kind of entry, and its place, anchor and backup. rotated.zip has the files that a rotation
# of its root key then changed. others.zip has a store with a search index, a trial copy and a retired store.
# Run it as root on Linux, because one user of the daemon has another account. Needs curl, jq, openssl, sqlite3, wat2wasm and jar.
set -eu

ferrohsm=$(realpath "$1")/bin/ferrohsm
mkdir "$2"
out=$(realpath "$2")
HOME=$(mktemp -d)
# The log is archived only to a place on another file system.
volume=$(mktemp -d -p /dev/shm)
servers=
unset XDG_CONFIG_HOME XDG_DATA_HOME FERROHSM_STORE FERROHSM_SOCKET FERROHSM_MODE
export HOME FERROHSM_CONF="$HOME/ferrohsm.conf" PIN=24681357 SO_PIN=97531864 PHRASE='correct horse battery staple'
export WRONG_PIN=00000000 NEW_PIN=13572468
message=$(printf 'an order' | base64)

stop() {
    for server in $servers; do
        kill "$server"
        wait "$server" || true
    done
    servers=
}
trap 'stop; rm -rf "$HOME" "$volume"' EXIT

# launch VERB WORD ...: starts a server, and waits until its log has the word.
launch() {
    verb=$1 word=$2
    shift 2
    rm -f "$verb.log"
    "$ferrohsm" "$verb" "$@" >"$verb.log" 2>&1 &
    servers="$! $servers"
    until grep -qs "$word" "$verb.log"; do
        kill -0 $!
        sleep 0.2
    done
}

configure() {
    printf '%s\n' "store = sqlite:$HOME/store.db" 'mode = daemon' "daemon.socket = $HOME/run/daemon.sock" 'node = old' \
        'pin.argon2.memory-kib = 19456' 'pin.argon2.passes = 2' 'pin.argon2.lanes = 1' 'serve.rate = 999999' "$@" >"$FERROHSM_CONF"
}

serve() {
    launch serve listening --listen http://127.0.0.1:0 "$@"
    url=http://127.0.0.1:$(sed -n 's/.*listening at http.*://p' serve.log)
}

user() { "$ferrohsm" "$@" --pin env:PIN; }
officer() { "$ferrohsm" "$@" --so-pin env:SO_PIN; }
guest() { setpriv --reuid 65534 "$ferrohsm" "$@"; }
call() { curl -fsS --noproxy '*' --oauth2-bearer "$token" "$@"; }
post() { call --json "$2" "$url$1"; }
sign() { post "/api/v1/keys/$1/sign" "{\"data\": \"$(printf %s "$2" | base64)\"}"; }
has_entry() { [ -n "$(sqlite3 -readonly store.db "SELECT name FROM entry WHERE name GLOB '$1'")" ]; }

# encrypt KEY COUNT: encrypts so many empty messages in one call.
encrypt() {
    post "/v1/transit/encrypt/$1" "$(jq -nc "{batch_input: [range($2) | {plaintext: \"\"}]}")" >/dev/null
}

# fact NAME VALUE: notes a text for the test.
fact() { jq -nc --arg name "$1" --arg value "${2:?}" '{($name): $value}' >>facts.jsonl; }

# Approves the request whose id is in the input.
approve() {
    "$ferrohsm" approval approve "$(grep -oE '[0-9a-f]{8}-[0-9a-f-]{27}' | head -n 1)" --key ann.key --passphrase env:PHRASE --yes
}

# Runs a command that asks for approval, approves, and runs it again.
approved() {
    "$@" >/dev/null 2>refusal && exit 1
    cat refusal >&2
    approve <refusal
    "$@"
}

# ttlv TAG TYPE VALUE: a field of a KMIP message, all in hexadecimal.
ttlv() {
    printf '4200%s%s%08X%s%.*s' "$1" "$2" $((${#3} / 2)) "$3" $(((16 - ${#3} % 16) % 16)) 0000000000000000
}
text() { ttlv "$1" 07 "$(printf %s "$2" | basenc --base16 -w0)"; }
attribute() { ttlv 08 01 "$(text 0A "$1")$2"; }
operation() { ttlv 0F 01 "$(ttlv 5C 05 "$1")$(ttlv 93 08 "$1")$(ttlv 79 01 "$2")"; }

# Creates the AES key "master" over KMIP, and gets it.
create_and_get() {
    header=$(ttlv 77 01 "$(ttlv 69 01 "$(ttlv 6A 02 00000001)$(ttlv 6B 02 00000002)")$(ttlv 0D 02 00000002)")
    template=$(attribute 'Cryptographic Algorithm' "$(ttlv 0B 05 00000003)")$(attribute 'Cryptographic Length' "$(ttlv 0B 02 00000100)")
    template=$template$(attribute Name "$(ttlv 0B 01 "$(text 55 master)$(ttlv 54 05 00000001)")")
    ttlv 78 01 "$header$(operation 00000001 "$(ttlv 57 05 00000002)$(ttlv 91 01 "$template")")$(operation 0000000A '')" | basenc --base16 -d
    until has_entry 'fetched/*' && [ -s answer ]; do sleep 0.2; done
}

# pack NAME FILE...: packs the files with the seal key and the facts.
pack() {
    name=$1
    shift
    test ! -s store.db-wal
    fact time "$(date -u +%FT%TZ)"
    jq -s add facts.jsonl >facts.json
    jar --create --no-manifest --file "$out/$name.zip" facts.json .config/ferrohsm/seal.key "$@"
}

# Notes what the release shows of the store, and stops it.
finish() {
    cat >listings <<'END'
key list --pin env:PIN
key list --state archived --pin env:PIN
key list --state trashed --pin env:PIN
key show db/master --pin env:PIN
key show transport --pin env:PIN
job list --pin env:PIN
cert list
cert issued ca --pin env:PIN
openpgp show packages --pin env:PIN
user list
approver list
approval list
policy show
client list
client list --credentials
client identities --so-pin env:SO_PIN
issuer list --keys
webhook list
END
    sed 's/$/ --json/' listings | "$ferrohsm" shell - >listings.json
    jq -sc --rawfile commands listings '{listings: ([($commands | rtrimstr("\n") / "\n"), .] | transpose | map({(.[0]): .[1]}) | add)}' \
        listings.json >>facts.jsonl
    stop
}

cd "$HOME"
chmod 750 .

# The store knows its place and its anchor by their paths. This path leads into the working folder of whoever opens the store.
mkdir target
ln -s "$volume" target/released
configure 'backup.to = /proc/self/cwd/target/released/place' 'audit.anchors = file:/proc/self/cwd/target/released/anchor' \
    'backup.days = 0' 'daemon.allow = 65534'
launch daemon serving
serve --listen-kmip 127.0.0.1:0
officer token init --label acme --pin env:PIN

# Clients, and encryptions until one is counted, which happens to one in 65,536.
officer client add app --owner owner --keys '*' --issuers login \
    --allow create,rotate,destroy,edit,encrypt,decrypt,sign,verify,introspect,review,monitor
token=$(officer client token app)
fact token "$token"
post /v1/transit/keys/ledger '{}'
until has_entry 'encryptions/*'; do encrypt ledger 1000; done
fact ciphertext "$(post /v1/transit/encrypt/ledger "{\"plaintext\": \"$message\"}" | jq -r .data.ciphertext)"

# A KMIP client that has fetched its key.
officer client add db --owner dba --allow kmip,create,fetch --keys 'db/*'
fact kmip-token "$(officer client token db)"
officer client kmip db --out db
kmip=127.0.0.1:$(sed -n 's/.*KMIP.*:\([0-9]*\).*/\1/p' serve.log)
create_and_get | openssl s_client -quiet -no_ign_eof -nocommands -connect "$kmip" -cert db/client-and-key.pem -CAfile db/ca.pem >answer
fact kmip-answer "$(basenc --base16 -w0 answer)"

# Keys in every state, a job, a CA, an OpenPGP certificate and a removed PIN.
"$ferrohsm" shell - <<'END'
key generate --type aes:256 --label orders --pin env:PIN
key rotate orders --pin env:PIN
job start archive --older-than 0s --pin env:PIN
key rotate orders --pin env:PIN
key trash orders@2 --pin env:PIN
key generate --type aes:256 --label leaked --pin env:PIN
key compromise leaked --yes --pin env:PIN
key generate --type aes:256 --label transport --usage unwrap --pin env:PIN
key template --label transport --unwrap-template CKA_DERIVE=true --yes --so-pin env:SO_PIN
key generate --type ec:P-256 --label ca --pin env:PIN
cert self-sign ca --ca --subject CN=ca --days 3650 --pin env:PIN
key generate --type ec:P-256 --label web --pin env:PIN
cert sign ca --for web --subject CN=web --name web.example --out web.pem --pin env:PIN
cert import web.pem --pin env:PIN
cert revoke ca --certificate web.pem --pin env:PIN
cert crl ca --out ca.crl --pin env:PIN
key export web --format jwk --out web.jwk
key generate --type ed25519 --label packages --pin env:PIN
key export packages --format openpgp --user-id 'Acme <release@example.org>' --out packages.asc --pin env:PIN
user add former --new-pin env:NEW_PIN --so-pin env:SO_PIN
user remove former --so-pin env:SO_PIN
approver keygen ann.key --passphrase env:PHRASE
backup create first.backup
END

# A webhook whose messages wait, because its address is a page that the service lacks.
echo "$url/no-such-page" >hook.url
officer webhook add team --format json --url file:hook.url

# A policy of version 2, by one change.
wat2wasm -o allow.wasm - <<'END'
(module (memory (export "memory") 1)
  (func (export "buffer") (param i32) (result i32) i32.const 8)
  (func (export "decide") (param i32 i32) (result i32) i32.const 1))
END
cat >policy.json <<END
{"ferrohsm-policy": 2, "version": 1, "default": "allow",
 "administration": {"approvals": [{"group": "officers", "count": 1}], "except": ["rotate", "prune"]},
 "rules": [
  {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign", "destroy"], "approvals": [{"group": "officers", "count": 1}]},
  {"name": "thrice", "keys": {"tags": ["thrice"]}, "operations": ["sign"], "total": 3},
  {"name": "module", "keys": {"tags": ["module"]}, "operations": ["sign"], "module": {"sha256": "$(sha256sum allow.wasm | cut -c 1-64)"}}]}
END
jq '{keys: [.keys // . ] | flatten}' web.jwk >jwks.json
cat >acme.json <<'END'
{"ferrohsm-apply": 1, "tokens": {"acme": {"policy": "policy.json", "modules": ["allow.wasm"],
 "keys": {"release": {"type": "ec:P-256", "tags": ["release"]}, "thrice": {"type": "ec:P-256", "tags": ["thrice"]},
          "checked": {"type": "ec:P-256", "tags": ["module"]}},
 "people": {"ann": {"groups": ["officers"], "keys": {"ann": "ann.key.pub"}}},
 "issuers": {"login": {"url": "https://login.example", "audiences": ["shop"]}},
 "clients": {
  "ci": {"owners": ["olga"], "jwt": {"issuer": "https://ci.example", "subject": "release", "audience": "hsm", "jwks": "jwks.json"}},
  "former": {"owners": ["olga"]}}}}}
END
officer apply acme.json --json >change.json && exit 1
jq -r '.. | .request? // empty' change.json | approve
officer apply acme.json
officer client remove former

# People: an invitation, and a PIN that only its person knows.
officer approver invite bob --group officers --url "$url" >invitation 2>&1 && exit 1
fact invitation "$(grep -oE 'fhsi_[0-9a-z_]+' invitation | head -n 1)"
FIRST_PIN=$("$ferrohsm" user request olga --json | jq -r .pin)
export FIRST_PIN
approved officer user add olga --request olga.pin-request
"$ferrohsm" token set-pin --pin env:FIRST_PIN --new-pin env:NEW_PIN

# A protected key that is destroyed, and that the backup still has.
user key generate --type ec:P-256 --label gone --tags release
"$ferrohsm" backup create store.backup
approved user key destroy gone --yes
user key generate --type ec:P-256 --label paused
user key suspend paused

# Calls of the service: counted uses, a kept call and a deletable key.
sign thrice first
sign thrice second
fact rotation "$(call -H 'Idempotency-Key: once' --json '{}' "$url/api/v1/keys/ledger/rotate")"
post /v1/transit/keys/scratch '{}'
post /v1/transit/keys/scratch/config '{"deletion_allowed": true}'
fact jwt "$(post /api/v1/issuers/login/tokens '{"lifetime": 3600}' | jq -r .token)"

# Another user of the daemon.
guest key generate --type aes:256 --label guests --pin env:PIN

# Archiving the log begins a new chain, and maintenance deletes the old one. That keeps the files small.
"$ferrohsm" audit prune

# A used request, a waiting one, and wrong PINs.
sign release used >used.json
jq -r .request used.json | approve
fact used "$(jq -r .result used.json)"
fact signature "$(call "$url$(jq -r .result used.json)" | jq -r .signature)"
fact used-request "$(call "$url/api/v1/requests/$(jq -r .request used.json)")"
fact waiting "$(sign release waiting | jq -r .result)"
fact changes "$(call "$url/api/v1/policy/changes")"
guest key list --pin env:WRONG_PIN && exit 1
WRONG_PIN=olga:$WRONG_PIN "$ferrohsm" key list --pin env:WRONG_PIN && exit 1

"$ferrohsm" maintain
finish
pack plain store.db store.backup ann.key ann.key.pub acme.json policy.json allow.wasm jwks.json packages.asc ca.crl target/released/*

sed -i /backup.days/d "$FERROHSM_CONF"
launch daemon serving
approved "$ferrohsm" seal rotate-root --yes
"$ferrohsm" maintain
finish
# shellcheck disable=SC2046 # No name has a space.
pack rotated store.db $(find target/released/ -type f -newer "$out/plain.zip")

# A log with one whole block of the search index, and a key that is in no backup. The copies are from before, to keep them small.
rm -r store.db* .config .local facts.jsonl
configure 'audit.mode = per-use'
launch daemon serving
serve
officer token init --label acme --pin env:PIN
officer client add app --owner owner --keys '*' --allow create,encrypt,audit
token=$(officer client token app)
fact token "$token"
"$ferrohsm" backup create small.backup
post /v1/transit/keys/ledger '{}'
for _ in 1 2 3 4 5; do encrypt ledger 820; done
until has_entry audit.index.0.positions; do sleep 0.2; done
stop
export FERROHSM_MODE=embedded
"$ferrohsm" backup restore small.backup --trial --store sqlite:trial.db
"$ferrohsm" backup restore small.backup --store sqlite:retired.db
"$ferrohsm" store copy sqlite:copy.db --store sqlite:retired.db
pack others store.db trial.db retired.db
