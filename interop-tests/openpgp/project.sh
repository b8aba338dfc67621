# shellcheck shell=bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# To be sourced: a token in a scratch folder whose keys sign after two votes, its service, and a job that has only an API token.
set -Eeuo pipefail
dist=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../dist" && pwd)
work=$(mktemp -d)
started=()
finish() {
    for process in "${started[@]}"; do { kill "$process" && wait "$process"; } || true; done 2>/dev/null
    for ring in "$work"/ring-*; do GNUPGHOME=$ring gpgconf --kill all; done
    rm -rf "$work"
}
trap finish EXIT
trap 'echo "failed in line $LINENO: $BASH_COMMAND" >&2' ERR
cd "$work"
mkdir -m 700 ring-job
unset FERROHSM_STORE FERROHSM_REMOTE XDG_CONFIG_HOME XDG_DATA_HOME
url=http://127.0.0.1:$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
export HOME=$work GNUPGHOME=$work/ring-job PATH=$dist/bin:$PATH FERROHSM_CONF=$work/ferrohsm.conf LC_ALL=C.UTF-8
export PIN=24681357 SO_PIN=97531864 PHRASE='six words make a long passphrase'
export FERROHSM_GPG_OPTIONS="--server $url" FERROHSM_CREDENTIAL_FILE=$work/ci.token
# The command that sets the time at which releases are made and checked, if it is not now.
at=()
uuid='[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}'

# Runs its arguments as commands, in one process.
commands() {
    printf '%s\n' "$@" >"$work/commands.txt"
    ferrohsm shell "$work/commands.txt" >"$work/commands.log" 2>&1 || { cat "$work/commands.log"; return 1; }
}

# vote REQUEST...
vote() {
    local lines=() request name
    for request; do
        for name in ann bob; do lines+=("approval approve $request --key $work/$name.key --passphrase env:PHRASE --yes"); done
    done
    commands "${lines[@]}"
}

# Runs an operator's command, again after the votes if it needs them.
operator() {
    local code=0
    ferrohsm "$@" 2>"$work/operator.log" || code=$?
    [ "$code" != 0 ] || return 0
    [ "$code" = 17 ] || { cat "$work/operator.log" >&2; return "$code"; }
    vote "$(grep -oE "request $uuid" "$work/operator.log" | head -n 1 | cut -d ' ' -f 2)"
    operator "$@"
}

# The job's requests that wait for votes.
pending() {
    curl -fsS -H "Authorization: Bearer $(cat "$work/ci.token")" "$url/api/v1/requests" |
        python3 -c 'import json, sys; print(*(each["id"] for each in json.load(sys.stdin)["items"] if each["state"] == "pending"))'
}

# job COUNT COMMAND...: runs a command that must ask for that many approvals, and gives them.
job() {
    local votes=0 requests process
    "${@:2}" >"$work/job.log" 2>&1 </dev/null &
    process=$!
    while kill -0 "$process" 2>/dev/null; do
        read -ra requests <<<"$(pending)"
        if [ ${#requests[@]} = 0 ]; then sleep 1; else vote "${requests[@]}"; fi
        votes=$((votes + ${#requests[@]}))
    done
    wait "$process" && [ "$votes" = "$1" ] && return
    cat "$work/job.log"
    echo "$2 has failed, or has asked for $votes approvals instead of $1" >&2
    return 1
}

# ring NAME ARGUMENT...: gpg with a keyring of its own.
ring() {
    [ -d "$work/ring-$1" ] || mkdir -m 700 "$work/ring-$1"
    GNUPGHOME=$work/ring-$1 gpg -q --batch --pinentry-mode loopback --passphrase '' "${@:2}"
}

fingerprint() {
    ring job --with-colons --show-keys "$1" | awk -F: '$1 == "fpr" && !seen++ { print $10 }'
}

# apt_accepts KEYRING SOURCE: the source is a folder, a suite and its components.
apt_accepts() {
    rm -rf "$work/apt"
    mkdir -p "$work/apt/lists/partial" "$work/apt/none"
    echo "deb [signed-by=$work/$1] file:$work/$2" >"$work/apt/sources.list"
    "${at[@]}" apt-get -qq --error-on=any update -o "Dir::Etc::SourceList=$work/apt/sources.list" -o "Dir::Etc::SourceParts=$work/apt/none" \
        -o "Dir::State::Lists=$work/apt/lists" -o "Dir::Cache=$work/apt" -o APT::Sandbox::User="$(id -un)" -o Debug::NoLocking=1
}

# Writes hello.rpm, which is not signed.
build_rpm() {
    printf '%s\n' 'Name: hello' 'Version: 1' 'Release: 1' 'Summary: hello' 'License: MIT' 'BuildArch: noarch' '%description' '%files' >hello.spec
    rpmbuild --quiet -bb --define "_topdir $work/rpm" --define "_dbpath $work/rpmdb" hello.spec
    cp rpm/RPMS/noarch/hello-1-1.noarch.rpm hello.rpm
}

printf '%s\n' "store = sqlite:$work/store.db" "daemon.socket = $work/daemon.sock" 'mode = daemon' 'pin.argon2.memory-kib = 19456' \
    'pin.argon2.passes = 2' 'pin.argon2.lanes = 1' >ferrohsm.conf
ferrohsm daemon 2>daemon.log &
started=("$!")
until [ -S daemon.sock ]; do
    kill -0 "$!"
    sleep 0.2
done
commands 'token init --label acme --so-pin env:SO_PIN --pin env:PIN' \
    'approver keygen ann.key --passphrase env:PHRASE' 'approver enroll ann --group board --public ann.key.pub --so-pin env:SO_PIN' \
    'approver keygen bob.key --passphrase env:PHRASE' 'approver enroll bob --group board --public bob.key.pub --so-pin env:SO_PIN' \
    'client add ci --owner dev --allow sign --keys release,successor --so-pin env:SO_PIN'
ferrohsm client token ci --so-pin env:SO_PIN >ci.token 2>/dev/null
ferrohsm serve --listen "$url" >serve.log 2>&1 &
started=("$!" "${started[@]}")
cat >policy.json <<END
{"ferrohsm-policy": 2, "version": 1, "default": "allow", "administration": {"approvals": [{"group": "board", "count": 2}]},
 "rules": [{"name": "releases", "keys": {"labels": ["release", "successor", "primary"]}, "operations": ["sign"], "formats": ["openpgp"],
            "approvals": [{"group": "board", "count": 2}]}]}
END
operator policy apply policy.json --so-pin env:SO_PIN >/dev/null
curl -fs --retry 90 --retry-delay 1 --retry-connrefused "$url/health/ready" >/dev/null
