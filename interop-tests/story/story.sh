#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# A key that no one person can use: a release is signed with the approval of two of three release managers, by a program
# that knows nothing of approvals, and an auditor proves it without seeing the token. Works in a temporary folder on the
# product under dist/; stops at the first result that is not what it says.
set -eu
here=$(cd "$(dirname "$0")" && pwd -P)
dist=${1:-$here/../../dist}
dist=$(cd "$dist" && pwd -P)
. "$dist/lib/find-java.sh"
find_java
work=$(mktemp -d)
trap '"$dist/bin/ferrohsm" daemon --stop >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
cd "$work"

export FERROHSM_CONF="$work/ferrohsm.conf" FERROHSM_STORE= PIN=24681357 SO_PIN=97531864
export ALICE="alice's passphrase" BOB="bob's passphrase" CAROL="carol's passphrase" OLGA="olga's passphrase"
cat >ferrohsm.conf <<END
store = sqlite:$work/store.db
seal.key.file = $work/seal.key
audit.key.folder = $work
daemon.linger-seconds = 10
# The least that a guess at a PIN may cost, so that a dozen logins take no longer than the rest.
pin.argon2.memory-kib = 19456
pin.argon2.passes = 2
pin.argon2.lanes = 1
END

step() {
    if [ -t 1 ] && [ -z "${NO_COLOR:-}" ]; then printf '\n\033[1m%s\033[0m\n' "$*"; else printf '\n%s\n' "$*"; fi
}

fail() {
    echo "THE STORY FAILED: $*" >&2
    [ ! -s output ] || sed 's/^/    /' output >&2
    exit 1
}

# Shows a command as the reader would type it, and runs it; it must end with the code given first.
run() {
    wanted=$1
    shift
    echo "  \$ $*" | sed "s|$dist|dist|g; s|$here/||g; s|\$ /[^ ]*/bin/java|\$ java|"
    code=0
    "$@" >output 2>&1 || code=$?
    [ "$code" = "$wanted" ] || fail "it exited with $code, not $wanted"
}

show() {
    sed 's/^/    /' output
}

expect() {
    grep -q -e "$1" output || fail "the output does not contain \"$1\""
}

ferrohsm() {
    wanted=$1
    shift
    run "$wanted" "$dist/bin/ferrohsm" "$@"
}

# Signs $2 into $3 as any build server would; ends with $1.
sign() {
    run "$1" env FERROHSM_DEBUG=1 "FERROHSM_PURPOSE=publish $2" pkcs11-tool --module "$dist/lib/libferrohsm-pkcs11.so" --login --pin "$PIN" \
        --sign -m ECDSA-SHA256 --signature-format openssl --label release -i "$2" -o "$3"
}

# The request that the last command was refused with.
request() {
    id=$(sed -n 's/.*request \([0-9a-f-]\{36\}\) waits.*/\1/p' output | head -n 1)
    [ -n "$id" ] || fail "it named no request"
}

# Signs $2 into $3 from Java; ends with $1.
java() {
    run "$1" "$java_home/bin/java" -cp "$dist/lib/java/ferrohsm-jca.jar:." Story release "$2" "$3"
}

# Verifies the signature of $1 that C made, with the public key in the token.
verify() {
    run 0 pkcs11-tool --module "$dist/lib/libferrohsm-pkcs11.so" --verify -m ECDSA-SHA256 --label release -i "$1" \
        --signature-file "$1.sig"
    show
    expect 'Signature is valid'
}

approve() {
    ferrohsm 0 approval approve "$1" --key "$2.key" --passphrase "env:$3" --yes
}

echo "the program, version 1.0" >app-1.0
echo "the program, version 1.0, and a back door" >app-evil

step "1. The ceremony: a token, four approvers with keys of their own, and a policy."
ferrohsm 0 token init --label prod --so-pin env:SO_PIN --pin env:PIN
for person in alice bob carol; do
    ferrohsm 0 approver keygen "$person.key" --passphrase "env:$(echo $person | tr a-z A-Z)"
    ferrohsm 0 approver enroll "$person" --group release --public "$person.key.pub" --so-pin env:SO_PIN
