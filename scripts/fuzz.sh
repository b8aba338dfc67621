#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# fuzz.sh SECONDS [TARGET...]: runs each fuzzer, or those named, for so many seconds and says what came of it. They begin
# with the committed corpora; what they add lies in target/fuzz/<target>/corpus, and what broke beside it. Exits with 1 if
# anything broke. `make fuzz` builds before. With FUZZ_KEEP=1, what covers more goes into the committed corpora.
# fuzz.sh keep TARGET FILE: adds that input to the committed corpus, under the file's name.
set -u
cd "$(dirname "$0")/.."
seconds=$1
shift

# target, committed corpus (a folder, or a file with a name and a seed in hex on each line), and for those in Java the class,
# or 32 for those in C with a 32-bit CK_ULONG
targets='
request    pkcs11-native/fuzz/corpus/request.hex    -
reply      pkcs11-native/fuzz/corpus/reply.hex      -
reply32    pkcs11-native/fuzz/corpus/reply.hex      32
handles32  pkcs11-native/fuzz/corpus/handles.hex    32
link       pkcs11-native/fuzz/corpus/link.hex       -
batch      pkcs11-native/fuzz/corpus/batch.hex      -
settings   pkcs11-native/fuzz/corpus/settings.hex   -
node       pkcs11-native/fuzz/corpus/node.hex       -
remotefile pkcs11-native/fuzz/corpus/remotefile.hex -
softhsm2   pkcs11-native/fuzz/corpus/softhsm2.hex   -
message    pkcs11-bridge/src/test/fuzz/message   org.ferrohsm.bridge.MessageFuzzTest
attach     pkcs11-bridge/src/test/fuzz/attach    org.ferrohsm.bridge.server.AttachFuzzTest
answer     hsm-client/src/test/fuzz/answer       org.ferrohsm.client.remote.AnswerFuzzTest
frame      pkcs11-bridge/src/test/fuzz/frame     org.ferrohsm.bridge.server.FrameFuzzTest
template   pkcs11-wire/src/test/fuzz/template    org.ferrohsm.wire.codec.TemplateFuzzTest
mechanism  pkcs11-wire/src/test/fuzz/mechanism   org.ferrohsm.wire.codec.MechanismFuzzTest
softhsm    admin-cli/src/test/fuzz/softhsm       org.ferrohsm.cli.softhsm.SoftHsmFuzzTest
nss        admin-cli/src/test/fuzz/nss           org.ferrohsm.cli.nss.NssFuzzTest
pkcs12     admin-cli/src/test/fuzz/pkcs12        org.ferrohsm.cli.pki.KeyStoreFuzzTest
files      admin-cli/src/test/fuzz/files         org.ferrohsm.cli.pki.FilesFuzzTest
secretkey  admin-cli/src/test/fuzz/openpgp-key   org.ferrohsm.cli.pki.OpenPgpKeyFuzzTest
artifact   admin-cli/src/test/fuzz/artifact      org.ferrohsm.cli.codesign.ArtifactFuzzTest
tokenfile  token-store/src/test/fuzz/tokenfile   org.ferrohsm.store.memory.TokenFileFuzzTest
object     hsm-core/src/test/fuzz/object         org.ferrohsm.core.token.ObjectFuzzTest
record     hsm-audit/src/test/fuzz/record        org.ferrohsm.audit.record.RecordFuzzTest
config     hsm-core/src/test/fuzz/config         org.ferrohsm.core.boot.ConfigFuzzTest
seals      hsm-core/src/test/fuzz/seals          org.ferrohsm.core.seal.provider.SealsFuzzTest
proof      hsm-audit/src/test/fuzz/proof         org.ferrohsm.audit.disclosure.ProofFuzzTest
quote      hsm-core/src/test/fuzz/quote          org.ferrohsm.core.seal.evidence.QuoteFuzzTest
nitro      hsm-core/src/test/fuzz/nitro          org.ferrohsm.core.seal.evidence.NitroFuzzTest
cms        hsm-core/src/test/fuzz/cms            org.ferrohsm.core.seal.evidence.CmsFuzzTest
crl        hsm-core/src/test/fuzz/crl            org.ferrohsm.core.revocation.RevocationFuzzTest
note       hsm-audit/src/test/fuzz/note          org.ferrohsm.audit.tlog.NoteFuzzTest
policy     hsm-core/src/test/fuzz/policy         org.ferrohsm.core.governance.policy.PolicyFuzzTest
approval   hsm-core/src/test/fuzz/approval       org.ferrohsm.core.governance.approval.ApprovalFuzzTest
apply      hsm-core/src/test/fuzz/apply          org.ferrohsm.core.apply.ApplyFuzzTest
change     hsm-core/src/test/fuzz/change         org.ferrohsm.core.governance.change.ChangeFuzzTest
filelist   hsm-core/src/test/fuzz/filelist       org.ferrohsm.core.governance.approval.FileListFuzzTest
openpgp    hsm-core/src/test/fuzz/openpgp        org.ferrohsm.core.openpgp.OpenPgpFuzzTest
unsigned   hsm-core/src/test/fuzz/unsigned       org.ferrohsm.core.governance.content.UnsignedX509FuzzTest
jwt        hsm-core/src/test/fuzz/jwt            org.ferrohsm.core.issuer.JwtFuzzTest
cosigner   hsm-core/src/test/fuzz/cosigner       org.ferrohsm.core.threshold.CosignerFuzzTest
increment  hsm-core/src/test/fuzz/increment      org.ferrohsm.core.backup.IncrementFuzzTest
lineage    hsm-core/src/test/fuzz/lineage        org.ferrohsm.core.backup.LineageFuzzTest
kmip       rest-sidecar/src/test/fuzz/kmip       org.ferrohsm.rest.kmip.KmipFuzzTest
'
classes="token-store/target/test-classes:hsm-client/target/test-classes:hsm-client/target/classes:pkcs11-bridge/target/test-classes:pkcs11-bridge/target/classes:hsm-values/target/test-classes:pkcs11-wire/target/test-classes:hsm-audit/target/test-classes:hsm-core/target/test-classes:$(
    cat pkcs11-bridge/target/fuzz-classpath 2>/dev/null):admin-cli/target/test-classes:admin-cli/target/classes:$(
    cat admin-cli/target/fuzz-classpath 2>/dev/null):rest-sidecar/target/test-classes:rest-sidecar/target/classes"

