#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# cc.sh ARGUMENT...: the C compiler of the integration tests, under Wine. It builds the program for Windows, and leaves a script in its place
# that runs it with the zip's DLL.
set -eu
here=$(dirname "$0")
shims=$here/../../../pkcs11-native/tests/windows
previous=
for argument; do
    shift
    [ "$previous" != -o ] || { script=$argument && argument=$(mktemp "$WORK/XXXXXX.exe") && program=$argument; }
    previous=$argument
    case $argument in
        */network/linux.c) set -- "$@" "-I${argument%/*}" "$here/network.c" ;;
        */network/hosts.c | */network/workers.c | -ldl) ;;
        *) set -- "$@" "$argument" ;;
    esac
done
x86_64-w64-mingw32-gcc -static "-I$shims" "$shims/dlfcn.c" "$@" -lws2_32

{
    echo '#!/bin/sh'
    export -p | grep -E '^export (WINE[A-Z]+|TEST_LIBRARY|LC_ALL)='
    echo "program='$program'"
    # Windows would look for the seal's key elsewhere, and cannot have the tokens in the program.
    cat <<'END'
{ cat "$FERROHSM_CONF" && echo "seal.key.file = Z:$HOME/.config/ferrohsm/seal.key"; } >"$FERROHSM_CONF.windows"
export FERROHSM_CONF="Z:$FERROHSM_CONF.windows" FERROHSM_STORE="sqlite:Z:${FERROHSM_STORE#sqlite:}" FERROHSM_MODE=auto
[ -z "$FERROHSM_REMOTE" ] || FERROHSM_REMOTE=Z:$FERROHSM_REMOTE
FERROHSM_JAVA_OPTIONS=$(echo "$FERROHSM_JAVA_OPTIONS" | sed 's|=/|=Z:/|g; s|-XX:+UseTransparentHugePages||')
unset JAVA_HOME FERROHSM_JAVA_HOME
errors=$(mktemp "$program.XXXXXX")
wine "$program" "$@" 2>"$errors"
status=$?
grep -av 'FS volume label' "$errors" >&2
exit $status
END
} >"$script"
chmod +x "$script"
