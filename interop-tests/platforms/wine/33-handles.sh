#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# A program opens and closes 20,000 sessions and as many objects, or ROUNDS, and its memory does not grow.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
use_dll
windows_cc interop-tests/src/test/c/handles.c -o "$WORK/handles.exe"
new_user
trap 'ferrohsm daemon --stop' EXIT
PIN=user-1234 ferrohsm token init --label handles --profile compat --so-pin env:SO_PIN --pin env:PIN
windows handles.exe "$TEST_LIBRARY" "${ROUNDS:-20000}"
result library handles
