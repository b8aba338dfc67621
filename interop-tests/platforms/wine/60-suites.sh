#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The tests of the platform layer, the store and the provider, or only the classes that match the expression TESTS.
# Each module's target/test.cp has its class path, and target/windows has JUnit's launcher.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
launcher=$PWD/target/windows/junit-platform-launcher.jar
javac -proc:none --release 17 -d "$WORK" -cp "$launcher:$(cat token-store/target/test.cp)" interop-tests/platforms/wine/Suite.java

# suite MODULE PART CLASSES: starts the tests whose names below org.ferrohsm match the expression.
suite() {
    (cd "$1/target/test-classes/org/ferrohsm" && find . -name '*Test.class' | cut -c3- | sed 's/\.class$//' | tr / .) |
        grep -Ex "$3" | grep -E "(^|\.)(${TESTS:-.*})\$" >"$WORK/classes" || return 0
    folder=$(mktemp -d "$WORK/$1.XXXXXX")
    sed 's/^/org.ferrohsm./' "$WORK/classes" >"$folder/classes"
    target=$PWD/$1/target
    # As in the provider's pom, its tests use the core directly.
    class_path=$(echo "$WORK:$target/test-classes:$target/classes:$(cat "$target/test.cp"):$launcher" |
        tr : '\n' | grep -v ferrohsm-embedded | sed 's/^/Z:/' | paste -sd';')
    echo "-cp \"$class_path\"" >"$folder/options"
    # Windows cannot delete a store's mapped files before they are collected, so JUnit must not try.
    (cd "$1" && windows_java "@$(windows_path "$folder/options")" -ea -Xmx2g -Djunit.jupiter.tempdir.cleanup.mode.default=never \
        -Djava.util.logging.config.file=../jca-provider/src/test/resources/logging.properties -Dlog4j2.StatusLogger.level=OFF \
        -XX:+UnlockDiagnosticVMOptions -XX:-DisplayVMOutput "-XX:CompilerDirectivesFile=$(windows_path ../.mvn/optimise-arithmetic.json)" \
        "-Djava.io.tmpdir=$(windows_path "$folder")" Suite "$2" "$(windows_path "$folder/classes")" "$(windows_path "$RESULTS")") &
    running="$running $!"
}

# Under Wine a JVM mostly waits for Wine's server, so several run at once.
running=
suite hsm-values platform 'platform\..*'
suite token-store store 'store\.(memory\.|sqlite\.)?\w+'
suite jca-provider provider 'jca\.[A-K]\w+'
suite jca-provider provider 'jca\.[L-S]\w+'
suite jca-provider provider 'jca\.[T-Z]\w+'
suite jca-provider provider 'jca\.library\..*'
suite jca-provider provider 'jca\.([^l]\w*\.).*'
[ -n "$running" ] || { echo "no test matches $TESTS" >&2; exit 1; }
printf 'store\tPostgreSQL\tskipped\ta PostgreSQL store needs Linux\n' | tee -a "$RESULTS"

status=0
for process in $running; do
    wait "$process" || status=1
done
exit $status
