#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# each.sh [--installed] [--together] TARGET...: makes the targets of every SDK, or of those in SDKS, and goes on after one has failed.
# With --installed, it leaves out those whose toolchain the machine lacks, and says so.
# With --together, the SDKs run side by side, and each one's output is printed when it has ended.
set -u
cd "$(dirname "$0")" || exit

only_installed=false together=false
while :; do
    case ${1:-} in
        --installed) only_installed=true ;;
        --together) together=true ;;
        *) break ;;
    esac
    shift
done

has() {
    command -v "$1" >/dev/null 2>&1
}

has_go() {
    has go && go env GOVERSION | awk -F . '{ exit $2 + 0 < 27 }'
}

has_node() {
    has npm && node --version | tr -d v | awk -F . '{ recent = $1 > 24 || ($1 == 24 && $2 >= 5) } END { exit !recent }'
}

# Prints what the SDK needs, unless the machine has it.
lacking() {
    case $1 in
        go) has_go || echo 'Go 1.27' ;;
        python) (cd python && read -r version <.python-version && { "python$version" -c '' 2>/dev/null || echo "Python $version"; }) ;;
        java) has mvn || echo Maven ;;
        dotnet) dotnet/dotnet.sh --list-sdks 2>/dev/null | grep -q '^10\.' || echo '.NET 10' ;;
        typescript) has_node || echo 'Node.js 24.5' ;;
        terraform) { has_go && has "${TOFU:-tofu}"; } || echo 'Go 1.27 and OpenTofu' ;;
    esac
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The lock keeps an SDK's linter and its tests apart, because both install its tools.
run() {
    echo "sdk/$sdk: $*" >&2
    flock --close "$sdk/Makefile" make --silent --no-print-directory -C "$sdk" "$@" || echo "sdk/$sdk has failed" >>"$work/failed"
}

for sdk in ${SDKS:-$(dirname ./*/Makefile | cut -c 3-)}; do
    if $only_installed && needs=$(lacking "$sdk") && [ -n "$needs" ]; then
        echo "sdk/$sdk: left out of \`$*\`, because it needs $needs. \`make sdk-test SDKS=$sdk\` runs it." >&2
    elif $together; then
        { run "$@" >"$work/$sdk.log" 2>&1; cat "$work/$sdk.log"; } &
    else
        run "$@"
    fi
done
wait
[ ! -e "$work/failed" ] || { cat "$work/failed" >&2; exit 1; }
