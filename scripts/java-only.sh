#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# java-only.sh [MAVEN-OPTION...]: runs `mvn verify` on a copy of the sources, as on a machine with only the JDK in JAVA_HOME and Maven.
# Then lists why tests were skipped. PROGRAMS names more programs that the machine has.
set -eu
cd "$(dirname "$0")/.."
log=$PWD/target/java-only.log
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p target "$work/bin" "$work/sources"
git ls-files -z --cached --others --exclude-standard | tar --null -T - -cf - | tar -xf - -C "$work/sources"
# Maven's own launcher needs these.
for program in uname dirname ls expr tr sed ${PROGRAMS:-}; do
    ln -sf "$(command -v "$program")" "$work/bin"
done
maven=$(command -v mvn)

cd "$work/sources"
status=0
env -u FERROHSM_FULL_BUILD PATH="$work/bin" POSTGRES_BIN="$work/bin" "$maven" -B -ntp -fae "$@" verify >"$log" 2>&1 || status=$?
grep -E '^.(ERROR|INFO|WARNING). (Tests run:[^-]*$|BUILD)|^.ERROR.  ' "$log" || true
echo "Skipped:"
find . -name 'TEST-*.xml' -exec grep -ho 'needs [^,"]*, which is missing\|needs the built product' {} + | sort | uniq -c | sort -rn
[ "$status" = 0 ] || echo "Maven failed: see $log" >&2
exit "$status"
