#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The program of 33-handles.sh with a million rounds. Wine's pipes are too slow for that, so it runs on Linux, with the types of Windows.
built=target/windows-abi
make -s -C pkcs11-native "OUT=$built" "$built/release/libferrohsm-pkcs11.so" \
    CFLAGS='-DFERROHSM_WINDOWS_ABI -fvisibility=default' LDFLAGS_LIBRARY='-shared -Wl,-Bsymbolic'
cc -DFERROHSM_WINDOWS_ABI "-Ipkcs11-native/$built/generated" -Ipkcs11-native/tests \
    interop-tests/src/test/c/handles.c pkcs11-native/tests/check.c -o "$WORK/handles" -ldl
cp "pkcs11-native/$built/release/libferrohsm-pkcs11.so" "$WORK"
cd "$WORK" || exit
ln -s "$DIST/lib/java" "$DIST/lib/native" .

as_new_user() {
    env -i PATH="$PATH" HOME="$WORK" FERROHSM_MODE=embedded PIN=user-1234 "$@"
}
as_new_user "$DIST/bin/ferrohsm" token init --label handles --profile compat --so-pin env:PIN --pin env:PIN
as_new_user ./handles "$WORK/libferrohsm-pkcs11.so" 1000000 >output || { cat output; exit 1; }
grep -A 1 'the table had' output
