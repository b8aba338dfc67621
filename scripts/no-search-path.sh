#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# no-search-path.sh DIST: fails if a program or library there names an absolute folder to search for libraries (RPATH or RUNPATH).
# Some compilers, such as conda-forge's, add their own folder. Whoever can write to it could then run code in root's processes.
set -eu
command -v readelf >/dev/null || { echo "Install binutils, whose readelf checks the built libraries." >&2; exit 1; }
found=$(find "$1/bin" "$1/lib" -type f \( -name '*.so' -o -perm -u+x \) -exec sh -c '
    for file; do
        LC_ALL=C readelf -d "$file" 2>/dev/null | grep -Eq "\((RPATH|RUNPATH)\).*(\[|[^ ]:)/" && echo "  $file"
    done; true' - {} +)
[ -n "$found" ] || exit 0
cat >&2 <<END
The compiler has made these files search one of its folders for libraries (readelf -d shows which):
$found
Whoever can write to that folder could run code as each of their users. Use a compiler that adds no RPATH, such as the one that
.ci/toolchains.sh installs, and build again after make clean.
END
exit 1
