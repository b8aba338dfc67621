# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What stands in an audit log, as docs/spec/audit.md lays it down: bytes, hashes, MACs and signatures. For verify.py, which
stands beside it.
"""
import base64
import hashlib
import hmac
import os
import re
import subprocess
import sys
import tempfile
import uuid

try:
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives.asymmetric import mldsa
except ImportError:
    mldsa = None

EPOCH = 4096
NAME = re.compile(r"[A-Z][A-Z0-9_]{0,63}")
DETAIL = re.compile(r"[a-z][a-z0-9-]{0,31}")


# --- CBOR, the deterministic subset ---------------------------------------------------------------------------------


class NotCanonical(Exception):
    """Bytes that are not those of a record; the kind is the name of the damage."""

    def __init__(self, why, kind="NOT_CANONICAL"):
        super().__init__(why)
        self.kind = kind


# --- CBOR, the deterministic subset ---------------------------------------------------------------------------------


class Reader:
    def __init__(self, data):
        if len(data) > 32768:
            raise NotCanonical("too long")
        self.data = data
        self.at = 0

    def take(self, count):
        if count > len(self.data) - self.at:
            raise NotCanonical("ends early")
        self.at += count
        return self.data[self.at - count:self.at]

    def value(self, depth):
        initial = self.take(1)[0]
        major, info = initial >> 5, initial & 31
        if info < 24:
            argument = info
        elif info <= 27:
            length = 1 << (info - 24)
            argument = int.from_bytes(self.take(length), "big")
            if argument >= 1 << 63:
                raise NotCanonical("too large")
            if argument < (24 if length == 1 else 1 << (4 * length)):
                raise NotCanonical("not the shortest form", "INTEGER_NOT_SHORTEST")
        else:
            raise NotCanonical("indefinite")
        if major == 0:
            return argument
        if major == 2:
            return self.take(argument)
        if major == 3:
            try:
                return self.take(argument).decode("utf-8")
            except UnicodeDecodeError:
                raise NotCanonical("no UTF-8")
        if major == 5:
            return self.map(argument, depth)
        raise NotCanonical("major type")

    def map(self, size, depth):
        if depth == 4:
            raise NotCanonical("too deep")
        entries = {}
        previous = None
        for _ in range(size):
            start = self.at
            key = self.value(depth + 1)
            if not isinstance(key, (int, str)):
                raise NotCanonical("key")
            encoded = self.data[start:self.at]
            if previous == encoded:
                raise NotCanonical("double", "DUPLICATE_KEY")
            if previous is not None and previous > encoded:
                raise NotCanonical("order")
            previous = encoded
            entries[key] = self.value(depth + 1)
        return entries


def decode(data):
    reader = Reader(data)
    value = reader.value(0)
    if reader.at != len(data) or not isinstance(value, dict):
        raise NotCanonical("no map, or bytes after it")
    return value


# key: (type, length of bytes, optional)
FIELDS = {
    1: (int, None, False), 2: (bytes, 16, False), 3: (int, None, False), 4: (str, None, False),
    5: (bytes, 16, False), 6: (int, None, False), 7: (int, None, False), 8: (str, None, True),
    9: (int, None, True), 10: (str, None, False), 11: (int, None, True), 12: (bytes, 16, True),
    13: (bytes, 16, True), 14: (int, None, True), 15: (bytes, 32, True), 16: (bytes, 32, True),
    17: (str, None, False), 18: (bytes, 32, True), 19: (dict, None, True), 20: (bytes, 32, False),
}
# Version 2 has a caller in place of the actor.
FIELDS_2 = {key: rule for key, rule in FIELDS.items() if key != 8} | {21: (dict, None, False)}
CALLER_FIELDS = {1: (str, None, False), 2: (int, None, False), 3: (str, None, True), 4: (str, None, False)}
HEAD_FIELDS = {
    1: (int, None, False), 2: (bytes, 16, False), 3: (int, None, False),
    4: (bytes, 32, False), 5: (bytes, 32, False),
}


def check(value, table):
    for key in value:
        if key not in table:
            raise NotCanonical("unknown field")
    for key, (kind, length, optional) in table.items():
        if key not in value:
            if not optional:
                raise NotCanonical("missing field")
        elif not isinstance(value[key], kind) or (length is not None and len(value[key]) != length):
            raise NotCanonical("type or length")


def fields(data, *versions):
    """A map whose field 1 says which of the tables applies."""
    value = decode(data)
    if value.get(1) not in range(1, len(versions) + 1):
        raise NotCanonical("version")
    check(value, versions[value[1] - 1])
    return value


def record(data):
    value = fields(data, FIELDS, FIELDS_2)
    if 21 in value:
        check(value[21], CALLER_FIELDS)
        if value[21].get(3) == "" or len(value[21][4].encode("utf-16-le")) > 512:
            raise NotCanonical("caller")
    if not NAME.fullmatch(value[10]) or not (value[17] == "ok" or NAME.fullmatch(value[17])):
        raise NotCanonical("name")
    detail = value.get(19)
    if detail is not None:
        if not detail:
            raise NotCanonical("empty detail")
        for name, entry in detail.items():
            if not isinstance(name, str) or not DETAIL.fullmatch(name) or not isinstance(entry, (int, str)):
                raise NotCanonical("detail")
    return value


# --- hashes, MACs, the tree -----------------------------------------------------------------------------------------


def leaf_hash(data):
    return hashlib.sha256(b"\0" + data).digest()


def mac(key, message):
    return hmac.new(key, message, hashlib.sha256).digest()


class Keys:
    """The key of each epoch, from the one in the key file on."""

    def __init__(self, path):
        text = open(path, "rb").read().decode("ascii")
        match = re.fullmatch(
            r"ferrohsm-audit-verification-key 1\nlog ([0-9a-f-]{36})\nepoch ([0-9]{1,15})\nkey ([0-9a-f]{64})\n", text)
        if not match:
            sys.exit("no verification key: " + path)
        self.log = uuid.UUID(match[1]).bytes
        self.first = self.epoch = int(match[2])
        self.key = bytes.fromhex(match[3])

    def covers(self, seq):
        return seq // EPOCH >= self.first

    def of(self, seq):
        while self.epoch < seq // EPOCH:
            self.key = mac(self.key, b"ferrohsm-audit-ratchet-v1")
            self.epoch += 1
        return self.key


class Tree:
    def __init__(self, size=0, frontier=b""):
        widths = [1 << bit for bit in reversed(range(64)) if size >> bit & 1]
        if len(frontier) != 32 * len(widths):
            raise ValueError("not a frontier of this size")
        self.stack = [(width, frontier[32 * i:32 * i + 32]) for i, width in enumerate(widths)]

    def add(self, leaf):
        width = 1
        while self.stack and self.stack[-1][0] == width:
            leaf = hashlib.sha256(b"\1" + self.stack.pop()[1] + leaf).digest()
            width *= 2
        self.stack.append((width, leaf))

    def root(self):
        if not self.stack:
            return hashlib.sha256(b"").digest()
        root = self.stack[-1][1]
        for _, left in reversed(self.stack[:-1]):
            root = hashlib.sha256(b"\1" + left + root).digest()
        return root


# --- signatures -----------------------------------------------------------------------------------------------------


def openssl_verifies(public, message, signature):
    with tempfile.TemporaryDirectory() as folder:
        names = [os.path.join(folder, name) for name in ("key", "message", "signature")]
        der = bytes.fromhex("302a300506032b6570032100") + public
        for name, content in zip(names, (der, message, signature)):
            with open(name, "wb") as out:
                out.write(content)
        return subprocess.run(
            ["openssl", "pkeyutl", "-verify", "-pubin", "-keyform", "DER", "-inkey", names[0], "-rawin",
             "-in", names[1], "-sigfile", names[2]],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode == 0


def cosigned_message(name, seconds, origin, size, root):
    """What is signed by ML-DSA (C2SP tlog-cosignature)."""
    return (b"subtree/v1\n\0" + bytes([len(name)]) + name.encode() + seconds + bytes([len(origin)]) + origin.encode()
            + bytes(8) + size.to_bytes(8, "big") + root)


class CheckpointKey:
    """The public key of a vkey."""
    ED25519, ML_DSA_44 = 1, 6

    def __init__(self, vkey):
        name, identifier, typed = vkey.split("+", 2)
        self.vkey, self.name, typed = vkey, name, base64.b64decode(typed, validate=True)
        self.kind, self.public = typed[0], typed[1:]
        self.id = hashlib.sha256(name.encode() + b"\n" + typed).digest()[:4]
        if len(typed) != {self.ED25519: 33, self.ML_DSA_44: 1313}.get(self.kind) or self.id.hex() != identifier:
            raise ValueError("no vkey of a known kind")

    def is_checkable(self):
        return self.kind == self.ED25519 or mldsa is not None

    def is_named_by(self, detail):
        if self.kind == self.ED25519:
            return detail.get("ed25519") == self.vkey
        return detail.get("ml-dsa-44-hash") == hashlib.sha256(self.vkey.encode()).hexdigest()

    def verifies(self, body, origin, size, root, signature):
        if self.kind == self.ED25519:
            return openssl_verifies(self.public, body.encode(), signature)
        try:
            message = cosigned_message(self.name, signature[:8], origin, size, root)
            mldsa.MLDSA44PublicKey.from_public_bytes(self.public).verify(signature[8:], message)
            return True
        except (InvalidSignature, ValueError):
            return False


# --- notes ----------------------------------------------------------------------------------------------------------


NOTE = re.compile("(ferrohsm/audit/[0-9a-f-]{36}\n[0-9]{1,18}\n[A-Za-z0-9+/]{43}=\n\n)((?:\u2014 \\S+ [A-Za-z0-9+/=]+\n)+)")


def notes(path):
    """The checkpoints in a file, without torn signatures and any other text."""
    for match in NOTE.finditer(open(path, encoding="utf-8", errors="replace").read()):
        whole = [line for line in match[2].splitlines(True) if re.search(" (?:\\S{4}){23,}$", line)]
        if whole:
            yield match[1] + "".join(whole)
