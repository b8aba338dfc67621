#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh DEBS WORK [SUITE...]: runs other projects' tests for SoftHSM2, unchanged, with the packages in DEBS installed in its place.
# It needs root. The suites are downloaded to WORK, and run in namespaces that have no network and leave the machine as it was.
# shellcheck disable=SC2317 # the functions of a suite are called by its name
set -euo pipefail
debs=$(realpath "$1")
mkdir -p "$2"
work=$(realpath "$2")
self=$(realpath "$0")
shift 2
[ $# -gt 0 ] || set -- fabric smallstep ocicrypt boulder gnutls pykcs11 pythonpkcs11

# go_module MODULE@VERSION: copies it to the working folder
go_module() {
    go mod download "$1"
    cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' "$1")/." .
}

build_fabric() {
    go_module github.com/hyperledger/fabric-lib-go@v1.1.5
    go test -c -vet=off -tags pkcs11 -o suite ./bccsp/pkcs11
}

run_fabric() {
    softhsm2-util --init-token --slot 0 --label ForFabric --so-pin 1234 --pin 98765432
    cd bccsp/pkcs11
    ../../suite -test.v
}

build_smallstep() {
    go_module go.step.sm/crypto@v0.96.1
    go test -c -vet=off -tags softhsm2 -o suite ./kms/pkcs11
}

run_smallstep() {
    softhsm2-util --init-token --free --token pkcs11-test --label pkcs11-test --so-pin password --pin password
    cd kms/pkcs11
    ../../suite -test.v
    softhsm2-util --delete-token --token pkcs11-test
}

build_ocicrypt() {
    go_module github.com/containers/ocicrypt@v1.3.2
    chmod +x scripts/*
    go test -c -vet=off -o crypto/pkcs11/suite ./crypto/pkcs11
    go test -c -vet=off -o keywrap/pkcs11/suite ./keywrap/pkcs11
}

run_ocicrypt() {
    (cd crypto/pkcs11 && ./suite -test.v)
    (cd keywrap/pkcs11 && ./suite -test.v)
}

build_boulder() {
    go_module github.com/letsencrypt/boulder@v0.20260720.0
    go build -mod=mod -o bin/ ./cmd/ceremony
    go build -mod=mod -o bin/ test/certs/webpki.go
}

run_boulder() {
    mkdir test/certs/webpki
    bin/webpki
}

# The script must fit the installed tools, so the distribution pins its version.
build_gnutls() {
    local apt=(-qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD")
    mkdir -p lists/partial
    # shellcheck disable=SC2016 # apt expands these
    apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) main' 'Identifier: Packages' \
        "Origin: $(sed -n 's/^NAME="\([A-Za-z]*\).*/\1/p' /etc/os-release)" | sort -u >sources.list
    apt-get "${apt[@]}" update
    apt-get "${apt[@]}" source --tar-only --download-only gnutls28
    tar -xf gnutls28_*.orig.tar.xz --strip-components=1 --wildcards '*/tests/testpkcs11*' '*/tests/scripts'
}

run_gnutls() {
    cd tests
    SKIP_DATEFUDGE_CHECK=1 P11TOOL=/usr/bin/p11tool CERTTOOL=/usr/bin/certtool SERV=/usr/bin/gnutls-serv CLI=/usr/bin/gnutls-cli \
        bash testpkcs11.sh softhsm
}

# python_package NAME==VERSION [PACKAGE...]: installs them, and unpacks the first one's source, which has its tests
python_package() {
    /usr/bin/python3 -m venv venv
    venv/bin/pip install -q "$@"
    venv/bin/pip download -q --no-deps --no-binary "${1%%=*}" "$1"
    mkdir source
    tar -xf ./*.tar.gz -C source --strip-components=1
}

build_pykcs11() {
    python_package PyKCS11==1.5.20 pytest==8.4.2 asn1crypto==1.5.1
    mv source/test .
}

run_pykcs11() {
    softhsm2-util --init-token --free --label "A token" --so-pin 123456 --pin 1234
    PYKCS11LIB=/usr/lib/softhsm/libsofthsm2.so venv/bin/pytest test
}

build_pythonpkcs11() {
    python_package python-pkcs11==0.10.1 pytest==8.4.2 cryptography==45.0.7 parameterized==0.9.0
    mv source/tests .
}

# One test needs a curve that is given by its parameters, which the drop-in does not take.
run_pythonpkcs11() {
    softhsm2-util --init-token --free --label TEST --so-pin 5678 --pin 1234
    PKCS11_MODULE=/usr/lib/softhsm/libsofthsm2.so PKCS11_TOKEN_LABEL=TEST PKCS11_TOKEN_PIN=1234 PKCS11_TOKEN_SO_PIN=5678 \
        venv/bin/pytest tests --deselect tests/test_ecc.py::ECCTests::test_import_key_params
}

replace_softhsm2() {
    ip link set lo up
    mount -t tmpfs none /run
    for folder in usr etc var; do
        mkdir "/run/$folder" "/run/$folder.work"
        mount -t overlay -o "lowerdir=/$folder,upperdir=/run/$folder,workdir=/run/$folder.work" none "/$folder"
    done
    apt-get install -qq -y --no-install-recommends "$debs"/*.deb "$debs"/optional/*.deb >"$work/install.log"
    softhsm2-util --help | grep FerroHSM
}

# The first process of its namespaces is this script.
if [ $$ != 1 ]; then
    for suite; do
        rm -rf "${work:?}/$suite"
        mkdir "$work/$suite"
        (cd "$work/$suite" && "build_$suite")
    done
    exec unshare --mount --net --pid --kill-child --mount-proc "$self" "$debs" "$work" "$@"
fi

replace_softhsm2
failed=0
for suite; do
    export HOME=$work/$suite/.home
    mkdir -p "$HOME/.config/softhsm2" "$HOME/tokens"
    echo "directories.tokendir = $HOME/tokens" >"$HOME/.config/softhsm2/softhsm2.conf"
    # In a condition, the shell would go on after a failed command.
    (
        cd "$work/$suite"
        "run_$suite"
    ) &>"$work/$suite.log" &
    if wait $!; then
        echo "$suite passed"
    else
        echo "$suite FAILED: see $work/$suite.log"
        failed=1
    fi
done
for daemon in $(pgrep -x java); do
    timeout 60 tail --pid="$daemon" -f /dev/null || { echo "FAILED: a daemon outlived its suite"; failed=1; }
done
exit $failed
