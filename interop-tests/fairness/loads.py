# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Ways to overuse the daemon. Each takes the library and a session of its own, and is repeated by several threads."""
import contextlib
import ctypes
import mmap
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


def request(name, parts):
    number, signature = MESSAGES[name]
    return struct.pack(">II", number, len(signature)) + signature.encode() + parts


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

    def send_frame(self, message, options=b""):
        self.sendall(struct.pack(">III", 0, len(options), len(message)) + options + message)

    def call(self, name, parts, options=b""):
        self.send_frame(request(name, parts), options)
        answer = self.read(struct.unpack(">III", self.read(12))[2])
        if answer[:4] == bytes(4):
            raise ck.Refused(f"{name} {int.from_bytes(answer[-8:], 'big'):#x}")
        return answer

    def session(self):
        self.read(1)
        self.call("C_Initialize", block(b"PRIVATE-GNOME-KEYRING-PKCS11-PROTOCOL-V-1") + b"\0" + block(b"\0"))
        return self.call("C_OpenSession", struct.pack(">QQ", 0, 6))[-8:]


class Mailbox:
    """A connection's shared memory (docs/spec/wire.md), with the descriptor that the library would close."""
    SIZE, HEADER = 64 << 10, 16
    EMPTY, POSTED = 0, 2

    def __init__(self, connection):
        connection.send_frame(request("C_GetInfo", b""), b"ferrohsm:memory")
        header, passed, _, _ = socket.recv_fds(connection, 12, 1)
        if len(header) < 12:
            raise ConnectionError()
        connection.read(struct.unpack(">III", header)[2])
        if not passed:
            raise ck.Refused("no shared memory")
        self.connection, self.file = connection, open(passed[0], "r+b", buffering=0)
        self.memory = mmap.mmap(passed[0], self.SIZE)
        connection.call("C_GetInfo", b"", b"ferrohsm:switch")

    def post(self, message):
        """Python has no atomic exchange, so this always wakes the daemon, which may then take a message twice."""
        self.memory[8:self.HEADER + len(message)] = struct.pack("Q", len(message)) + message
        self.memory[0] = self.POSTED
        with contextlib.suppress(BlockingIOError):
            self.connection.send(b"\1", socket.MSG_DONTWAIT)

    def rewrite(self):
        """Changes a state, the length or a part of the message, or takes a page away."""
        self.memory[random.choice((0, 4))] = random.randrange(4)
        self.memory[8:self.HEADER] = struct.pack("Q", random.choice((0, 7, self.SIZE - self.HEADER, random.randrange(1000))))
        self.memory[self.HEADER + random.randrange(40)] = random.randrange(256)
        if random.randrange(20) == 0:
            self.memory.madvise(mmap.MADV_REMOVE)

    def drain(self):
        with contextlib.suppress(BlockingIOError):
            while self.connection.recv(4096, socket.MSG_DONTWAIT):
                pass
            raise ConnectionError()


def rewritten_memory(_p11, _session):
    """Keeps the daemon polling, and changes each request while it is being taken."""
    with Connection() as connection:
        message = request("C_GenerateRandom", connection.session() + struct.pack(">I", 60_000))
        mailbox = Mailbox(connection)
        for _ in range(1000):
            mailbox.post(message)
            mailbox.rewrite()
            mailbox.drain()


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


ALL = (signatures, records, stored_objects, searches, memory, large_messages, wrong_pins, connections, every_message, rewritten_memory, pbkdf2, rsa_keys)
