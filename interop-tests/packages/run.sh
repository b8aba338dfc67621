#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh RELEASE [EARLIER]: tries the archive and the Debian packages of a release on a fresh Debian 12 without Java, in a chroot,
# and then with Debian's Java 17.
# The upgrade starts from the packages in the folder EARLIER, or else from the release itself.
# Needs root. MIRROR selects the Debian mirror; ROOTFS names an existing minimal Debian to copy instead of downloading one.
set -euo pipefail
[ "$(id -u)" = 0 ] || { echo "Only root can create the chroot." >&2; exit 2; }
here=$(realpath "$(dirname "$0")")
project=$here/../..
root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
chmod 755 "$root"

if [ -n "${ROOTFS:-}" ]; then
    cp -a "$ROOTFS/." "$root"
else
    echo "Installing Debian 12 in $root"
    debootstrap --variant=minbase --include=openssl,opensc,libargon2-1,adduser,iproute2 bookworm "$root" ${MIRROR:+"$MIRROR"} >/dev/null
fi
# The chroot has no network, and installs this Java only for its last part.
mkdir -p "$root/java-17/partial"
apt-get -qq -o "Dir::State::Status=$root/var/lib/dpkg/status" -o "Dir::Cache::Archives=$root/java-17" -o Dir::Cache::pkgcache= -o Debug::NoLocking=true \
    install --yes --download-only --no-install-recommends openjdk-17-jre-headless
cp -r "$1" "$root/release"
[ -z "${2:-}" ] || cp -r "$2" "$root/earlier"
cp "$here/inside.sh" "$here/client.sh" "$here/released.sh" "$root/"
# No package has the SDK, so its classes lie beside the program.
javac=("$("$project/scripts/build-java.sh")/bin/javac" --release 17 -encoding UTF-8 -d "$root/classes")
annotations=$(echo "$project"/dist/lib/java/jspecify-*.jar)
"${javac[@]}" -cp "$annotations:$project/interop-tests/src/test/resources/released/1.2.0/api.jar" "$here/Released.java"
find "$project/sdk/java/client/src/main/java" -name '*.java' -exec "${javac[@]}" -cp "$annotations" {} +
sed -n '/^## A first signature/,/^```$/p' "$project/README.md" | sed '1,/^```sh/d; $d' >"$root/first-signature.sh"
# With namespaces of its own, no mount and no process outlives the test.
timeout -s KILL 1800 unshare --pid --net --kill-child --mount-proc="$root/proc" chroot "$root" env -i PATH=/usr/sbin:/usr/bin /inside.sh
