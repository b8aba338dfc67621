#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Threads share the DLL while it is finalised and initialised again. Then programs exit while their threads are in calls.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
use_dll
windows_cc interop-tests/src/test/c/threads.c -o "$WORK/threads.exe"
windows_cc interop-tests/src/test/c/lives.c -o "$WORK/lives.exe"
# The exit handlers of a DLL, such as OpenSSL's, run after Windows has ended the other threads. So here the whole program is a DLL.
windows_cc -shared -DAS_DLL -Dmain=lives interop-tests/src/test/c/lives.c -o "$WORK/lives.dll"
echo 'int lives(int, char **); int main(int count, char **words) { return lives(count, words); }' |
    x86_64-w64-mingw32-gcc -x c - -x none "$WORK/lives.dll" -o "$WORK/in-dll.exe"
new_user
trap 'ferrohsm daemon --stop' EXIT
PIN=user-1234 ferrohsm token init --label threads --profile compat --so-pin env:SO_PIN --pin env:PIN

# run SECONDS PROGRAM ARGUMENT...
run() {
    seconds=$1 program=$2
    shift 2
    timeout -s KILL "$seconds" wine "$program" "$TEST_LIBRARY" "$@" >output 2>&1 </dev/null
}

# Wine 8 deadlocks in NtTerminateProcess in about one exit of thirty, also with a DLL that only uses a pipe. So a timeout is retried.
ends() {
    for _ in 1 2 3; do
        status=0
        run 60 "$1" user-1234 "$2" || status=$?
        if [ "$status" != 137 ] || ! grep -q ' 0 failures' output; then
            break
        fi
        echo "$* timed out as it exited"
    done
    if [ "$status" != 0 ] || ! grep 'the end' output || grep -q 'instead of' output; then
        cat output
        echo "$* ended with $status" >&2
        exit 1
    fi
}

run 900 threads.exe || { cat output; exit 1; }
for end in exit-in-a-thread exit-after-main finalize-at-exit dlclose; do
    ends lives.exe $end
done
for _ in 1 2 3 4 5; do
    ends in-dll.exe exit-in-a-thread
    ends in-dll.exe finalize-during-calls
done
result library 'threads and exit'
