#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# write.sh DIST FOLDER [--clashes | --pending]: has the release in DIST write the stores that ReleasedStoresTest opens, into the new FOLDER.
# --clashes adds those with clashing keys, which only b9c3ed2 could write. --pending writes only the one with open requests.
# Needs curl and jq. The stores of a release are written once, and never changed.
set -eu

ferrohsm=$(realpath "$1")/bin/ferrohsm
mkdir "$2"
target=$(realpath "$2")
scratch=$(mktemp -d)
servers=
export PIN=24681357 SO_PIN=97531864 PHRASE='correct horse battery staple'
unset XDG_CONFIG_HOME XDG_DATA_HOME FERROHSM_STORE FERROHSM_SOCKET FERROHSM_MODE
message=$(printf 'an order' | base64)

stop() {
    for server in $servers; do
        kill "$server"
        wait "$server" || true
    done
    servers=
}
trap 'stop; rm -rf "$scratch"' EXIT

# launch VERB WORD ...: starts a server, and waits until its log has the word.
launch() {
    verb=$1 word=$2
    shift 2
    "$ferrohsm" "$verb" "$@" >"$verb.log" 2>&1 &
    servers="$! $servers"
    until grep -qs "$word" "$verb.log"; do
        kill -0 $!
        sleep 0.2
    done
}

user() { "$ferrohsm" "$@" --pin env:PIN; }
officer() { "$ferrohsm" "$@" --so-pin env:SO_PIN; }
post() { curl -fsS --noproxy '*' --oauth2-bearer "$token" --json "$2" "$url$1"; }

begin() {
    out=$target/$1
    export HOME="$scratch/$1" FERROHSM_CONF="$scratch/$1/ferrohsm.conf"
    mkdir "$out" "$HOME"
    cd "$HOME"
    printf '%s\n' "store = sqlite:$HOME/store.db" 'mode = daemon' "daemon.socket = $HOME/run/daemon.sock" 'node = old' \
        'pin.argon2.memory-kib = 19456' 'pin.argon2.passes = 2' 'pin.argon2.lanes = 1' >"$FERROHSM_CONF"
    launch daemon serving
    launch serve listening --listen http://127.0.0.1:0
    url=http://127.0.0.1:$(sed -n 's/.*listening at .*://p' serve.log)
    officer token init --label "$1" --pin env:PIN
}

client() {
    officer client add app --owner owner --allow create,rotate,destroy,encrypt,decrypt,sign,verify,introspect --keys '*' "$@"
    token=$(officer client token app)
}

# data NAME: encrypts with the key's current version, and notes the ciphertext.
data() {
    post "/v1/transit/encrypt/$1" "{\"plaintext\": \"$message\"}" | jq -c --arg name "$1" '{$name, ciphertext: .data.ciphertext}' >>data.jsonl
}

signature() {
    post "/v1/transit/sign/$1" "{\"input\": \"$message\"}" | jq -c --arg name "$1" '{$name, signature: .data.signature}' >>data.jsonl
}

# Runs a command that asks for approval, approves, and runs it again.
approved() {
    "$@" && exit 1
    approve
    "$@"
}

approve() {
    "$ferrohsm" approval approve "$("$ferrohsm" approval list --json | jq -r '.[-1].id')" --key ann.key --passphrase env:PHRASE --yes
}

# finish FACTS: notes what the release shows of the store, with more facts in JSON, and packs it.
finish() {
    for listing in 'key list' 'key list --state archived' 'key list --state trashed' 'job list'; do
        # shellcheck disable=SC2086 # It is several words.
        user $listing --json | jq -c --arg listing "$listing" '{($listing): .}'
    done >listings.jsonl
    "$ferrohsm" backup create "$out/store.backup"
    stop
    jq -n --arg time "$(date -u +%FT%TZ)" --arg token "$token" --slurpfile data data.jsonl --slurpfile listings listings.jsonl \
        --argjson more "$1" '{$time, $token, $data, listings: ($listings | add)} + $more' >"$out/facts.json"
    test ! -s store.db-wal
    gzip -9n <store.db >"$out/store.db.gz"
    cp .config/ferrohsm/seal.key "$out"
}