done
ferrohsm 0 approver keygen olga.key --passphrase env:OLGA
ferrohsm 0 approver enroll olga --group officers --public olga.key.pub --so-pin env:SO_PIN
run 0 openssl pkey -in olga.key -passin env:OLGA -noout
cat >policy.json <<'END'
{
  "ferrohsm-policy": 2,
  "version": 1,
  "default": "allow",
  "administration": {"approvals": [{"group": "officers", "count": 1}]},
  "rules": [
    {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
     "approvals": [{"group": "release", "count": 2}], "use-within": "PT15M"},
    {"name": "keep", "keys": {"tags": ["release"]}, "operations": ["destroy", "export"], "effect": "deny"}
  ]
}
END
sed 's/^/    /' policy.json
ferrohsm 0 policy check policy.json
ferrohsm 17 policy apply policy.json --so-pin env:SO_PIN
request
approve "$id" olga OLGA
ferrohsm 0 policy apply policy.json --so-pin env:SO_PIN
show

step "2. A key with the tag that the policy governs."
ferrohsm 0 key generate --type ec:P-256 --label release --tags release --pin env:PIN
show
ferrohsm 0 policy explain --label release sign --pin env:PIN
show
expect 'needs approval. Reason: rule "release" (line 7)'

step "3. The build server tries to sign. The token refuses, and opens a request."
sign 1 app-1.0 app-1.0.sig
grep -e FUNCTION_REJECTED output | sed 's/^/    /' | cut -c 1-170
expect CKR_FUNCTION_REJECTED
request
release=$id
[ ! -s app-1.0.sig ] || fail "something was signed"

step "4. Alice checks that the request is about the right file, and approves."
ferrohsm 0 approval show "$release" --file app-1.0
show
expect 'publish app-1.0'
expect 'matches app-1.0'
ferrohsm 10 approval show "$release" --file app-evil
expect 'does NOT match app-evil'
ferrohsm 10 approval approve "$release" --file app-evil --key alice.key --passphrase env:ALICE --yes
expect 'nothing was signed'
approve "$release" alice ALICE
expect 'is pending'

step "5. One approval is not enough. Alice cannot count twice, and an officer cannot stand in."
sign 1 app-1.0 app-1.0.sig
expect CKR_FUNCTION_REJECTED
approve "$release" alice ALICE
expect 'is pending'
ferrohsm 8 approval approve "$release" --key olga.key --passphrase env:OLGA --yes
expect 'no group that decides this request, which needs 2 of release'

step "6. Bob approves on a machine that has no access to the token."
ferrohsm 0 approval export "$release" --out request.txt
run 0 env FERROHSM_CONF=/dev/null FERROHSM_STORE=memory: "$dist/bin/ferrohsm" approval sign request.txt --out vote.txt \
    --file app-1.0 --key bob.key --passphrase env:BOB --yes
show
ferrohsm 0 approval import vote.txt
show
expect 'is approved'

step "7. Another file is still refused; the one that was approved is signed, once."
sign 1 app-evil app-evil.sig
expect CKR_FUNCTION_REJECTED
sign 0 app-1.0 app-1.0.sig
sign 1 app-1.0 again.sig
expect CKR_FUNCTION_REJECTED
[ ! -s again.sig ] || fail "it was signed twice"
run 0 pkcs11-tool --module "$dist/lib/libferrohsm-pkcs11.so" --read-object --type pubkey --label release -o key.der
run 0 openssl pkey -pubin -inform DER -in key.der -out key.pem
run 0 openssl dgst -sha256 -verify key.pem -signature app-1.0.sig app-1.0
show
expect '^Verified OK$'

step "8. Carol's approval comes too late and changes nothing."
ferrohsm 8 approval approve "$release" --key carol.key --passphrase env:CAROL --yes
expect 'is consumed: nothing was changed'
echo "    request $release is consumed: nothing was changed"

