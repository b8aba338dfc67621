#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# released.sh JAVA CLASS-PATH: runs the program Released beside a daemon and a service. The first run makes the token, the key and the
# credential that later ones use. Needs PIN and SO_PIN.
set -euo pipefail
cd
if [ ! -e credential ]; then
    ferrohsm token init --label released --so-pin env:SO_PIN --pin env:PIN
    ferrohsm key generate --type ec:P-256 --label invoices --pin env:PIN
    ferrohsm client add shop --owner me --allow sign,verify --keys invoices --so-pin env:SO_PIN
    ferrohsm client token shop --so-pin env:SO_PIN >credential
    echo "serve.folder = $HOME/tls" >node.conf
fi
export FERROHSM_CONF=$HOME/node.conf FERROHSM_SOCKET=$HOME/run/daemon.sock
trap 'kill $(jobs -p); wait' EXIT
ferrohsm daemon --socket "$FERROHSM_SOCKET" &
until [ -S "$FERROHSM_SOCKET" ]; do kill -0 $!; sleep 0.2; done
: >serve.log
ferrohsm serve --listen https://127.0.0.1:8443 >serve.log 2>&1 &
until grep -q listening serve.log; do kill -0 $! || { cat serve.log; exit 1; }; sleep 0.2; done
FERROHSM_URL=https://127.0.0.1:8443 FERROHSM_CA_FILE=tls/tls.crt FERROHSM_CREDENTIAL_FILE=credential "$1" -cp "$2" Released
