#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# folders.sh DIST: checks the drop-in's token folders with several users, and its one daemon with many folders. It also compares the
# processor time with that of the installed SoftHSM2. It needs root, and runs in namespaces that leave the machine as it was.
set -euo pipefail
if [ $$ != 1 ]; then
    exec unshare --mount --net --pid --kill-child --mount-proc "$0" "$(realpath "$1")"
fi
mount -t tmpfs none /run
mount -t tmpfs none /dev/shm
# Other users cannot always reach the project's folder.
mkdir /run/dist
mount --bind "$1" /run/dist
old=$(realpath "${0%/*}/../src/test/resources/released/1.1.0/dropin.zip")
work=$(mktemp -d /var/tmp/ferrohsm-folders.XXXXXX)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
cd "$work"
export HOME=/run/none UTIL=/run/dist/lib/softhsm2/softhsm2-util MODULE=/run/dist/lib/softhsm2/libsofthsm2.so
ann=64101
bob=64102
group=64100

failed() { echo "FAILED: $*" >&2; exit 1; }
use() { mkdir -p "$1" && echo "directories.tokendir = $work/$1" >"$1.conf" && export SOFTHSM2_CONF=$work/$1.conf; }
p11() { pkcs11-tool --module "$MODULE" --token-label "$1" --login --pin 1234 "${@:2}" 2>/dev/null; }
key() { p11 "$1" --keypairgen --key-type EC:prime256v1 --id "${2:-01}" --label "key-$1" >/dev/null; }
signs() { [ "$(head -c 32 /dev/zero | p11 "$1" --sign -m ECDSA --id "${2:-01}" | wc -c)" = 64 ]; }
token() { "$UTIL" --init-token --free --label "$1" --so-pin 5678 --pin 1234 >/dev/null && key "$1"; }
labels() { "$UTIL" --show-slots | sed -n 's/^ *Label: *//p' | sort | xargs; }
export -f p11 key signs token labels
as() { setpriv --reuid "$1" --regid "$1" --groups $group bash -c "$2"; }
state() { find "$1" -printf '%p %U %m %s %T@\n' | sort; }
daemon() { pgrep -x java -u 0; }
settle() { timeout 60 sh -c 'while pgrep -x java >/dev/null; do sleep 0.2; done' || failed "a daemon stays"; }

echo "Users of one folder"
use shared
chgrp $group shared
chmod 2770 shared
as $ann 'token ann' || failed "the first member makes no token"
as $bob 'token bob && signs bob' || failed "the second member makes no token"
[ "$(as $bob labels)" = bob ] || failed "a member sees a token that they cannot read"
key ann 02
p11 ann --delete-object --type privkey --id 01
as $ann 'signs ann 02' || failed "root has locked the owner out"
[ -z "$(find shared -mindepth 1 -user 0)" ] || failed "root has left files of its own"

echo "Read-only tokens"
chmod -R g+rX shared
before=$(state shared)
as $bob 'signs ann 02 && ! key ann 03 && ! p11 ann --change-pin --new-pin 4321' || failed "a token that can only be read does not sign, or takes a change"
[ "$before" = "$(state shared)" ] || failed "a reader has changed the folder"

echo "A folder of release 1.1.0"
mkdir old
python3 -m zipfile -e "$old" old
use old/tokens
chown -R $ann:$group old/tokens
for mode in g-w g+w; do
    chmod -R $mode old/tokens
    before=$(state old/tokens)
    as $bob 'signs one && signs two && ! key one 02' || failed "another user's folder does not sign, or takes a key"
    [ "$before" = "$(state old/tokens)" ] || failed "another user has changed the folder"
done
chmod 600 old/tokens/*/seal.key
signs one &
first=$!
signs two || failed "one of two programs cannot sign during the migration"
wait $first || failed "one of two programs cannot sign during the migration"
as $ann 'key one 02 && signs one 02' || failed "root's migration has locked the owner out"
[ -z "$(find old/tokens -name seal.key -perm /077)" ] || failed "the migration has opened the seal key to others"
[ "$(labels)" = "one two" ] || failed "the migration has lost or doubled a token"

echo "A program without executable memory"
hardened() { python3 -c 'import ctypes, os, sys; ctypes.CDLL(None).prctl(65, 1, 0, 0, 0); os.execvp("bash", ["bash", "-c", sys.argv[1]])' "$1"; }
mkfifo ready
"$UTIL" --keep-running >ready &
read -r _ <ready
hardened 'signs one' || failed "it does not use the daemon of --keep-running"
kill $!
settle

echo "Twenty suites at once"
# suite NAME ROUNDS: the token has the same label in every folder, and its key has the suite's.
suite() {
    use "$1"
    "$UTIL" --init-token --free --label same --so-pin 5678 --pin 1234 >/dev/null
    p11 same --keypairgen --key-type EC:prime256v1 --id 01 --label "$1" >/dev/null
    touch "$1.began"
    for _ in $(seq "$2"); do
        signs same
        [ "$(p11 same --list-objects | sed -n 's/^ *label: *//p' | sort -u)" = "$1" ]
    done
}
export -f suite use
export work
suites=()
for number in $(seq 18); do
    bash -ec "suite suite$number 8" &
    suites+=($!)
done
setsid bash -ec 'suite killed 1000' &
killed=$!
bash -ec 'suite deleted 1000' &
deleted=$!
timeout 120 sh -c 'until [ -e killed.began ] && [ -e deleted.began ]; do sleep 0.1; done'
[ "$(daemon | wc -l)" = 1 ] || failed "there is not exactly one daemon"
kill -9 -- -$killed
rm -r deleted
for each in "${suites[@]}"; do
    wait "$each" || failed "a suite has failed, or has seen another's key"
done
wait $deleted && failed "a suite went on without its folder"
[ ! -e deleted ] || failed "a deleted folder has come back"
use killed
signs same || failed "the killed suite's token does not sign"
settle

echo "500 folders"
# The processor time of all processes here, living or ended, in ticks.
ticks() { cat /proc/[0-9]*/stat 2>/dev/null | sed 's/.*) //' | awk '{ sum += $12 + $13 + $14 + $15 } END { print sum }'; }
# scripts COUNT: prints the ticks of so many short scripts, each with a new folder.
scripts() {
    local began
    began=$(ticks)
    for _ in $(seq "$1"); do
        use new
        { token new && signs new && signs new; } || failed "a script has failed"
        rm -r new
    done
    echo $(($(ticks) - began))
}
theirs=$(UTIL=/usr/bin/softhsm2-util MODULE=/usr/lib/softhsm/libsofthsm2.so scripts 50)
done=0
for count in 50 50 100 100 100 100; do
    ours=$(scripts $count)
    done=$((done + count))
    descriptors=$(find "/proc/$(daemon)/fd" -mindepth 1 | wc -l)
    memory=$(awk '/^RssAnon/ { print int($2 / 1024) }' "/proc/$(daemon)/status")
    echo "after $done: $(awk "BEGIN { printf \"%.2f\", $ours / $count / ($theirs / 50) }") times SoftHSM2, $descriptors descriptors, $memory MiB"
    [ $done != 200 ] || { early_descriptors=$descriptors; early_memory=$memory; }
done
[ "$descriptors" -le $((early_descriptors + 2)) ] || failed "the daemon's descriptors grow"
[ "$memory" -le $((early_memory * 5 / 4)) ] || failed "the daemon's memory grows"
settle
echo passed
