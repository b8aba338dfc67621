#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# test.sh [PART]: runs every check and test, or one part of them, with the JDKs in JAVA_HOME and SECOND_JAVA_HOME.
#
# The Java compiler uses one core, so the C tests, the format check and the linters run alongside it.
set -eu
cd "$(dirname "$0")/.."

export FERROHSM_FULL_BUILD=true

part=${1:-all}
second=${SECOND_JAVA_HOME:+-Dsecond.java.home=$SECOND_JAVA_HOME}
case $part in
    all) set -- verify ${second:+"$second"} ;;
    modules) set -- package ;;
    programs) set -- verify -Dmodules.skip -Ddaemon.skip ;;
    daemon) set -- verify -Dmodules.skip -Dprograms.skip ;;
    second-jdk) set -- verify -Dmodules.skip -Dprograms.skip -Ddaemon.skip "${second:?install JDK 25, or set JAVA25_HOME}" ;;
    repeats) set -- verify -Prepeats -Dmodules.skip -Dprograms.skip "${second:?install JDK 25, or set JAVA25_HOME}" ;;
    *) echo "unknown part \"$part\": use modules, programs, daemon, second-jdk or repeats" >&2; exit 2 ;;
esac

# CI runs the parts side by side, each in a fresh clone, and Error Prone once. In a working tree, the next build would take
# these classes for checked.
case ${CI:+ci}/$part in
    ci/programs | ci/daemon | ci/second-jdk | ci/repeats) set -- "$@" -Pno-error-prone ;;
esac

watch() {
    python3 -B scripts/watchdog.py "$@"
}

# Once is enough, and the shortest part has time for it.
check_sources() {
    case $part in
        all | daemon) ;;
        *) return 0 ;;
    esac
    failed=0
    # The lowest priority leaves the format check to the moments when a core is idle.
    nice -n 19 mvn -q -B -ntp -pl '!ferrohsm-bom' spotless:check &
    format=$!
    nice make -s lint || failed=1
    for folder in scripts scripts/lint; do
        nice python3 -B -m unittest discover -s "$folder" || failed=1
    done
    wait "$format" || { echo 'The format check failed: run `make format`.'; failed=1; }
    return "$failed"
}

rm -rf ./*/target/*-reports
mkdir -p target

# Tests in every module load these libraries.
watch --step make -s -j "$(nproc)" -C pkcs11-native all

check_sources >target/sources.log 2>&1 || { cat target/sources.log; exit 1; } &
sources=$!

status=0
watch target/test.log mvn -B -ntp -T 3 -Dspotless.check.skip "$@" || status=$?
# The linters' time limit starts only now, because Maven leaves them little of the processor.
if ! watch --process "$sources" || ! wait "$sources"; then
    echo 'The format check or a linter failed: see target/sources.log.'
    status=1
fi
if [ "$part" = all ] && [ "$status" = 0 ]; then
    watch --step make -s sdk-test-installed || status=1
fi
scripts/test-summary.sh
exit "$status"
