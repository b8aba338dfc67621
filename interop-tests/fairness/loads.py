# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Ways to overuse the daemon. Each takes the library and a session of its own, and is repeated by several threads."""
import contextlib
import ctypes
import os
import pathlib
import random
import re
import socket
import struct

import cryptoki as ck

LARGE = bytes(16 << 20)
SESSION_OBJECT = {ck.TOKEN: False, ck.PRIVATE: False}
DEFINITIONS = pathlib.Path(__file__).resolve().parents[2] / "pkcs11-native/functions.def"
MESSAGES = {name: (int(number), signature.strip("-"))
            for name, number, signature in re.findall(r"(?m)^(C_\w+) +(\d+) +(\S+)", DEFINITIONS.read_text())}


def signatures(p11, session):
    key = p11.pair(session, ck.EC_KEY_PAIR_GEN, {ck.EC_PARAMS: ck.P256}, SESSION_OBJECT | {ck.SIGN: True})
    while True:
        p11.sign(session, key)


def rsa_keys(p11, session):
    p11.pair(session, ck.RSA_KEY_PAIR_GEN, {ck.MODULUS_BITS: 8192}, SESSION_OBJECT)


def pbkdf2(p11, session):
    text = ctypes.create_string_buffer(16)
    parameter = struct.pack("9L", 1, ctypes.addressof(text), 16, 100_000_000, 4, 0, 0, ctypes.addressof(text), 16)
    p11.handle("C_GenerateKey", session, ck.mechanism(ck.PBKDF2, parameter),
               *ck.template(SESSION_OBJECT | {ck.KEY_TYPE: 0x10, ck.VALUE_LEN: 32}))


def large_messages(p11, session):
    p11.call("C_DigestInit", session, ck.mechanism(ck.SHA256))
    while True:
        p11.call("C_DigestUpdate", session, LARGE, len(LARGE))


def memory(p11, session):
    key = p11.pair(session, ck.EDWARDS_KEY_PAIR_GEN, {ck.EC_PARAMS: ck.ED25519}, SESSION_OBJECT | {ck.SIGN: True})
    p11.call("C_SignInit", session, ck.mechanism(ck.EDDSA), key)
    p11.call("C_SignUpdate", session, LARGE, 500_000)
    while True:
        p11.handle("C_CreateObject", session, *ck.template(SESSION_OBJECT | {ck.CLASS: ck.DATA, ck.VALUE: bytes(500_000)}))
        p11.session()


def stored_objects(p11, session):
    value = bytes(random.choice((10, 1_000_000)))
    p11.handle("C_CreateObject", session, *ck.template({ck.CLASS: ck.DATA, ck.TOKEN: True, ck.PRIVATE: False, ck.VALUE: value}))


def searches(p11, session):
    p11.find(session, {ck.VALUE: os.urandom(1000)})


def records(p11, session):
    key = p11.handle("C_GenerateKey", session, ck.mechanism(ck.AES_KEY_GEN),
                     *ck.template(SESSION_OBJECT | {ck.VALUE_LEN: 16, ck.DECRYPT: False}))
    p11.call("C_DecryptInit", session, ck.mechanism(ck.AES_CBC, bytes(16)), key)


def block(data):
    return b"\1" + struct.pack(">I", len(data)) + data


class Connection(socket.socket):
    """An application of its own, which writes its messages itself (docs/spec/wire.md)."""

    def __init__(self):
        super().__init__(socket.AF_UNIX)
        self.connect(os.environ["FERROHSM_SOCKET"])
        self.sendall(b"\2")

    def read(self, length):
        data = self.recv(length, socket.MSG_WAITALL)
        if len(data) < length:
            raise ConnectionError()
        return data

    def call(self, name, parts):
        number, signature = MESSAGES[name]
        message = struct.pack(">II", number, len(signature)) + signature.encode() + parts
        self.sendall(struct.pack(">III", 0, 0, len(message)) + message)
        answer = self.read(struct.unpack(">III", self.read(12))[2])
        if answer[:4] == bytes(4):
            raise ck.Refused(f"{name} {int.from_bytes(answer[-8:], 'big'):#x}")
        return answer

    def session(self):
        self.read(1)
        self.call("C_Initialize", block(b"PRIVATE-GNOME-KEYRING-PKCS11-PROTOCOL-V-1") + b"\0" + block(b"\0"))
        return self.call("C_OpenSession", struct.pack(">QQ", 0, 6))[-8:]


def wrong_pins(_p11, _session):
    role, pin = random.choice(((ck.SO, b"wrong"), (ck.USER, b"wrong"), (ck.USER, b"ann:wrong"), (ck.USER, b"ben:wrong")))
    with Connection() as connection:
        connection.call("C_Login", connection.session() + struct.pack(">Q", role) + block(pin))


def connections(_p11, _session):
    with contextlib.ExitStack() as stack:
        for connection in [stack.enter_context(Connection()) for _ in range(150)]:
            connection.session()


def every_message(_p11, _session):
    """Every call of the protocol, with a valid session and arbitrary other arguments."""
    with Connection() as connection:
        session = connection.session()
        parts = {"u": session, "y": b"\1", "ay": block(os.urandom(4096)), "fy": struct.pack(">I", 1 << 20)}
        for name in random.sample(sorted(MESSAGES.keys() - {"C_Finalize", "C_CloseSession", "C_WaitForSlotEvent"}), 50):
            with contextlib.suppress(ck.Refused):
                connection.call(name, b"".join(parts.get(part, bytes(4)) for part in re.findall("[af]?.", MESSAGES[name][1])))


ALL = (signatures, records, stored_objects, searches, memory, large_messages, wrong_pins, connections, every_message, pbkdf2, rsa_keys)
