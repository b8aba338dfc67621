# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Two busy nodes with a place, an anchor and a policy fail over to a standby that lacks commits (docs/runbooks/history.md)."""
import contextlib
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from database import Database
from machine import NEEDS_APPROVAL, Machine, until
from nodes import ABSENT, Client, Node

PIN = "--pin env:PIN"
# Short leases and frequent checkpoints give the place and the anchor something that the standby lacks.
SETTINGS = "backup.to = {home}/place", "audit.anchors = file:{home}/anchor", "audit.lease.uses = 5", "audit.checkpoint.seconds = 3"


class Signers(contextlib.ExitStack):
    """One session on each node, which tries a key again and again."""

    def __init__(self, nodes, label):
        super().__init__()
        self.label, self.over = label, threading.Event()
        # For each session, when each call began and whether it signed.
        self.calls = {Client(node): [] for node in nodes}
        self.callback(list, self.enter_context(ThreadPoolExecutor(len(nodes))).map(self.work, self.calls))
        self.callback(self.over.set)

    def work(self, client):
        while not self.over.wait(0.2):
            self.calls[client].append((time.monotonic(), client(f"use {self.label}") == "OK"))

    def since(self, start, signed):
        return [[began for began, result in calls if began > start and result == signed] for calls in self.calls.values()]

    def await_more(self, signed=True):
        start = time.monotonic()
        until(lambda: all(len(calls) >= 10 for calls in self.since(start, signed)),
              what=f"{self.label} to {'sign' if signed else 'be refused'}")

    def away(self, start):
        """The seconds from `start` until every session had signed after its last failure."""
        failed = max(sum(self.since(start, False), [start]))
        return max(calls[1] for calls in self.since(failed, True)) - start


@contextlib.contextmanager
def forgotten(database, machine, load):
    """The standby gets nothing of what happens meanwhile, and then becomes the primary."""
    def records():
        return int(database.sql("SELECT max(seq) + 1 FROM ferrohsm.audit"))

    def anchored():
        return max(int(line) for line in machine.read("anchor").splitlines() if line.isdigit())

    load.await_more()
    database.detach_standby()
    yield
    load.await_more()
    written = records()
    until(lambda: anchored() >= written, what="a checkpoint of the records that will be lost")
    database.promote_standby()


def lose_uses(database, machine, load):
    with forgotten(database, machine, load):
        pass
    promoted = time.monotonic()
    load.await_more()
    assert "went on without" in machine.check_health()
    load.await_more()
    return f"after lost uses, keys were back in {load.away(promoted):.1f} s"


def lose_changes(database, machine, load, nodes):
    clients = [Client(node) for node in nodes]
    clients[0].expect("create stolen")
    with Signers(nodes, "stolen") as thief:
        thief.await_more()
        with forgotten(database, machine, load):
            clients[1].expect("create-aes new")
            machine.sh(f"echo order | ferrohsm key encrypt new --out order.encrypted {PIN}; ferrohsm key suspend stolen {PIN}")
            suspended = time.monotonic()
        promoted = time.monotonic()
        load.await_more()
        back = time.monotonic()
        for client in clients:
            client.expect("encrypt new", *ABSENT)
            client.expect("create-aes new", "CKR_DEVICE_ERROR")
        # The id before a slash is the log's.
        [request] = set(re.findall(r"[0-9a-f]{8}-[0-9a-f-]{27}(?!/)", machine.sh("ferrohsm store resume --yes", NEEDS_APPROVAL)))
        machine.sh(f"ferrohsm approval approve {request} --key officer.key --passphrase env:PASSPHRASE --yes; ferrohsm store resume --yes")
        for number, node in enumerate(nodes):
            until(lambda number=number: clients[number](f"create later{number}") == "OK")
            with node.shell():
                assert machine.sh(f"ferrohsm key decrypt new --in order.encrypted {PIN}") == "order"
        machine.run(f"ferrohsm key list stolen {PIN}", says="suspended")
        thief.await_more(signed=False)
    assert not any(thief.since(suspended, True)), "the suspended key has signed"
    assert not any(load.since(back, False)), "another key has stopped again"
    return f"after a lost key and suspension, other keys were back in {load.away(promoted):.1f} s, and one request brought both back"


def loss():
    with Database(synchronous=False) as database, Machine() as machine:
        database.create()
        machine.sh(f"ferrohsm store migrate --grant node --store '{database.url('owner')}'; ferrohsm store copy '{database.url()}'")
        machine.write("ferrohsm.conf", machine.read("ferrohsm.conf") + "\n".join(SETTINGS).format(home=machine.home))
        nodes = [Node(machine, name, database.url()) for name in ("first", "second")]
        with nodes[0].shell():
            machine.govern(approvals=[{"group": "release", "count": 1}])
            Client(nodes[0]).expect("create busy")
            with Signers(nodes, "busy") as load:
                uses = lose_uses(database, machine, load)
                database.rebuild_standby()
                changes = lose_changes(database, machine, load, nodes)
            machine.sh("ferrohsm audit anchor; ferrohsm audit verify --require-anchor")
            machine.check_health()
    return f"{uses}; {changes}"
