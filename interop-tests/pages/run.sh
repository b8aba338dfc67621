#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh DIST [PAGE...]: follows the documentation as a reader would. Runs the ```sh blocks of each page in bash, and in the
# opposite order in zsh, without root, in a home with a space and an umlaut. The reader's own key, in the first slot and with
# the PINs that the pages use, must survive. SEED selects the order, and SHELLS the shells.
#
# A block marked "```sh needs=WHAT" is skipped: it needs root, systemd or another machine.
set -euo pipefail
dist=$(realpath "$1")
shift
cd "$(dirname "$0")/../.."
project=$PWD
seed=${SEED:-$RANDOM}
pages=${*:-$(grep -rlx '```sh' README.md docs | sort | awk -v seed="$seed" 'BEGIN { srand(seed) } { print rand(), $0 }' | sort | cut -d ' ' -f 2)}
jdk=$(scripts/build-java.sh)

top=$(mktemp -d)
home="$top/Ünit Test"
drop_root=()
reader() {
    timeout 900 "${drop_root[@]}" env -i HOME="$home" LANG=C.UTF-8 PATH="$home/ferrohsm/bin:$jdk/bin:/usr/bin:/bin" "$@" </dev/null
}
trap 'rm -rf "$top"' EXIT

mkdir -p "$home/work" "$home/.config/ferrohsm"
cp -a "$dist" "$home/ferrohsm"
printf 'pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\n' >"$home/.config/ferrohsm/ferrohsm.conf"
if [ "$(id -u)" = 0 ]; then
    chown -R nobody: "$top"
    drop_root=(setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups)
fi
cd "$home/work"
reader "$home/ferrohsm/lib/archive.sh"
own() { reader PIN=24681357 SO_PIN=97531864 ferrohsm "$@" --pin env:PIN; }
own token init --label demo --so-pin env:SO_PIN >/dev/null
own key generate --type ec:P-256 --label precious >/dev/null
own key export precious >"$top/precious.pem"

# The commands of a page. Each Java class is saved to its file, as the reader would, and `make install` has already been run.
commands() {
    echo "trap 'ferrohsm daemon --stop' EXIT"
    awk '/^```/ { language = language ? "" : $0; if (class) print "cat >" class ".java <<\"JAVA\"\n" source "JAVA"; class = source = ""; next }
        language == "```java" { source = source $0 "\n"; if (/^public class /) class = $3 }
        language == "```sh" && !/^make install / { print }' "$project/$1"
}

echo "SEED=$seed"
failed=0
for shell in ${SHELLS:-bash zsh}; do
    for page in $pages; do
        commands "$page" >"$top/page.sh"
        if grep -E '(^| )# ' "$top/page.sh"; then
            echo "FAILED $shell $page: an interactive zsh does not understand comments"
            failed=1
        elif reader "$shell" -eux "$top/page.sh" >"$top/log" 2>&1; then
            echo "ok     $shell $page"
        else
            echo "FAILED $shell $page"
            tail -n 15 "$top/log" | sed 's/^/    /'
            failed=1
        fi
    done
    pages=$(tr ' ' '\n' <<<"$pages" | tac)
done

own key sign precious --in /etc/os-release >"$top/precious.sig"
printf "The reader's own key: "
openssl dgst -sha256 -verify "$top/precious.pem" -signature "$top/precious.sig" /etc/os-release
exit $failed
