# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Follows docs/start/windows-signing.md, with its own commands and files. jsign signs through the DLL after two approvals, and only once.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
page=$PWD/docs/start/windows-signing.md
cp target/windows/jsign.jar "$WORK"
new_user
export PASSPHRASE=correct-horse

# blocks LANGUAGE
blocks() {
    sed -n "/^\`\`\`$1/,/^\`\`\`\$/{/^\`\`\`/!p}" "$page"
}

# steps PATTERN: runs the page's commands that match
steps() {
    eval "$(blocks powershell | grep -E "$1" | uniq)"
}

java() {
    windows_java -XX:TieredStopAtLevel=1 "$@"
}

open_request() {
    id=$(ferrohsm approval list | awk 'NR == 2 { print $1 }')
    [ -n "$id" ]
}

is_rejected() {
    ! steps '^java' >rejected && grep -m 1 CKR_FUNCTION_REJECTED rejected && cmp app.exe unsigned.exe
}

blocks json >policy.json
blocks properties | sed "s|C:/Program Files/FerroHSM|Z:$installation|" >pkcs11.cfg
cp "$installation/bin/ferrohsm.exe" app.exe
cp app.exe unsigned.exe

steps '^ferrohsm (token|key|cert|approver) '
steps '^ferrohsm policy' || [ $? = 17 ]
open_request
steps 'approve .id'
steps '^ferrohsm policy'

is_rejected
open_request
steps 'approve .id --key ann'
is_rejected
steps 'approve .id --key bob'
steps '^java'
osslsigncode verify -CAfile release.pem app.exe | grep 'Signature verification: ok'
cp unsigned.exe app.exe
is_rejected

ferrohsm audit verify
ferrohsm daemon --stop
result library 'jsign signs a program after two approvals'
