#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# linux.sh INSTALLATION LIBC RESULTS [JAVA]: tries an installation on Linux, and appends to RESULTS. The paths are absolute, and LIBC is
# gnu or musl. Without JAVA, a java for that C library, it tries only the PKCS#11 library. CHECKS selects some of the Java program's.
# Run the copy that cross.sh puts beside its programs. It needs only BusyBox's commands, and the ports 8443 and 8445.
set -eu
programs=$(cd "$(dirname "$0")" && pwd)
ferrohsm=$1/bin/ferrohsm
library=$1/lib/libferrohsm-pkcs11.so
program=$programs/sign-$2
results=$3
java=${4:-}
HOME=$(mktemp -d)
service=''
trap '[ -z "$service" ] || { kill "$service"; wait; }; "$ferrohsm" daemon --stop >/dev/null 2>&1 || true; rm -rf "$HOME"' EXIT
unset XDG_CONFIG_HOME XDG_DATA_HOME
export HOME XDG_RUNTIME_DIR="$HOME" PIN=24681357 SO_PIN=97531864
cd

# passed PART CHECK
passed() {
    printf '%s\t%s\tpassed\t\n' "$1" "$2" | tee -a "$results"
}

# signs SETTING [fork]: Ed25519 has one signature for a text, so the program's must be the command's.
signs() {
    env FERROHSM_DEBUG=1 "$1" "$program" "$library" 'some text' ${2:+"$2"} >program.sig
    cmp program.sig command.sig
}

printf 'some text' >text
FERROHSM_MODE=embedded "$ferrohsm" shell - >/dev/null <<END
token init --label demo --so-pin env:SO_PIN --pin env:PIN
key generate --type ed25519 --label edwards --pin env:PIN
key generate --type ec:P-256 --label web --pin env:PIN
key export web --out web.pem
key sign edwards --pin env:PIN --in text --out command.sig
client add web --owner me --allow remote,sign --keys web,edwards --so-pin env:SO_PIN
END

signs FERROHSM_MODE=auto fork
# Otherwise the library has fallen back on a JVM of its own.
"$ferrohsm" daemon --stop | tee stopped
grep -qi '^stopped' stopped
passed library 'signs through a private daemon, in threads and after a fork'
[ ! -e shared-memory ] || passed library 'signs through shared memory'
if [ -n "$java" ]; then
    signs FERROHSM_MODE=embedded
    passed library 'signs with a JVM inside the program'
fi

echo "serve.folder = $HOME/tls" >node.conf
FERROHSM_CONF=$HOME/node.conf "$ferrohsm" serve --listen https://127.0.0.1:8443 --listen-remote 127.0.0.1:8445 >serve.log 2>&1 &
service=$!
until grep -q listening serve.log; do
    kill -0 "$service" || { service=''; cat serve.log; exit 1; }
    sleep 1
done
"$ferrohsm" client remote web --nodes 127.0.0.1:8445 --ca tls/tls.crt --out client.remote --so-pin env:SO_PIN >/dev/null
"$1/lib/native/ferrohsm-client-check" "$HOME/client.remote"
signs "FERROHSM_REMOTE=$HOME/client.remote" fork
passed library-network 'signs over TLS, in threads and after a fork'

if [ -n "$java" ]; then
    passed service 'a node serves a network client'
    echo https://127.0.0.1:8443 >url
    cp tls/tls.crt ca.crt
    "$ferrohsm" client token web --so-pin env:SO_PIN >./token
    # shellcheck disable=SC2086 # they are words
    "$java" -cp "$programs/classes" org.ferrohsm.platforms.Main "$1" "$results" --node "$HOME" ${CHECKS:-}
fi
