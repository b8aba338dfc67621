#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs the program in ../src under Wine, or its CHECKS, against a node on Linux. A store moves from Linux to Wine and back.
# On Linux, the command has only BusyBox's tools, as on Alpine.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
installation=$PWD/target/windows/installation
[ -d "$installation" ] || installation=$(echo "$PWD"/target/cross/trees/*-windows-x86_64)
javac --release 17 -encoding UTF-8 -cp "$DIST/lib/java/ferrohsm-jca.jar" -d "$WORK/classes" interop-tests/platforms/src/org/ferrohsm/platforms/*.java
cd "$WORK" || exit
mkdir busybox node
busybox --install -s busybox
java=$(realpath "$(command -v java)")

on_linux() {
    FERROHSM_JAVA_HOME=${java%/bin/java} PATH=$WORK/busybox "$java" -cp classes org.ferrohsm.platforms.Main "$DIST" "${RESULTS%.tsv}-busybox.tsv" "$@"
}

node() {
    env -i PATH="$PATH" HOME="$WORK/node" FERROHSM_CONF="$WORK/node/ferrohsm.conf" PIN=24681357 "$DIST/bin/ferrohsm" "$@"
}

start_node() {
    cat >node/ferrohsm.conf <<END
mode = embedded
serve.folder = $WORK/node
serve.listen = https://127.0.0.1:8443
serve.listen-remote = 127.0.0.1:8445
END
    echo https://127.0.0.1:8443 >node/url
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1 \
        -keyout node/tls.key -out node/tls.crt 2>node/log
    cp node/tls.crt node/ca.crt
    {
        node token init --label node --so-pin env:PIN --pin env:PIN
        node key generate --type ec:P-256 --label web --pin env:PIN
        node key export web --out node/web.pem
        node client add web --owner alice --allow remote,sign --keys web --so-pin env:PIN
        node client remote web --nodes 127.0.0.1:8445 --ca node/ca.crt --out node/client.remote --so-pin env:PIN
        node client token web --so-pin env:PIN >node/token
    } >>node/log 2>&1 || { cat node/log; exit 1; }
    env -i PATH="$PATH" HOME="$WORK/node" FERROHSM_CONF="$WORK/node/ferrohsm.conf" "$DIST/bin/ferrohsm" serve >>node/log 2>&1 &
    service=$!
    trap 'kill $service; wait' EXIT
    until busybox nc 127.0.0.1 8445 </dev/null >/dev/null 2>&1; do
        kill -0 $service || { cat node/log; exit 1; }
        sleep 1
    done
}

rm -f "${RESULTS%.tsv}-busybox.tsv"
on_linux --export from-linux first-signature exchange
start_node
export INSTALLATION_LINK="Z:$installation"
# shellcheck disable=SC2086 # CHECKS are words
windows_java -cp classes org.ferrohsm.platforms.Main "$(windows_path "$installation")" "$(windows_path "$RESULTS")" \
    --import from-linux --export from-windows --node node ${CHECKS:-}
case " ${CHECKS:-exchange} " in *" exchange "*) on_linux --import from-windows exchange ;; esac
