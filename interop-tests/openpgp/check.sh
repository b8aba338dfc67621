#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# check.sh [TYPE...]: gpg, apt, rpm and git check what keys of these types sign, also after a vote. Then a second machine restores a backup, and must
# export the same certificates.
set -euo pipefail
dist=$(cd "$(dirname "$0")/../../dist" && pwd)
[ $# -gt 0 ] || set -- rsa:3072 ed25519
work=$(mktemp -d)
daemon=
finish() {
    [ -z "$daemon" ] || { kill "$daemon"; wait "$daemon" || true; }
    gpgconf --kill all
    rm -rf "$work"
}
trap finish EXIT
cd "$work"
mkdir -m 700 gnupg
unset FERROHSM_STORE FERROHSM_REMOTE XDG_CONFIG_HOME XDG_DATA_HOME
export HOME=$work GNUPGHOME=$work/gnupg PATH=$dist/bin:$PATH FERROHSM_CONF=$work/ferrohsm.conf LC_ALL=C.UTF-8
export PIN=24681357 SO_PIN=97531864 PHRASE='six words make a long passphrase' FERROHSM_GPG_OPTIONS='--pin env:PIN'

# machine NAME: a store and a daemon's socket of its own.
machine() {
    mkdir -m 700 "$1"
    printf '%s\n' "store = sqlite:$work/$1/store.db" "daemon.socket = $work/$1/daemon.sock" 'pin.argon2.memory-kib = 19456' \
        'pin.argon2.passes = 2' 'pin.argon2.lanes = 1' >ferrohsm.conf
}

# Runs its arguments as commands, in one process.
commands() {
    printf '%s\n' "$@" >commands.txt
    ferrohsm shell commands.txt >/dev/null
}

# apt_accepts CERTIFICATE FOLDER
apt_accepts() {
    rm -rf apt
    mkdir -p apt/lists/partial apt/none
    echo "deb [signed-by=$work/$1] file:$work/$2 ./" >apt/sources.list
    apt-get -qq --error-on=any update -o "Dir::Etc::SourceList=$work/apt/sources.list" -o "Dir::Etc::SourceParts=$work/apt/none" \
        -o "Dir::State::Lists=$work/apt/lists" -o "Dir::Cache=$work/apt" -o APT::Sandbox::User="$(id -un)" -o Debug::NoLocking=1
}

machine first
echo 'mode = daemon' >>ferrohsm.conf
ferrohsm daemon 2>daemon.log &
daemon=$!
until [ -S first/daemon.sock ]; do
    kill -0 "$daemon"
    sleep 0.2
done
commands 'token init --label acme --so-pin env:SO_PIN --pin env:PIN'

mkdir repository
printf 'Package: hello\nVersion: 1\nArchitecture: all\nFilename: ./hello.deb\nSize: 1\n' >repository/Packages
apt-ftparchive release repository >Release
printf '%s\n' 'Name: hello' 'Version: 1' 'Release: 1' 'Summary: hello' 'License: MIT' 'BuildArch: noarch' '%description' '%files' >hello.spec
rpmbuild --quiet -bb --define "_topdir $work/rpm" --define "_dbpath $work/rpmdb" hello.spec
git init -q project
git -C project config user.name Ann
git -C project config user.email ann@example.org
git -C project config gpg.program ferrohsm-gpg
git -C project commit -q --allow-empty -m Begin

exports=()
for type; do
    key=${type/:/}
    for folder in "$key-detached" "$key-clear"; do cp -r repository "$folder"; done
    cp Release "$key-detached"
    commands "key generate --type $type --label $key --pin env:PIN" \
        "key export $key --format openpgp --user-id '$key <release@example.org>' --out $key.asc --pin env:PIN" \
        "key sign $key --format openpgp --in Release --out $key-detached/Release.gpg --pin env:PIN" \
        "key sign $key --format openpgp-clear --in Release --out $key-clear/InRelease --pin env:PIN"
    exports+=("key export $key --format openpgp --out $key.restored --pin env:PIN")

    gpg -q --import "$key.asc"
    gpg -q --verify "$key-detached/Release.gpg" Release
    gpg -q --decrypt "$key-clear/InRelease" 2>/dev/null | cmp - Release

    apt_accepts "$key.asc" "$key-detached"
    apt_accepts "$key.asc" "$key-clear"
    sed -i 's/^Date: .../Date: Xyz/' "$key-clear/InRelease"
    if apt_accepts "$key.asc" "$key-clear" 2>/dev/null; then exit 1; fi

    cp rpm/RPMS/noarch/hello-1-1.noarch.rpm "$key.rpm"
    rpmsign --addsign --define "__gpg $dist/bin/ferrohsm-gpg" --define "_gpg_name $key" "$key.rpm" </dev/null
    if rpm --dbpath "$work/rpmdb" -K "$key.rpm" >/dev/null; then exit 1; fi
    rpm --dbpath "$work/rpmdb" --import "$key.asc"
    rpm --dbpath "$work/rpmdb" -K "$key.rpm" | grep 'digests signatures OK'

    git -C project tag -u "$key" -m Release "$key"
    git -C project verify-tag "$key"
    echo "$type: gpg, apt, rpm and git accept its signatures"
done

# approve OPTION...: waits for a request, and votes for it.
approve() {
    until id=$(ferrohsm approval list | grep -oE -m1 '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}'); do kill -0 "$!"; done
    ferrohsm approval approve "$id" --key ann.key --passphrase env:PHRASE --yes "$@"
    wait "$!"
}

cat >policy.json <<END
{"ferrohsm-policy": 3, "version": 1, "default": "allow", "administration": {"approvals": [{"group": "board", "count": 1}]},
 "rules": [{"name": "all", "keys": {"labels": ["$key"]}, "operations": ["sign"], "approvals": [{"group": "board", "count": 1}]}]}
END
commands 'approver keygen ann.key --passphrase env:PHRASE' 'approver enroll ann --group board --public ann.key.pub --so-pin env:SO_PIN'
ferrohsm policy apply policy.json --so-pin env:SO_PIN --wait &
approve >/dev/null
git -C project tag -u "$key" -m Release approved &
approve >shown.txt
grep 'Sign the git tag "approved" for commit' shown.txt
git -C project verify-tag approved
cp rpm/RPMS/noarch/hello-1-1.noarch.rpm approved.rpm
rpmsign --addsign --define "__gpg $dist/bin/ferrohsm-gpg" --define "_gpg_name $key" approved.rpm </dev/null &
approve --file rpm/RPMS/noarch/hello-1-1.noarch.rpm
rpm --dbpath "$work/rpmdb" -K approved.rpm | grep 'digests signatures OK'

commands 'backup create first.backup'
machine second
echo 'mode = embedded' >>ferrohsm.conf
ferrohsm backup restore first.backup >/dev/null
commands "${exports[@]}"
for type; do cmp "${type/:/}.asc" "${type/:/}.restored"; done
echo 'the restored store exports the same certificates'
