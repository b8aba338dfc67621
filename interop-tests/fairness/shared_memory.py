# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What a program can do with the memory that it shares with the daemon in FERROHSM_SOCKET. SharedMemoryIT runs each check by its name.

Run by root, the program belongs to another account than the daemon.
"""

import contextlib
import hashlib
import multiprocessing
import os
import random
import socket
import struct
import sys

import cryptoki as ck
from loads import Connection, Mailbox, block, request

OTHER_ACCOUNT = 61003
ASLEEP = 1
FORK = multiprocessing.get_context("fork")


def become_other():
    if os.geteuid() == 0:
        os.setuid(OTHER_ACCOUNT)


def post_once(mailbox, message):
    """Returns when the daemon has taken the message. One that is asleep first takes it exactly once."""
    while mailbox.memory[0] != ASLEEP:
        os.sched_yield()
    mailbox.memory[4] = Mailbox.EMPTY
    mailbox.post(message)
    while mailbox.memory[0] == Mailbox.POSTED:
        os.sched_yield()


def answer(mailbox):
    while mailbox.memory[4] != Mailbox.POSTED:
        os.sched_yield()
    return mailbox.memory[Mailbox.HEADER : Mailbox.HEADER + struct.unpack_from("Q", mailbox.memory, 8)[0]]


def digest(mailbox, session, data, during=lambda: None):
    post_once(mailbox, request("C_DigestInit", session + struct.pack(">I", ck.SHA256)))
    answer(mailbox)
    post_once(mailbox, request("C_DigestUpdate", session + block(data)))
    during()
    answer(mailbox)
    post_once(mailbox, request("C_DigestFinal", session + struct.pack(">I", 32)))
    assert answer(mailbox).endswith(hashlib.sha256(data).digest())


def end(connection):
    """Returns when the daemon has closed its side."""
    connection.shutdown(socket.SHUT_WR)
    with contextlib.suppress(ConnectionError):
        while connection.recv(4096):
            pass


def rewrite_during_calls():
    become_other()
    random.seed(1)
    with Connection() as connection:
        session, mailbox = connection.session(), Mailbox(connection)

        def overwrite():
            mailbox.memory[1000:] = bytes(Mailbox.SIZE - 1000)

        for _ in range(20):
            digest(mailbox, session, os.urandom(60_000), overwrite)
        for size in 0, 2 * Mailbox.SIZE:
            with contextlib.suppress(PermissionError):
                mailbox.file.truncate(size)
        assert os.fstat(mailbox.file.fileno()).st_size == Mailbox.SIZE
        message = request("C_GenerateRandom", session + struct.pack(">I", 1000))
        for _ in range(300):
            mailbox.post(message)
            for _ in range(20):
                mailbox.rewrite()
                os.sched_yield()
            mailbox.drain()
        mailbox.post(message)
        mailbox.memory[8 : Mailbox.HEADER] = b"\xff" * 8
        end(connection)


def rewriting():
    """A bystander gets right answers before, during and after."""
    rewriter = FORK.Process(target=rewrite_during_calls)
    rewriter.start()
    with Connection() as connection:
        session, mailbox = connection.session(), Mailbox(connection)
        while rewriter.is_alive():
            digest(mailbox, session, os.urandom(1000))
            rewriter.join(0.01)
        digest(mailbox, session, os.urandom(1000))
    assert rewriter.exitcode == 0


def freeing():
    """A program that keeps the descriptor keeps none of the daemon's pages."""
    become_other()
    with Connection() as connection:
        session, mailbox = connection.session(), Mailbox(connection)
        digest(mailbox, session, bytes(60_000))
        assert os.fstat(mailbox.file.fileno()).st_blocks > 0
        end(connection)
        assert os.fstat(mailbox.file.fileno()).st_blocks == 0


def charging():
    """With a limit of 2 MiB, shared memory ends at half of it. The socket still serves, and closing gives the memory back."""
    become_other()
    for _ in range(2):
        connections = []
        with contextlib.suppress(ck.Refused):
            while len(connections) < 40:
                connections.append(Connection())
                connections[-1].session()
                Mailbox(connections[-1])
        assert 4 < len(connections) <= 17, len(connections)
        connections[-1].call("C_GetInfo", b"")
        for connection in connections:
            end(connection)


if __name__ == "__main__":
    {"rewriting": rewriting, "freeing": freeing, "charging": charging}[sys.argv[1]]()
