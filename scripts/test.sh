#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# test.sh [MAVEN-OPTION...]: runs every check and test with the JDK in JAVA_HOME.
#
# The Java compiler uses one core, so the C tests and the format check run alongside it.
set -eu
cd "$(dirname "$0")/.."
rm -rf ./*/target/*-reports
mkdir -p target

# Tests in every module load these libraries.
make -s -j "$(nproc)" -C pkcs11-native all

nice mvn -q -B -ntp -pl '!ferrohsm-bom' spotless:check >target/format.log 2>&1 || { cat target/format.log; exit 1; } &
format=$!

status=0
scripts/test-progress.sh target/test.log mvn -B -ntp -T 2 -Dspotless.check.skip verify "$@" || status=$?
if ! wait "$format"; then
    echo 'The format check failed: see target/format.log, and run `make format`.'
    status=1
fi
scripts/test-summary.sh
exit "$status"