if [ "${3:-}" = --pending ]; then
    # Calls of the HTTP service that nobody has voted on yet.
    begin pending
    client
    post /api/v1/keys '{"label": "release", "type": "rsa:2048"}'
    post /api/v1/keys '{"label": "ledger", "type": "aes:256"}'
    post /v1/transit/keys/tenants '{"derived": true}'
    ledger=$(post /api/v1/keys/ledger/encrypt "{\"plaintext\": \"$message\", \"associatedData\": \"$message\"}" |
        jq -c --arg associatedData "$message" '{ciphertext, $associatedData}')
    tenant=$(post /v1/transit/encrypt/tenants "{\"plaintext\": \"$message\", \"context\": \"$message\"}" |
        jq -c --arg context "$message" '{ciphertext: .data.ciphertext, $context}')
    cat >policy.json <<'END'
{"ferrohsm-policy": 1, "version": 1, "default": "allow",
 "administration": {"approvals": [{"group": "officers", "count": 1}]},
 "rules": [{"name": "all", "keys": {"labels": ["release", "ledger", "tenants"]}, "operations": ["sign", "decrypt"],
            "approvals": [{"group": "officers", "count": 1}]}]}
END
    "$ferrohsm" approver keygen ann.key --passphrase env:PHRASE
    officer approver enroll ann --group officers --public ann.key.pub
    approved officer policy apply policy.json
    signature=$(post /api/v1/keys/release/sign "{\"data\": \"$message\"}" | jq -er .result)
    plaintext=$(post /api/v1/keys/ledger/decrypt "$ledger" | jq -er .result)
    post /v1/transit/decrypt/tenants "$tenant" && exit 1
    cp ann.key "$out"
    touch data.jsonl
    finish "$(jq -n --arg signature "$signature" --arg plaintext "$plaintext" --arg tenant "$tenant" '{$signature, $plaintext, $tenant}')"
    rm "$out/store.backup"
    exit
fi

if [ "${3:-}" = --clashes ]; then
    # Transit's versions under one label.
    begin transit
    client
    post /v1/transit/keys/orders '{}'
    post /v1/transit/keys/images '{"type": "ecdsa-p256"}'
    user cert self-sign images --subject CN=images
    data orders
    signature images
    for _ in 2 3; do
        post /v1/transit/keys/orders/rotate '{}'
        data orders
    done
    post /v1/transit/keys/images/rotate '{}'
    signature images
    finish '{}'

    # Two versions 1: one key comes back from the trash, and another is generated under a label in use.
    begin twice
    client
    post /api/v1/keys '{"label": "orders", "type": "aes:256"}'
    data orders
    first=$(user key show orders --json | jq -r '[.] | flatten | .[0].id')
    user key suspend orders
    user key trash orders
    post /api/v1/keys '{"label": "orders", "type": "aes:256"}'
    data orders
    user key restore orders
    user key resume --id "$first"
    user key generate --type ec:P-256 --label images --id 01
    signature images
    user key generate --type ec:P-256 --label images --id 02
    printf 'an order' | user key sign --id 02 --out second.sig
    jq -nc --arg signature "vault:v1:$(base64 -w0 second.sig)" '{name: "images", $signature}' >>data.jsonl
    finish '{}'
fi

# Clients, an issuer, an approver, a policy, a job, hidden keys, a rotated root key and an approved call.
begin governed
officer issuer create login --url https://login.example.org --audience shop
client --issuers login
revoked=$(officer client token app --json)
officer client revoke app "$(echo "$revoked" | jq -r .id)"
jwt=$(post /api/v1/issuers/login/tokens '{"lifetime": 3600}' | jq -r .token)
post /api/v1/keys '{"label": "ledger", "type": "aes:256"}'
data ledger
user key generate --type ec:P-256 --label web
user cert self-sign web --subject CN=web
signature web
user key rotate web
user key rotate ledger
data ledger
user job start archive --older-than 0s
user key rotate ledger
data ledger
user key trash ledger@2
"$ferrohsm" seal rotate-root --yes
cat >policy.json <<'END'
{"ferrohsm-policy": 1, "version": 1, "default": "allow",
 "administration": {"approvals": [{"group": "officers", "count": 1}]},
 "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], "approvals": [{"group": "officers", "count": 1}]}],
 "lifecycle": [{"tags": ["release"], "hold": "ask the release managers"}]}
END
"$ferrohsm" approver keygen ann.key --passphrase env:PHRASE
officer approver enroll ann --group officers --public ann.key.pub
approved officer policy apply policy.json
post /api/v1/keys '{"label": "release", "type": "ec:P-256", "tags": ["release"]}'
result=$(post /api/v1/keys/release/sign "{\"data\": \"$message\"}" | jq -r .result)
approve
cp ann.key "$out"
finish "$(jq -n --arg jwt "$jwt" --arg result "$result" --argjson revoked "$revoked" '{$jwt, $result, revoked: $revoked.secret}')"
