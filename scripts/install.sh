#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# install.sh DIST PREFIX [STAGE]: copies the tree to PREFIX/lib/ferrohsm, with links to it from PREFIX/bin and PREFIX/lib.
# With STAGE (a package's DESTDIR) everything goes below that folder, and the class-data archives are left to be made in the
# final place.
set -eu
if [ $# -lt 2 ] || [ $# -gt 3 ]; then
    echo "usage: install.sh DIST PREFIX [STAGE], not $# arguments: quote paths that contain spaces" >&2
    exit 2
fi
dist=$1
prefix=${2%/}
stage=${3:-}
case $2 in
    /*) ;;
    *) echo "PREFIX must be an absolute path, not \"$2\"" >&2; exit 2 ;;
esac
[ -x "$dist/bin/ferrohsm" ] || { echo "$dist does not contain the built product: run make dist" >&2; exit 2; }
[ "$(id -u)" != 0 ] || "$(dirname "$0")/no-search-path.sh" "$dist"
target=$stage$prefix/lib/ferrohsm

# Root runs these files, so from their first moment they are the installer's, whoever built them, and nobody else can write to them.
umask 022
rm -rf "$target.new"
mkdir -p "$target.new" "$stage$prefix/bin"
cp -RP "$dist/." "$target.new/"
rm -f "$target.new/lib/java/"*.jsa
# The systemd unit names the command that it starts and the page that explains it.
escaped=$(printf %s "$prefix" | sed 's/[&|\\]/\\&/g')
find "$target.new/share/doc/ferrohsm/deploy/systemd" -type f ! -name '*.new' | while IFS= read -r unit; do
    sed "s|/usr/local/|$escaped/|g" "$unit" >"$unit.new"
    mv "$unit.new" "$unit"
done
# Processes that run from the old tree keep its files open; they are unlinked, never written over.
if [ -e "$target" ]; then
    mv "$target" "$target.old"
fi
mv "$target.new" "$target"
rm -rf "$target.old"
for program in "$target"/bin/*; do
    ln -sf "../lib/ferrohsm/bin/${program##*/}" "$stage$prefix/bin/${program##*/}"
done
ln -sf ferrohsm/lib/libferrohsm-pkcs11.so "$stage$prefix/lib/libferrohsm-pkcs11.so"
# The manual and what shells complete, where they look for it.
(cd "$target/share" && find bash-completion zsh fish man -type f) | while IFS= read -r file; do
    link=$stage$prefix/share/$file
    mkdir -p "${link%/*}"
    ln -sf "$(printf '%s/' "${file%/*}" | sed 's|[^/]*/|../|g')../lib/ferrohsm/share/$file" "$link"
done
if [ -z "$stage" ]; then
    "$target/lib/archive.sh"
    cat <<END
Installed:
  $prefix/bin/ferrohsm                   the command
  $prefix/lib/libferrohsm-pkcs11.so      the PKCS#11 library
  $prefix/lib/ferrohsm/lib/java          the jars for Java programs
$([ ! -d "$target/lib/softhsm2" ] || echo "  $prefix/lib/ferrohsm/lib/softhsm2      the drop-in for SoftHSM2")
Next: $prefix/bin/ferrohsm doctor
END
else
    echo "Packaged for $prefix: run $prefix/lib/ferrohsm/lib/archive.sh after unpacking it there"
fi
