#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# test-progress.sh LOG MAVEN...: runs a build with tests, keeps all that it prints in LOG, and shows errors and how far it is:
# a line when a module starts, and one a minute in between. Exits with Maven's status.
set -u
log=$1
shift
mkdir -p "$(dirname "$log")"
started=$(date +%s)
minute=0

# show WORDS: after the time since the beginning
show() {
    seconds=$(($(date +%s) - started))
    minute=$((seconds / 60))
    printf '%3d:%02d  %s\n' "$minute" $((seconds % 60)) "$1"
}

# A test may print without an end of line, so that Maven's words begin anywhere in a line.
follow() {
    code=1 tests=0 failing=''
    while IFS= read -r line; do
        case $line in
            *'maven ended with '*) code=${line##* } ;;
            *'[ERROR] '*) failing=yes; echo "$line" ;;
            *'] Building '*'/'*']')
                failing=''
                show "$(echo "${line#*] }" | tr -s ' ')"
                ;;
            *'] Tests run: '*' -- in '*)
                failing=''
                count=${line##*Tests run: }
                tests=$((tests + ${count%%,*}))
                [ $((($(date +%s) - started) / 60)) = "$minute" ] || show "$tests tests so far, last ${line##*.}"
                ;;
            *'[INFO]'* | *'[WARNING]'*) failing='' ;;
            *) [ -z "$failing" ] || echo "$line" ;;
        esac
    done
    show "$tests tests"
    return "$code"
}

{ python3 -B "$(dirname "$0")/watchdog.py" "$@" 2>&1; echo "maven ended with $?"; } | tee "$log" | follow
