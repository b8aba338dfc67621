#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Records which classes the command and the daemon load, for archive.sh, by using them on a scratch store. Releases leave
# these lists out, because they depend on timing and would make every build different.
set -eu
lib=$(cd "$(dirname "$0")" && pwd -P)
. "$lib/find-java.sh"
work=$(mktemp -d)
daemon=
trap '[ -z "$daemon" ] || kill "$daemon"; rm -rf "$work"' EXIT
cd "$work"
printf 'pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\n' >conf
export XDG_CONFIG_HOME="$work" XDG_DATA_HOME="$work" FERROHSM_CONF="$work/conf" FERROHSM_STORE="sqlite:$work/store.db"
export FERROHSM_SOCKET="$work/daemon.sock" PIN=24681357

# use MODE
use() {
    FERROHSM_MODE=$1 FERROHSM_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=$1.cli" "$lib/../bin/ferrohsm" shell - <<END
token init --label $1 --so-pin env:PIN --pin env:PIN
key generate --token $1 --type rsa:2048 --label rsa --pin env:PIN
key generate --token $1 --type ec:P-256 --label ec --pin env:PIN
key sign rsa --token $1 --in conf --pin env:PIN
key sign ec --token $1 --in conf --pin env:PIN
key list --token $1 --pin env:PIN --json
key generate --token $1 --type aes:256 --label aes --pin env:PIN
token list
audit show
audit verify
END
}

use embedded
FERROHSM_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=served" "$lib/../bin/ferrohsm" daemon &
daemon=$!
for _ in $(seq 600); do
    [ ! -S daemon.sock ] || break
    kill -0 "$daemon"
    sleep 0.1
done
use daemon
kill "$daemon"
wait "$daemon" || true
daemon=
merge_class_lists served >"$lib/java/ferrohsm.classlist"
merge_class_lists ./*.cli >"$lib/java/ferrohsm-cli.classlist"
