#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
# exports.sh LIBRARY functions.def: the library exports the functions of the table and nothing else.
# Zig's linker for macOS cannot hide OpenSSL's assembly routines, so there only our own functions and OpenSSL's interface count.
set -eu
exported=$(case $1 in
    *.dll) llvm-readobj --coff-exports "$1" | sed -n 's/^ *Name: //p' ;;
    *.dylib) llvm-objdump --macho --exports-trie "$1" | sed -n 's/^0x[0-9A-F]* *_//p' | grep -E '^(C|SSL|EVP|os|ferrohsm)_' ;;
    *) nm -D --defined-only "$1" | awk '{ print $3 }' ;;
esac | sort)
listed=$(awk '!/^#/ && NF && $5 != "none" { print ($5 ~ /^C_/ ? $5 : $1) }' "$2" | sort)
if [ "$exported" != "$listed" ] || [ "$(echo "$listed" | wc -l)" -lt 104 ]; then
    echo "the exports of $1 are not the functions of $2:" >&2
    echo "$exported" > "$1.exported"
    echo "$listed" | diff - "$1.exported" >&2 || true
    exit 1
fi

# These return memory from libc's malloc, which need not be the library's: see text.h.
if [ "${1##*.}" = so ] && nm -D --undefined-only "$1" | grep -E ' (__)?(strn?dup|v?asprintf|getline|getdelim|open_memstream|scandir)(_chk)?@'; then
    echo "$1 must not free what libc has allocated" >&2
    exit 1
fi
