# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Follows docs/start/windows-signing.md, with its own commands and files. The command signs a program after two approvals,
# and so does jsign through the DLL, only once.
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
    eval "$(blocks powershell | grep -E "$1" | uniq | sed "s/@args/${compared-}/")"
}

java() {
    windows_java -XX:TieredStopAtLevel=1 "$@"
}

open_request() {
    id=$(ferrohsm approval list | awk 'NR == 2 { print $1 }')
    [ -n "$id" ]
}

is_rejected() {
    ! steps '^java' >rejected && grep -m 1 CKR_FUNCTION_REJECTED rejected && cmp setup.exe unsigned.exe
}

blocks json >policy.json
blocks properties | sed "s|C:/Program Files/FerroHSM|Z:$installation|" >pkcs11.cfg
cp "$installation/bin/ferrohsm.exe" app.exe
cp app.exe unsigned.exe
cp app.exe setup.exe

steps '^ferrohsm (token|key generate|cert|approver) '
steps '^ferrohsm policy' || [ $? = 17 ]
open_request
steps 'approve .id'
steps '^ferrohsm policy'

steps '^ferrohsm key sign' || [ $? = 17 ]
open_request
compared='--file unsigned.exe'
steps 'approve .id'
steps '^ferrohsm key sign'
osslsigncode verify -CAfile release.pem app.exe | grep 'Signature verification: ok'
ferrohsm audit show --signed app.exe | grep 'approved by ann and bob'

is_rejected
open_request
steps 'approve .id --key ann'
is_rejected
steps 'approve .id --key bob'
steps '^java'
osslsigncode verify -CAfile release.pem setup.exe | grep 'Signature verification: ok'
cp unsigned.exe setup.exe
is_rejected

ferrohsm audit verify
ferrohsm daemon --stop
result library 'jsign signs a program after two approvals'
