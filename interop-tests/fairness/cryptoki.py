# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The little of PKCS#11 that run.py and loads.py need."""
import ctypes
import struct
from ctypes import byref, c_ulong

SO, USER = 0, 1
CLASS, TOKEN, PRIVATE, LABEL, VALUE = 0, 1, 2, 3, 0x11
KEY_TYPE, DECRYPT, SIGN, MODULUS_BITS, VALUE_LEN, EC_PARAMS = 0x100, 0x105, 0x108, 0x121, 0x161, 0x180
DATA, PUBLIC_KEY, PRIVATE_KEY = 0, 2, 3
RSA_KEY_PAIR_GEN, SHA256, PBKDF2, EC_KEY_PAIR_GEN, ECDSA = 0, 0x250, 0x3B0, 0x1040, 0x1041
EDWARDS_KEY_PAIR_GEN, EDDSA, AES_KEY_GEN, AES_CBC = 0x1055, 0x1057, 0x1080, 0x1082
P256, ED25519 = bytes.fromhex("06082a8648ce3d030107"), bytes.fromhex("06032b6570")


class Refused(Exception):
    """A call has returned something other than CKR_OK."""


class Typed(ctypes.Structure):
    """CK_ATTRIBUTE and CK_MECHANISM."""
    _fields_ = [("type", c_ulong), ("value", ctypes.c_char_p), ("length", c_ulong)]


def mechanism(kind, parameter=b""):
    return byref(Typed(kind, parameter or None, len(parameter)))


def template(attributes):
    array = (Typed * len(attributes))()
    for entry, (kind, value) in zip(array, attributes.items()):
        data = value if isinstance(value, bytes) else struct.pack("?" if isinstance(value, bool) else "L", value)
        entry.type, entry.value, entry.length = kind, data, len(data)
    return array, len(array)


class Cryptoki:
    def __init__(self, path):
        self.library = ctypes.CDLL(path)

    def call(self, name, *arguments):
        code = getattr(self.library, name)(*(c_ulong(each) if isinstance(each, int) else each for each in arguments))
        if code:
            raise Refused(f"{name} {code:#x}")

    def handle(self, name, *arguments):
        result = c_ulong()
        self.call(name, *arguments, byref(result))
        return result.value

    def session(self):
        return self.handle("C_OpenSession", 0, 6, None, None)

    def login(self, session, pin, role=USER):
        self.call("C_Login", session, role, pin, len(pin))

    def pair(self, session, kind, public, private):
        """Returns the private key."""
        return self.handle("C_GenerateKeyPair", session, mechanism(kind), *template(public), *template(private), byref(c_ulong()))

    def find(self, session, attributes):
        found = (c_ulong * 64)()
        self.call("C_FindObjectsInit", session, *template(attributes))
        count = self.handle("C_FindObjects", session, found, len(found))
        self.call("C_FindObjectsFinal", session)
        return found[:count]

    def sign(self, session, key):
        self.call("C_SignInit", session, mechanism(ECDSA), key)
        self.call("C_Sign", session, bytes(32), 32, ctypes.create_string_buffer(64), byref(c_ulong(64)))
