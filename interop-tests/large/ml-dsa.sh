#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# ml-dsa.sh DIST FOLDER [SIZE]: a job has a sparse file of SIZE (4G) signed with ML-DSA through the service. Two people check the file
# and approve, and OpenSSL verifies. Each of our processes has 96 MiB of Java heap. OpenSSL 4 is installed in FOLDER.
set -euo pipefail
PATH=$(realpath "$1")/bin:$PATH
openssl=$(realpath -m "$2")/bin/openssl
here=$(dirname "$(realpath "$0")")
size=${3:-4G}
[ -x "$openssl" ] || micromamba create -q -y -p "${openssl%/bin/*}" --override-channels -c conda-forge 'openssl>=4'
work=$(mktemp -d)
servers=()
trap 'kill "${servers[@]}" 2>/dev/null || true; wait; rm -rf "$work"' EXIT
cd "$work"
export XDG_CONFIG_HOME=$work XDG_DATA_HOME=$work FERROHSM_CONF=/dev/null FERROHSM_STORE=sqlite:$work/store.db FERROHSM_SOCKET=$work/daemon.sock
export FERROHSM_JAVA_OPTIONS="-XX:+UseSerialGC -Xmx96m" PIN=24681357 SO_PIN=97531864 PHRASE='six words make a long passphrase'
export FERROHSM_MODE=daemon FERROHSM_CREDENTIAL_FILE=credential no_proxy=127.0.0.1

measured() { command time -f "$1 $size: %M KiB resident at most, %U s user, %S s system" ferrohsm "${@:2}"; }

# await COMMAND...: for up to five minutes
await() {
    for _ in $(seq 1500); do
        ! "$@" || return 0
        sleep 0.2
    done
    return 1
}

request_in() { grep -o -m 1 -E '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' "$1" | sed -n 1p; }

ferrohsm daemon >daemon.log 2>&1 &
servers+=($!)
await test -S daemon.sock
cat >policy.json <<END
{"ferrohsm-policy": 2, "version": 1, "default": "allow",
 "administration": {"approvals": [{"group": "release", "count": 1}]},
 "rules": [{"name": "release", "keys": {"labels": ["release"]}, "operations": ["sign"], "formats": ["bare"],
            "approvals": [{"group": "release", "count": 2}]}]}
END
ferrohsm shell - >/dev/null <<END
token init --label large --so-pin env:SO_PIN --pin env:PIN
key generate --type ml-dsa:65 --label release --pin env:PIN
key export release --out release.pem
client add ci --owner dev --allow sign --keys release --so-pin env:SO_PIN
approver keygen ann.key --passphrase env:PHRASE
approver keygen bob.key --passphrase env:PHRASE
approver enroll ann --group release --public ann.key.pub --so-pin env:SO_PIN
approver enroll bob --group release --public bob.key.pub --so-pin env:SO_PIN
END
ferrohsm client token ci --so-pin env:SO_PIN >credential
ferrohsm policy apply policy.json --so-pin env:SO_PIN >policy.log 2>&1 || true
ferrohsm approval approve "$(request_in policy.log)" --key ann.key --passphrase env:PHRASE --yes >/dev/null
ferrohsm policy apply policy.json --so-pin env:SO_PIN >/dev/null
ferrohsm serve --listen http://127.0.0.1:0 >service.log 2>&1 &
servers+=($!)
await grep -q 'listening at' service.log
url=$(sed -n 's/^FerroHSM is listening at //p' service.log)

# approved FILE OPTION...: signs the file with these options, and writes FILE.sig
approved() {
    measured "key sign" key sign release --server "$url" --public release.pem --wait "${@:2}" 2>"$1.log" &
    local job=$! request
    servers+=("$job")
    await grep -q -E '/[0-9a-f-]{36}|resident' "$1.log"
    request=$(request_in "$1.log") || { cat "$1.log"; return 1; }
    if ferrohsm approval approve "$request" --key ann.key --passphrase env:PHRASE --yes --file release.pem >/dev/null 2>&1; then
        echo "Another file matches the request." >&2
        return 1
    fi
    for person in ann bob; do
        measured "$person's check of" approval approve "$request" --key "$person.key" --passphrase env:PHRASE --yes --file "$1"
    done
    wait "$job" || { cat "$1.log"; return 1; }
    cat "$1.log"
    "$here/verify.py" "${openssl%/bin/*}/lib/libcrypto.so" release.pem "$1"
}

truncate -s "$size" image
head -c 1000 /dev/urandom >>image
approved image --files image

# A single file goes another way. This one is more than the service has room for.
size=20M
truncate -s "$size" single
approved single --in single --out single.sig

# The manual's recipe
shake() { "$openssl" dgst -shake256 -xoflen 64 -binary; }
{ "$openssl" pkey -pubin -in release.pem -outform DER | tail -c +23 | shake; printf '\0\0'; cat single; } | shake >single.mu
"$openssl" pkeyutl -verify -rawin -pubin -inkey release.pem -pkeyopt mu:1 -in single.mu -sigfile single.sig
