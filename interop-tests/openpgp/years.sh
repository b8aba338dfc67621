#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# A project's years: a key that gpg has made signs a release, is imported, is renewed after its expiry, gets a new subkey, and is replaced
# with an overlap. After each step, gpg, sqv, apt and rpm must accept every release so far, for a user who merges each new certificate
# and for one who has only the newest.
# shellcheck source=interop-tests/openpgp/project.sh
. "$(dirname "$0")/project.sh"
build_rpm
releases=()
at=(datefudge '3 years ago')

# release NAME: an apt repository and an rpm package, not yet signed.
release() {
    mkdir "$1"
    printf 'Package: hello\nVersion: %s\nArchitecture: all\nFilename: ./hello.deb\nSize: 1\n' "${#releases[@]}" >"$1/Packages"
    "${at[@]}" apt-ftparchive release "$1" >Release
    cp Release hello.rpm "$1"
    releases+=("$1")
}

# sign NAME KEY...: the job signs a release. An rpm package has room for only one signature.
sign() {
    local keys=("${@:2}")
    release "$1"
    job ${#keys[@]} ferrohsm-gpg "${keys[@]/#/-u}" --clearsign -o "$1/InRelease" "$1/Release"
    job ${#keys[@]} ferrohsm-gpg "${keys[@]/#/-u}" --armor --detach-sign -o "$1/Release.gpg" "$1/Release"
    job 1 rpmsign --addsign --define "__gpg $dist/bin/ferrohsm-gpg" --define "_gpg_name $2" "$1/hello.rpm"
}

# receive USER CERTIFICATE. sqv gets the files as they are published, because gpg drops a subkey's older bindings when it imports one.
receive() {
    ring "$1" --import "$2"
    ring "$1" --dearmor <"$2" >>"$1.pgp"
}

# accepts USER RELEASE: all but rpm.
accepts() {
    ring "$1" --export >"$1.gpg"
    for files in "$2/InRelease" "$2/Release.gpg $2/Release"; do
        # shellcheck disable=SC2086 # one file or two
        GNUPGHOME=$work/ring-$1 "${at[@]}" gpg --status-fd 1 --verify $files >status 2>/dev/null || true
        grep -q GOODSIG status
        if grep -E 'BADSIG|EXPKEYSIG|REVKEYSIG' status; then return 1; fi
    done
    "${at[@]}" sqv --keyring "$1.pgp" "$2/Release.gpg" "$2/Release" >/dev/null
    apt_accepts "$1.gpg" "$2 ./"
}

# publish STEP CERTIFICATE...
publish() {
    local user certificate id each
    for user in merging "new-$1"; do
        for certificate in "${@:2}"; do
            receive "$user" "$certificate"
            # rpm 4 merges nothing: it ignores a certificate whose key it has.
            id=$(fingerprint "$certificate" | cut -c 33- | tr A-F a-f)
            rpm --dbpath "$work/rpm-$user" --erase --allmatches "gpg-pubkey-$id" 2>/dev/null || true
            "${at[@]}" rpm --dbpath "$work/rpm-$user" --import "$certificate"
        done
        for each in "${releases[@]}"; do
            accepts "$user" "$each"
            "${at[@]}" rpm --dbpath "$work/rpm-$user" -K "$each/hello.rpm" | grep -q 'digests signatures OK'
        done
    done
    echo "$1: gpg, sqv, apt and rpm accept ${releases[*]}"
}

earlier=(--faked-system-time "$(date -d '3 years ago 1 day ago' +%s)")
ring maker "${earlier[@]}" --quick-generate-key 'Acme <release@example.org>' rsa3072 cert 1y 2>/dev/null
ring maker --armor --export >made.asc
old=$(fingerprint made.asc)
ring maker "${earlier[@]}" --quick-add-key "$old" rsa3072 sign 1y 2>/dev/null
ring maker --armor --export >made.asc
earlier=(--faked-system-time "$(date -d '3 years ago 1 hour ago' +%s)")
release 1.0
ring maker "${earlier[@]}" --clearsign -o 1.0/InRelease 1.0/Release 2>/dev/null
ring maker "${earlier[@]}" --armor --detach-sign -o 1.0/Release.gpg 1.0/Release 2>/dev/null
GNUPGHOME=$work/ring-maker rpmsign --addsign --define "__gpg $(command -v gpg)" --define "_gpg_name $old" \
    --define "_gpg_sign_cmd_extra_args ${earlier[*]}" 1.0/hello.rpm </dev/null >/dev/null 2>&1
publish made made.asc

ring maker --armor --export-secret-keys >secret.asc
operator key import secret.asc --label release --primary primary --pin env:PIN >/dev/null
operator key export release --format openpgp --out imported.asc --pin env:PIN
publish imported imported.asc

at=()
if ferrohsm-gpg -u "$old" --detach-sign -o - Release >/dev/null 2>expired.log; then exit 1; fi
grep -q expired expired.log
operator openpgp renew release --expires 2y --out renewed.asc --pin env:PIN >/dev/null
sign 2.0 "$old"
publish renewed renewed.asc

operator key generate --type rsa:3072 --label release --yes --pin env:PIN >/dev/null
operator openpgp add-subkey primary --subkey release --out extended.asc --pin env:PIN >/dev/null
sign 3.0 "$old"
publish extended extended.asc
if sqv --keyring renewed.asc 3.0/Release.gpg 3.0/Release 2>/dev/null; then exit 1; fi
# A job that still pins the earlier certificate gets the earlier subkey.
job 1 ferrohsm key sign release --format openpgp --in Release --out pinned.asc --server "$url" --public renewed.asc --wait
sqv --keyring renewed.asc pinned.asc Release >/dev/null

operator key generate --type ed25519 --label successor --pin env:PIN >/dev/null
operator key export successor --format openpgp --user-id 'Acme 2 <release@example.org>' --out plain.asc --pin env:PIN
operator openpgp certify primary --successor plain.asc --out successor.asc --pin env:PIN >/dev/null
sign 4.0 "$old" successor
publish overlap extended.asc successor.asc
receive successor successor.asc
accepts successor 4.0
accepts new-extended 4.0

operator key retire release --yes --pin env:PIN >/dev/null
sign 5.0 successor
publish replaced extended.asc successor.asc
accepts successor 5.0
