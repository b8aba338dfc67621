# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# To be sourced by the checks that wine.sh runs.

# windows PROGRAM ARGUMENT...: prints the output afterwards, because Wine's services would keep a pipe open.
windows() {
    windows_status=0 windows_output=$(mktemp "$WORK/output.XXXXXX")
    wine "$@" >"$windows_output" 2>&1 </dev/null || windows_status=$?
    tr -d '\r' <"$windows_output" | grep -av 'wine32\|multiarch\|execute "\|FS volume label' || true
    return $windows_status
}

windows_java() {
    windows "$WINDOWS_JAVA" -XX:+UseSerialGC -XX:-UsePerfData "$@"
}

windows_path() {
    printf 'Z:%s\n' "$(realpath -m "$1")" | tr / '\134'
}

# result PART CHECK: records that a check has passed.
result() {
    printf '%s\t%s\tpassed\t\n' "$1" "$2" >>"$RESULTS"
}

# Goes to WORK, as a user without tokens. The function ferrohsm is then that of the zip.
new_user() {
    installation=$PWD/target/windows/installation
    cd "$WORK" || exit
    export PIN=24681357 SO_PIN=97531864
    rm -rf "$WINEPREFIX"/drive_c/users/*/AppData/Local/FerroHSM
}

ferrohsm() {
    windows "$installation/bin/ferrohsm.exe" "$@"
}

# left_out PART CHECK REASON
left_out() {
    printf '%s\t%s\tskipped\t%s\n' "$@" | tee -a "$RESULTS"
}

# Names the zip's DLL for the test programs.
use_dll() {
    TEST_LIBRARY=$(windows_path target/windows/installation/lib/ferrohsm-pkcs11.dll)
    export TEST_LIBRARY
}

# windows_cc ARGUMENT...: compiles a program of the integration tests for Windows.
windows_cc() {
    x86_64-w64-mingw32-gcc -static -Ipkcs11-native/target/generated -Ipkcs11-native/tests -Ipkcs11-native/tests/windows \
        "$@" pkcs11-native/tests/check.c pkcs11-native/tests/windows/dlfcn.c -pthread
}

# through_dll CLASS[#METHOD]...: runs integration tests on Linux with java_options, and their C programs under Wine.
through_dll() {
    use_dll
    class_path=$WORK:$PWD/interop-tests/target/test-classes:$(cat interop-tests/target/test.cp):$PWD/target/windows/junit-platform-launcher.jar
    javac -proc:none --release 17 -d "$WORK" -cp "$class_path" interop-tests/platforms/wine/Suite.java
    printf 'org.ferrohsm.interop.%s\n' "$@" >"$WORK/tests"
    # shellcheck disable=SC2086 # options are words
    (set -f && cd interop-tests && java -ea -XX:TieredStopAtLevel=1 -cp "$class_path" "-Dc.compiler=$PWD/platforms/wine/cc.sh" \
        "-Ddist.folder=$DIST" "-Dferrohsm.native.dir=$DIST/lib/native" "-Dproject.folder=${PWD%/*}" \
        ${java_options:-} Suite library "$WORK/tests" "$WORK/results.tsv")
    ! grep -q '	skipped	' "$WORK/results.tsv"
}
