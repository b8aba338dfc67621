#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# SunPKCS11 signs through the DLL, with a local token and with two Linux nodes, of which the one in use is killed.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
javac --release 17 -d "$WORK" interop-tests/platforms/wine/SunPkcs11.java
new_user
# Through the link, because SunPKCS11 finds no library whose path has letters beyond ASCII.
export TEST_LIBRARY="Z:$installation/lib/ferrohsm-pkcs11.dll"
first='' second=''
trap 'rm -f signed; ferrohsm daemon --stop || true; kill $first $second 2>/dev/null || true; wait' EXIT

ferrohsm token init --label local --so-pin env:SO_PIN --pin env:PIN
windows_java -cp . SunPkcs11
result library 'SunPKCS11 signs'

# as_node NUMBER WORD...: becomes the command on Linux
as_node() {
    number=$1
    shift
    cat >"node$number.conf" <<END
mode = embedded
node = n$number
serve.folder = $WORK/node
serve.listen = https://127.0.0.$number:8443
serve.listen-remote = 127.0.0.$number:8445
END
    exec env -i PATH="$PATH" HOME="$WORK/node" FERROHSM_CONF="$WORK/node$number.conf" PIN="$PIN" "$DIST/bin/ferrohsm" "$@" >>log 2>&1
}

# await PROCESS COMMAND...
await() {
    process=$1
    shift
    until "$@" </dev/null >/dev/null 2>&1; do
        kill -0 "$process" || { cat log; exit 1; }
        sleep 1
    done
}

mkdir node
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1,IP:127.0.0.2 \
    -keyout node/tls.key -out node/tls.crt 2>log
(as_node 1 token init --label node --so-pin env:PIN --pin env:PIN)
(as_node 1 key generate --type ec:P-256 --label web --pin env:PIN)
(as_node 1 cert self-sign web --subject CN=web --pin env:PIN)
(as_node 1 client add web --owner alice --allow remote,sign --keys web --so-pin env:PIN)
(as_node 1 client remote web --nodes 127.0.0.1:8445,127.0.0.2:8445 --ca node/tls.crt --out web.remote --so-pin env:PIN)

# The second node starts late, so the program must be using the first.
as_node 1 serve &
first=$!
await $first busybox nc 127.0.0.1 8445
FERROHSM_REMOTE=$(windows_path web.remote) windows_java -cp . SunPkcs11 web &
program=$!
await $program test -e signed
as_node 2 serve &
second=$!
await $second busybox nc 127.0.0.2 8445
kill -KILL $first
rm signed
wait $program
result library-network 'SunPKCS11 signs after its node is killed'