# $1 target, $2 its class or -, then libFuzzer's words
fuzzer() {
    target=$1
    class=$2
    shift 2
    if [ "$class" = 32 ]; then
        "pkcs11-native/target/clang32/fuzz_${target%32}" "$@"
    elif [ "$class" = - ]; then
        "pkcs11-native/target/clang/fuzz_$target" "$@"
    else
        # Words compares each word with its whole list, and tracing that leaves 20 executions a second.
        "${JAVA_HOME:?}/bin/java" -Xmx1500m -Dferrohsm.native.dir=pkcs11-native/target -cp "$classes" \
            com.code_intelligence.jazzer.Jazzer --target_class="$class" \
            --instrumentation_includes='org.ferrohsm.**' --disabled_hooks='com.code_intelligence.jazzer.sanitizers.**' \
            --instrumentation_excludes=org.ferrohsm.core.seal.slip39.Words --reproducer_path="target/fuzz/$target" "$@"
    fi
}

# Sets corpus and class for the target $1.
look_up() {
    # shellcheck disable=SC2046 # two words
    set -- "$1" $(echo "$targets" | awk -v target="$1" '$1 == target { print $2, $3 }')
    [ $# = 3 ] || { echo "unknown target $1; choose from$(echo "$targets" | awk '{ printf " %s", $1 }')"; exit 2; }
    corpus=$2
    class=$3
}

# Adds the input $1 to the corpus.
keep() {
    if [ -d "$corpus" ]; then
        cp "$1" "$corpus/"
    else
        hex=$(basenc --base16 -w0 "$1") || return
        line="$(basename "$1" | tr ' ' -)${hex:+ $hex}"
        echo "$line" | LC_ALL=C sort -u -o "$corpus" "$corpus" -
    fi
}

# Writes each seed of the corpus as a file into the new folder $1.
unpack() {
    rm -rf "$1"
    mkdir "$1"
    while read -r name hex; do
        printf %s "$hex" | basenc --base16 -d >"$1/$name" || return
    done <"$corpus"
}

if [ "$seconds" = keep ]; then
    look_up "${1:?usage: fuzz.sh keep TARGET FILE}"
    keep "${2:?usage: fuzz.sh keep TARGET FILE}"
    exit
fi

broken=''
for target in ${*:-$(echo "$targets" | awk '{ print $1 }')}; do
    look_up "$target"
    here=target/fuzz/$target
    mkdir -p "$here/corpus"
    seeds=$corpus
    if [ -f "$corpus" ]; then
        seeds=$here/seeds
        unpack "$seeds" || exit 2
    fi
    rm -f "$here"/crash-* "$here"/timeout-* "$here"/oom-* "$here"/leak-* "$here"/slow-unit-*
    printf '%-10s %s s: ' "$target" "$seconds"
    if fuzzer "$target" "$class" -max_total_time="$seconds" -max_len=2048 -timeout=30 -rss_limit_mb=4096 -print_final_stats=1 \
        -artifact_prefix="$here/" "$here/corpus" "$seeds" >"$here/log" 2>&1; then
        echo "$(sed -n 's/^stat::number_of_executed_units: *//p' "$here/log") executions, nothing found"
        if [ -n "${FUZZ_KEEP-}" ]; then
            fuzzer "$target" "$class" -set_cover_merge=1 -use_counters=0 -max_len=600 -artifact_prefix="$here/" "$seeds" "$here/corpus" >"$here/log.merge" 2>&1 ||
                broken="$broken $target"
            [ -d "$corpus" ] || for seed in "$seeds"/*; do keep "$seed"; done
        fi
    else
        echo "BROKEN, see $here/log and"
        find "$here" -maxdepth 1 \( -name 'crash-*' -o -name 'timeout-*' -o -name 'oom-*' -o -name 'leak-*' \)
        grep -E 'ERROR:|== Java Exception|SUMMARY|runtime error' "$here/log" | head -n 5
        broken="$broken $target"
    fi
done
[ -z "$broken" ] || { echo "Broken:$broken"; exit 1; }
echo 'Nothing found'
