#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# split.sh DIST FOLDER MODULES UNITS: lays out the files of each Debian package or RPM in FOLDER/PACKAGE. MODULES is the distribution's
# folder of PKCS#11 modules and UNITS that of systemd's units, both without the first slash.
set -eu
project=$(dirname "$0")/..
work=$2
modules=$3
system_units=$4
all=$work/all
tree=usr/lib/ferrohsm
umask 022

"$project/scripts/install.sh" "$1" /usr "$all" >/dev/null
# These differ from build to build; archive.sh creates them during installation.
rm -f "$all/$tree"/lib/java/*.classlist "$all/$tree/lib/java/archive.release" "$all/usr/lib/libferrohsm-pkcs11.so"

# give PACKAGE PATTERN...: moves what is installed at these paths into a package
give() {
    package=$work/$1
    shift
    for pattern in "$@"; do
        for path in "$all"/$pattern; do
            place=$package/$(dirname "${path#"$all"/}")
            mkdir -p "$place"
            mv "$path" "$place/"
        done
    done
}

give ferrohsm usr/bin usr/share "$tree/bin" "$tree/share" "$tree/lib/help" "$tree/lib/help.sh" "$tree/lib/java/ferrohsm-cli.*" \
    "$tree/lib/java/ferrohsm-service.jar" "$tree/lib/native/ferrohsm-private-daemon"
for library in picocli jsign jetty prometheus nimbus acme4j jose4j; do
    give ferrohsm "$tree/lib/java/$library-*.jar"
done
give libferrohsm-pkcs11 "$tree/lib/java/ferrohsm-pkcs11-bridge.jar"
give libferrohsm-client "$tree/lib/libferrohsm-pkcs11.so" "$tree/lib/native/ferrohsm-client-check"
give libferrohsm-tls "$tree/lib/native/libferrohsm-tls.*"
[ ! -d "$all/$tree/lib/softhsm2" ] || give ferrohsm-softhsm2 "$tree/lib/softhsm2"
give libferrohsm-java "$tree/lib"
find "$all" -type d -empty -delete
[ ! -e "$all" ] || { echo "split.sh has no package for $(find "$all" ! -type d)" >&2; exit 1; }

java=$work/libferrohsm-java/usr/share/java
mkdir -p "$java"
ln -s ../../lib/ferrohsm/lib/java/ferrohsm-jca.jar "$java/ferrohsm-jca.jar"

client=$work/libferrohsm-client
mkdir -p "$client/usr/bin" "$client/$modules" "$client/usr/share/p11-kit/modules"
ln -sr "$client/$tree/lib/libferrohsm-pkcs11.so" "$client/$modules/"
echo 'module: libferrohsm-pkcs11.so' >"$client/usr/share/p11-kit/modules/ferrohsm.module"
ln -s ../lib/ferrohsm/lib/native/ferrohsm-client-check "$client/usr/bin/ferrohsm-client-check"

command=$work/ferrohsm
units=$command/$tree/share/doc/ferrohsm/deploy/systemd
mkdir -p "$command/$system_units" "$command/usr/lib/systemd/user" "$command/etc/ferrohsm" "$command/usr/share/doc/ferrohsm"
for unit in "$units"/*.* "$units"/user/*; do
    case $unit in "$units"/user/*) place=usr/lib/systemd/user ;; *) place=$system_units ;; esac
    sed 's|file:/usr/lib/ferrohsm/share/doc|file:/usr/share/doc|' "$unit" >"$command/$place/${unit##*/}"
done
rm -rf "$units"
# The pages lie where a distribution's users look for them.
cp -a "$command/$tree/share/doc/ferrohsm/." "$command/usr/share/doc/ferrohsm/"
rm -rf "$command/$tree/share/doc"
rm -f "$command/usr/share/doc/ferrohsm/LICENSE"
# Links to them would lead out of the package's own folder: the files themselves.
find "$command/usr/share" -type l | while IFS= read -r link; do
    cp --remove-destination "$command/$tree/share/${link#"$command"/usr/share/}" "$link"
done
rm -rf "${command:?}/$tree/share"
gzip -9n "$command"/usr/share/man/man1/*.1
sed -i '1{/^#!/d}' "$command/usr/share/bash-completion/completions/ferrohsm"
install -m 644 "$project/deploy/debian/ferrohsm.conf" "$command/etc/ferrohsm/ferrohsm.conf"
