#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Threads share the DLL while it is finalised and initialised again. Then programs exit while their threads are in calls.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
use_dll
windows_cc interop-tests/src/test/c/threads.c -o "$WORK/threads.exe"
# The exit handlers of a DLL, such as OpenSSL's, run after Windows has ended the other threads. So here the whole program is a DLL.
windows_cc -shared -Dmain=lives interop-tests/src/test/c/lives.c -o "$WORK/lives.dll"
echo 'int lives(int, char **); int main(int count, char **words) { return lives(count, words); }' |
    x86_64-w64-mingw32-gcc -x c - -x none "$WORK/lives.dll" -o "$WORK/lives.exe"
new_user
trap 'ferrohsm daemon --stop' EXIT
PIN=user-1234 ferrohsm token init --label threads --profile compat --so-pin env:SO_PIN --pin env:PIN
windows threads.exe "$TEST_LIBRARY"

for end in exit-in-a-thread finalize-during-calls; do
    for _ in 1 2 3 4 5; do
        timeout -s KILL 100 wine lives.exe "$TEST_LIBRARY" user-1234 $end >output 2>&1 </dev/null || { echo "$end ended with $?" >&2; exit 1; }
        grep 'the end' output
        ! grep 'instead of' output || exit 1
    done
done
result library 'threads and exit'