step "9. The same from Java: the exception carries the request, and the call succeeds once."
echo "the program, version 1.1" >app-1.1
run 0 "$("$here/../../scripts/build-java.sh")/bin/javac" -d . -cp "$dist/lib/java/ferrohsm-jca.jar" "$here/Story.java"
java 3 app-1.1 app-1.1.sig
show
request
java 3 app-evil evil.sig
approve "$id" alice ALICE
approve "$id" carol CAROL
java 3 app-evil evil.sig
java 0 app-1.1 app-1.1.sig
java 3 app-1.1 again.sig
[ ! -e again.sig ] && [ ! -e evil.sig ] || fail "something was signed without approval"
run 0 openssl dgst -sha256 -verify key.pem -signature app-1.1.sig app-1.1
show
expect '^Verified OK$'

step "10. The same in an asynchronous session: C_Sign is pending until two have approved, and C_AsyncComplete gives the signature."
run 0 cc -std=c23 -D_GNU_SOURCE -I"$here/../../pkcs11-native/target/generated" -o pending "$here/pending.c" -ldl
echo "the program, version 1.2" >app-1.2
echo "  \$ pending dist/lib/libferrohsm-pkcs11.so sign app-1.2 app-1.2.sig &"
FERROHSM_DEBUG=1 ./pending "$dist/lib/libferrohsm-pkcs11.so" sign app-1.2 app-1.2.sig >pending.out 2>&1 &
pending=$!
until grep -q 'waits for it' pending.out; do
    kill -0 "$pending" 2>/dev/null || { cp pending.out output; fail "it did not wait"; }
    sleep 0.2
done
cp pending.out output
request
approve "$id" alice ALICE
approve "$id" bob BOB
wait "$pending" || { cp pending.out output; fail "it was not signed"; }
cp pending.out output
grep -e '^C_' output | sed 's/^/    /'
verify app-1.2

step "11. The program can also exit, and another process can collect the signature by its id."
echo "the program, version 1.3" >app-1.3
run 0 env FERROHSM_DEBUG=1 ./pending "$dist/lib/libferrohsm-pkcs11.so" leave app-1.3
request
number=$(sed -n 's/^C_AsyncGetID: //p' output)
approve "$id" bob BOB
approve "$id" carol CAROL
ferrohsm 0 approval watch "$id"
expect ' approved '
run 0 ./pending "$dist/lib/libferrohsm-pkcs11.so" join "$number" app-1.3.sig
show
verify app-1.3
run 2 ./pending "$dist/lib/libferrohsm-pkcs11.so" join "$number" again.sig
[ ! -e again.sig ] || fail "it was signed twice"

step "12. The auditor has the exported log, its key and the checkpoint keys, and no access to the token."
ferrohsm 0 audit checkpoint
ferrohsm 0 audit checkpoint --keys
cp output checkpoint.keys
ferrohsm 0 audit export auditor.log
ferrohsm 0 audit show --tail 200
grep "$release" output | cut -c 1-150 | sed 's/^/    /'
[ "$(grep -c "APPROVAL_USE.*$release" output)" = 1 ] || fail "it was not used exactly once"
[ "$(grep -c "APPROVAL_APPROVE.*$release" output)" = 3 ] || fail "expected three votes: alice's two and bob's"
seq=$(grep "APPROVAL_USE.*$release" output | awk '{ print $1 }')
mv audit-*.key auditor.key
mkdir away && mv store.db* seal.key away/
ferrohsm 0 audit verify --file auditor.log --key auditor.key --checkpoint-keys checkpoint.keys
show
expect '^OK: '
run 0 python3 -B "$here/../audit/verify.py" auditor.log --key auditor.key --vkey "$(head -n 1 checkpoint.keys)" \
    --request request.txt --vote vote.txt
show
expect '^OK '
expect "request $release is on record: over; approved by alice, bob"
expect "vote.txt: approve by the key .*, on request $release"
ferrohsm 0 audit prove --record "$seq" --file auditor.log --out proof.txt
ferrohsm 0 audit prove --check proof.txt --checkpoint-keys checkpoint.keys
show
expect "$release"

step "The story is done: every check passed."
