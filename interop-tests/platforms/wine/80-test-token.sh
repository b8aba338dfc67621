#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The tests of the project consumer/test-token, with the jars that its one dependency brings. They must leave no file.
# Then a token in a folder goes to a program with the DLL.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
mkdir "$WORK/lib"
cp ferrohsm-test/target/ferrohsm-test-*.jar target/windows/junit-platform-launcher.jar "$WORK/lib"
for jar in ferrohsm-jca hsm-client pkcs11-wire hsm-values; do
    cp "$DIST/lib/java/$jar"*.jar "$WORK/lib"
done
tr : '\n' <token-store/target/test.cp | grep '/org/\(junit\|opentest4j\|apiguardian\|jspecify\)/' | while read -r jar; do
    cp "$jar" "$WORK/lib"
done
javac -proc:none --release 17 -d "$WORK/classes" -cp "$WORK/lib/*" \
    interop-tests/platforms/wine/Suite.java interop-tests/platforms/wine/Handover.java interop-tests/consumer/test-token/src/test/java/example/*.java
echo example.SigningTest >"$WORK/tests"

# The temporary folder is in there, too.
find "$WINEPREFIX/drive_c/users" | sort >"$WORK/before"
windows_java -XX:TieredStopAtLevel=1 -cp "$(windows_path "$WORK/classes");$(windows_path "$WORK/lib")\\*" \
    Suite provider "$(windows_path "$WORK/tests")" "$(windows_path "$WORK/results")"
find "$WINEPREFIX/drive_c/users" | sort | diff "$WORK/before" -
result provider 'a test token signs, and leaves no file'

new_user
printf 'name = FerroHSM\nlibrary = "Z:%s/lib/ferrohsm-pkcs11.dll"\n' "$installation" >pkcs11.cfg
windows_java -XX:TieredStopAtLevel=1 -cp "classes;$(echo lib/ferrohsm-test-*.jar);Z:$installation/lib/java/ferrohsm-jca.jar" Handover tokens pkcs11.cfg
# The daemon removes its log when it exits. By default it would stay for two minutes.
# shellcheck disable=SC2016 # for that shell
timeout 60 sh -c 'until [ "$(ls "$1")" = start.lock ]; do sleep 1; done' - "$WINEPREFIX"/drive_c/users/*/AppData/Local/FerroHSM/run
[ "$(ls "$WINEPREFIX"/drive_c/users/*/AppData/Local/FerroHSM)" = run ]
result library 'keytool makes a key in a test token'
