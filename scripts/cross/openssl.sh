#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# openssl.sh SOURCE TARGET FOLDER: builds a static OpenSSL for one of Zig's targets, as FOLDER/include and FOLDER/lib.
# It has only what a client of TLS 1.3 needs, and loads no configuration and no module.
set -eu
case $2 in
    x86_64-linux-*) system=linux-x86_64 ;;
    aarch64-linux-*) system=linux-aarch64 ;;
    x86_64-macos*) system=darwin64-x86_64 ;;
    aarch64-macos*) system=darwin64-arm64 ;;
    x86_64-windows-*) system=mingw64 ;;
    *) echo "openssl.sh does not know OpenSSL's name for $2" >&2; exit 2 ;;
esac
# Zig switches this off even for functions that ask for AVX-512, which OpenSSL calls only where the processor has it.
case $2 in
    x86_64-*) processor=baseline+evex512 ;;
    *) processor=baseline ;;
esac
# Zig's linker for macOS takes no list of exports, so OpenSSL's symbols must be hidden from the start.
case $2 in
    *-macos*) visibility=hidden ;;
    *) visibility=default ;;
esac
unused='apps aria argon2 async autoload-config bf blake2 camellia cast cmac cmp cms comp ct des dgram dh docs dsa dso dtls ec2m ech filenames gost
    http idea ikev2kdf kbkdf krb5kdf legacy lms makedepend md4 mdc2 module nextprotoneg ocb ocsp psk pvkkdf quic rc2 rc4 rfc3779 rmd160 scrypt
    seed shared siphash siv slh-dsa sm2 sm3 sm4 snmpkdf sock srp srtp srtpkdf sshkdf sskdf ssl-trace tests thread-pool tls1 tls1_1 tls1_2 ts
    ui-console whirlpool x942kdf x963kdf'

rm -rf "$3" "$3.build"
# Configure writes there even with no-apps.
mkdir -p "$3.build/apps/include" "$3.build/include/CommonCrypto"
# Zig can link macOS's source of random bytes, but lacks its headers.
echo 'enum { kCCSuccess = 0 };' >"$3.build/include/CommonCrypto/CommonCryptoError.h"
echo 'int32_t CCRandomGenerateBytes(void *bytes, size_t count);' >"$3.build/include/CommonCrypto/CommonRandom.h"
source=$(realpath --relative-to="$3.build" "$1")
(
    cd "$3.build"
    # The library records when it was built.
    export SOURCE_DATE_EPOCH=1 CC="zig cc -target $2 -mcpu=$processor" AR='zig ar' RANLIB='zig ranlib'
    # shellcheck disable=SC2046,SC2086 # options are words
    perl "$source/Configure" "$system" $(printf 'no-%s ' $unused) --openssldir=/nonexistent \
        -O2 -g0 -fPIC "-fvisibility=$visibility" -ffunction-sections -fdata-sections -fstack-protector-strong >log 2>&1 &&
        make -j"${JOBS:-$(nproc)}" build_libs >>log 2>&1
) || { tail -n 30 "$3.build/log" | cut -c -200 >&2; exit 1; }
mkdir -p "$3/lib" "$3/include/openssl"
cp "$1"/include/openssl/*.h "$3.build"/include/openssl/*.h "$3/include/openssl/"
cp "$3.build/libssl.a" "$3.build/libcrypto.a" "$3/lib/"
rm -r "$3.build"
