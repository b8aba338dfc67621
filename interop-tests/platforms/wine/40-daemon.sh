# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Starts private daemons as the library does. One of two serves, a pipe that is taken is refused, and the command works beside them.
# A copy of the library outside the installation starts nothing.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
new_user
pipe='\\.\pipe\ferrohsm-test'

ferrohsm token init --label demo --so-pin env:SO_PIN --pin env:PIN
# The daemon has no client, and on a busy machine it would leave before the last command.
echo 'daemon.linger-seconds = 3600' >"$(echo "$WINEPREFIX"/drive_c/users/*/AppData/Local/FerroHSM)/config/ferrohsm.conf"
ferrohsm daemon --private "$pipe" >first &
first=$!
ferrohsm daemon --private "$pipe" >second &
second=$!
while kill -0 $first && kill -0 $second; do sleep 1; done 2>/dev/null
ferrohsm daemon --status | tee status
[ "$(grep -c '^Process [0-9]* serves sqlite:.*started by' status)" = 1 ]

# With other folders, it cannot know the daemon that has the pipe.
printf 'set LOCALAPPDATA=%s\r\n"%s" daemon --private %s\r\n' "$(windows_path other)" "Z:$installation/bin/ferrohsm.exe" "$pipe" >other.bat
! windows cmd /c other.bat >squatted || exit 1
grep 'cannot serve: another program has taken the pipe' squatted

ferrohsm key generate --type ec:P-256 --label beside --pin env:PIN
ferrohsm doctor >findings || { cat findings; exit 1; }
grep 'Process [0-9]* serves' findings
ferrohsm daemon --stop | grep 'Stopped the private daemon'
wait $first
wait $second
ferrohsm daemon --stop | grep 'No private daemon'
[ "$(ls "$WINEPREFIX"/drive_c/users/*/AppData/Local/FerroHSM/run)" = start.lock ]

mkdir tools bin
cp "$installation/lib/ferrohsm-pkcs11.dll" tools/
cp "$installation/bin/ferrohsm.exe" bin/
printf 'name = copy\nlibrary = "Z:%s/tools/ferrohsm-pkcs11.dll"\n' "$WORK" >copy.cfg
# The folder of this configuration has a path of more than 260 letters.
long=$(printf '%0150d/%0150d' 0 0)
mkdir -p "$long"
echo 'mode = embedded' >"$long/ferrohsm.conf"
list_with_copy() {
    ! FERROHSM_DEBUG=1 windows "${WINDOWS_JAVA%/*}/keytool.exe" -list -storetype PKCS11 -addprovider SunPKCS11 -providerarg copy.cfg
}
list_with_copy | grep 'tools/java/.* is missing'
FERROHSM_CONF=$(windows_path "$long/ferrohsm.conf") list_with_copy | grep 'mode = embedded needs Linux'
result command private-daemon
