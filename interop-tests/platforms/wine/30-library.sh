#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The library's own C tests. They replace the transport, so they are linked with the DLL's objects.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
. scripts/cross/tools.sh
library windows-tests x86_64-windows-gnu
cd pkcs11-native || exit
for test in ../target/cross/native/x86_64-windows-gnu/test_*.exe; do
    printf '%s: ' "${test##*/}"
    windows "$test"
done
result library 'its own tests'
left_out library test_debug "it compares with glibc's UTF-8 decoder"
left_out library 'four tests of test_threads' 'they fork'
