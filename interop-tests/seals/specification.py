# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the entry root as docs/spec/seal.md describes it, without any of the product's code."""
import hmac
import io

from cryptography.hazmat.primitives.ciphers.aead import AESGCM


def field(data):
    return len(data).to_bytes(4, "big") + data


def hkdf(key, purpose, store):
    return hmac.digest(hmac.digest(b"", key, "sha256"), field(purpose) + store + b"\1", "sha256")


def seals(entry):
    """Type, wrapped key and wrapped root of each seal, by name."""
    assert entry[0] == 2
    stream = io.BytesIO(entry[2:])
    rows = [[stream.read(int.from_bytes(stream.read(4), "big")) for _ in range(4)] for _ in range(entry[1])]
    return {row[0].decode(): row[1:] for row in rows}


def is_key_of(wrapped_root, seal_key):
    return hkdf(seal_key, b"ferrohsm seal key fingerprint", wrapped_root[1:17])[:8] == wrapped_root[21:29]


def opens(entry, name, seal_key):
    wrapped = seals(entry)[name][2]
    store, header, envelope = wrapped[1:17], wrapped[:29], wrapped[29:]
    root = AESGCM(hkdf(seal_key, b"ferrohsm root wrapping", store)).decrypt(envelope[1:13], envelope[13:], b"\1" + header)
    code = hmac.digest(hkdf(root, b"ferrohsm root state", store), field(b"ferrohsm seals") + field(entry[:-32]), "sha256")
    return is_key_of(wrapped, seal_key) and code == entry[-32:]


def entry_in(backup):
    data = backup.read_bytes().removeprefix(b"ferrohsm-backup 1\n")
    return data[4:4 + int.from_bytes(data[:4], "big")]
