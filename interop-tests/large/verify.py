#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""verify.py LIBCRYPTO KEY FILE: OpenSSL verifies FILE.sig with an ML-DSA-65 key. Its library reads in parts, unlike its command."""
import sys
from ctypes import CDLL, c_size_t, c_void_p
from pathlib import Path

library, key_file, file = sys.argv[1:]
crypto = CDLL(library)


def call(name: str, *arguments: object) -> c_void_p:
    """For a function that returns a pointer."""
    function = getattr(crypto, name)
    function.restype = c_void_p
    return c_void_p(function(*arguments) or sys.exit(f"{name} failed"))


def require(name: str, *arguments: object) -> None:
    if getattr(crypto, name)(*arguments) != 1:
        sys.exit(f"{name} failed")


key = call("PEM_read_bio_PUBKEY", call("BIO_new_file", key_file.encode(), b"r"), None, None, None)
context = call("EVP_PKEY_CTX_new_from_pkey", None, key, None)
signature = Path(f"{file}.sig").read_bytes()
require("EVP_PKEY_verify_message_init", context, call("EVP_SIGNATURE_fetch", None, b"ML-DSA-65", None), None)
require("EVP_PKEY_CTX_set_signature", context, signature, c_size_t(len(signature)))
with Path(file).open("rb") as data:
    while part := data.read(1 << 20):
        require("EVP_PKEY_verify_message_update", context, part, c_size_t(len(part)))
require("EVP_PKEY_verify_message_final", context)
print(f"OpenSSL has verified the signature of {Path(file).stat().st_size:,} bytes.")
