#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# test.sh PART [MAVEN-OPTION...]: runs one part of the tests with the JDK in JAVA_HOME. CONTRIBUTING.md describes the parts.
# `quick` and `rest` together are all tests and checks, and `rest` is `slow`, `java-17`, `sources` and the SDKs.
set -eu
cd "$(dirname "$0")/.."

export FERROHSM_FULL_BUILD=true
# On a new machine, compiling Go's libraries takes far longer than the tests. Without inlining and debugging data, it takes a third less.
export GOFLAGS="${GOFLAGS:-} '-gcflags=all=-l -dwarf=false'"

part=$1
shift
case $part in
    rest | java-17 | repeats) JAVA17_HOME=$(scripts/build-java.sh 17) ;;
esac
case $part in
    quick) set -- "$@" -Pquick ;;
    rest) set -- "$@" -Pslow "-Djava17.home=$JAVA17_HOME" ;;
    slow) set -- "$@" -Pslow ;;
    java-17) set -- "$@" -Dmodules.skip -Dprograms.skip -Ddaemon.skip "-Djava17.home=$JAVA17_HOME" ;;
    repeats) set -- "$@" -Prepeats -Dmodules.skip -Dprograms.skip "-Djava17.home=$JAVA17_HOME" ;;
    sources) ;;
    *) echo "unknown part \"$part\": use slow, java-17, sources or repeats" >&2; exit 2 ;;
esac

watch() {
    python3 -B scripts/watchdog.py "$@"
}

# The linters have a low priority, so that they get the processor mostly while the tests wait.
check_sources() {
    failed=0
    nice -n 6 make -s lint || failed=1
    for folder in scripts scripts/lint; do
        python3 -B -m unittest discover -s "$folder" || failed=1
    done
    return "$failed"
}

if [ "$part" = sources ]; then
    check_sources
    exit
fi

rm -rf ./*/target/*-reports
mkdir -p target

# Tests in every module load these libraries.
echo "Building the C libraries"
watch --step make -s -j "$(nproc)" -C pkcs11-native all

if [ "$part" = rest ]; then
    check_sources >target/sources.log 2>&1 || { cat target/sources.log; exit 1; } &
    sources=$!
fi

status=0
echo "Building and testing with the JDK in $JAVA_HOME. All output is in target/test-$part.log."
watch "target/test-$part.log" mvn -B -ntp -T 3 verify "$@" || status=$?
if [ "$part" = rest ]; then
    [ "$status" != 0 ] || watch --step make -s sdk-test-installed || status=1
    # The linters' time limit starts only now, because the tests have slowed them down.
    if ! watch --process "$sources" || ! wait "$sources"; then
        echo 'A linter or a test of the scripts failed: see target/sources.log.'
        status=1
    fi
fi
scripts/test-summary.sh
exit "$status"
