#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# class-lists.sh DIST: records which classes the product loads, for archive.sh. To what an installation can record by itself,
# it adds what a PKCS#11 program needs. Fails if the product does not work.
set -eu
dist=$1
list=$dist/lib/java/ferrohsm.classlist
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/ferrohsm.conf" <<END
store = sqlite:$work/store.db
seal.key.file = $work/seal.key
audit.key.folder = $work
daemon.socket = $work/none.sock
daemon.linger-seconds = 0
END
export FERROHSM_CONF="$work/ferrohsm.conf" FERROHSM_STORE= PIN=246813579

quietly() {
    "$@" >"$work/log" 2>&1 || { echo "the product does not work: $* said"; cat "$work/log"; exit 1; } >&2
}

# library MODE ARGUMENT...
library() {
    mode=$1
    shift
    quietly env "FERROHSM_MODE=$mode" FERROHSM_DEBUG=1 \
        "FERROHSM_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=$(mktemp "$work/XXXXXX.list")" \
        pkcs11-tool --module "$dist/lib/libferrohsm-pkcs11.so" "$@"
}

quietly "$dist/lib/record-classes.sh"
library embedded --init-token --slot-index 0 --label archive --so-pin "$PIN" --init-pin --login --pin "$PIN"
library embedded --login --pin "$PIN" --keypairgen --key-type EC:prime256v1 --id 01 -O -M
library auto -L --login --pin "$PIN" --sign -m ECDSA-SHA256 --id 01 -i "$FERROHSM_CONF" -o "$work/signature" -O
quietly "$dist/bin/ferrohsm" daemon --stop
. "$dist/lib/find-java.sh"
merge_class_lists "$list" "$work"/*.list >"$work/all"
cp "$work/all" "$list"
