# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""mixed.py OLD_DIST NEW_DIST: nodes of two releases share a PostgreSQL store, a place and an anchor, under version 2 of the policy."""
import contextlib
import json
import os
import re
import sys
import tempfile
from pathlib import Path

import requests

from database import Database
from machine import EVERYTHING, NEEDS_APPROVAL, SO, Home, b64, free_port, listens, until
from nodes import Node

PIN = "--pin env:PIN"
MESSAGE = b64(b"an order")
OFFICERS = [{"group": "officers", "count": 1}]
POLICY = {"ferrohsm-policy": 2, "version": 1, "default": "allow", "administration": {"approvals": OFFICERS, "except": ["rotate"]},
          "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], "approvals": OFFICERS},
                    {"name": "twice", "keys": {"tags": ["twice"]}, "operations": ["sign"], "total": 2}]}
# The labels of the keys that have encrypted a file, which a restored store must decrypt.
saved = []


class Release(Node):
    """A daemon, its HTTP service and the command, all from one dist."""

    def __init__(self, name, dist):
        super().__init__(machine, name, database.url(), PATH=f"{Path(dist).resolve(strict=True)}/bin:{os.environ['PATH']}")
        self.name, self.port = name, free_port()
        with self.shell():
            machine.launch(f"ferrohsm serve --listen http://127.0.0.1:{self.port}", lambda: listens(self.port), f"{name}/service.log")

    def run(self, command, code=0):
        with self.shell():
            return machine.sh("ferrohsm " + command, code)

    def api(self, path, body=None, status=200, token=None, headers=()):
        with requests.Session() as session:
            session.trust_env = False
            answer = session.request("GET" if body is None else "POST", f"http://127.0.0.1:{self.port}/api/v1/{path}", json=body,
                                     timeout=120, headers={"Authorization": f"Bearer {token or app}", **dict(headers)})
        assert answer.status_code == status, f"{self.name}: {path}: {answer.status_code} {answer.text}"
        return answer.json()

    def approve(self, request):
        self.run(f"approval approve {re.search(r'[0-9a-f-]{36}', request)[0]} --key ann.key --passphrase env:PASSPHRASE --yes")

    def state(self, label):
        return json.loads(self.run(f"key list {label} {PIN} --json"))[0]["state"]


def approved(asking, other, command):
    """One node opens the request, and the other takes the vote and spends it."""
    other.approve(asking.run(command, NEEDS_APPROVAL))
    return other.run(command)


def chains():
    return sorted(path.parent.name for path in place.glob("*/*/0000000000.backup"))


def increments():
    return len(list(place.glob("*/*/*.increment")))


@contextlib.contextmanager
def place_away():
    """Without its marker, the place counts as a disk that is not mounted."""
    (place / "ferrohsm-place").rename(machine.home / "marker")
    yield
    (machine.home / "marker").rename(place / "ferrohsm-place")


def share_key(a, b, label):
    before = increments()
    a.api("keys", {"label": label, "type": "aes:256"}, 201)
    assert increments() > before, f"{label} was handed out before the place had it"
    machine.write(label, label)
    b.run(f"key encrypt {label} --in {label} --out {label}.encrypted {PIN}")
    assert a.run(f"key decrypt {label} --in {label}.encrypted {PIN}") == label
    saved.append(label)


def keys(a, b):
    with place_away():
        with a.shell():
            refusal = machine.sh(f"! ferrohsm key generate --type aes:256 --label data-{a.name} {PIN} 2>&1")
        assert str(place) in refusal, refusal
    share_key(a, b, f"data-{a.name}")
    return "a key waits for the place, and the other node uses it"


def approvals(a, b):
    waiting = a.api("keys/release/sign", {"data": b64(a.name.encode())}, 202)
    b.approve(waiting["request"])
    result = waiting["result"].removeprefix("/api/v1/")
    signature = b.api(result)["signature"]
    assert a.api(result)["signature"] == signature
    assert a.api("keys/release/verify", {"data": b64(a.name.encode()), "signature": signature})["valid"]
    machine.write("order", a.name)
    sign = f"key sign release --in order --out {a.name}.sig {PIN}"
    approved(a, b, sign)
    a.run(sign.replace(".sig", ".again"), NEEDS_APPROVAL)
    return "the other node approves a request and spends it, once"


def counts(a, b):
    label = f"twice-{a.name}"
    a.api("keys", {"label": label, "type": "ec:P-256", "tags": ["twice"]}, 201)
    for node, status in (a, 200), (b, 200), (a, 403), (b, 403):
        node.api(f"keys/{label}/sign", {"data": MESSAGE}, status)
    return "both nodes count towards one limit"


def clients(a, b):
    approved(b, a, f"client add {a.name} --owner olga --allow encrypt --keys '*' {SO}")
    credential = json.loads(approved(b, a, f"client token {a.name} {SO} --json"))
    b.api(f"keys/data-{a.name}/encrypt", {"plaintext": MESSAGE}, token=credential["secret"])
    b.api("keys/release/sign", {"data": MESSAGE}, 403, credential["secret"])
    a.run(f"client revoke {a.name} {credential['id']} {SO}")
    b.api("whoami", None, 401, credential["secret"])
    return "the other node knows a client, its rights and its revocation"


def calls(a, b):
    first, second = (node.api(f"keys/data-{a.name}/rotate", {}, headers={"Idempotency-Key": a.name}) for node in (a, b))
    assert first == second and len(b.api(f"keys/data-{a.name}")["versions"]) == 2, (first, second)
    return "the other node answers a repeated call without making it again"


def states(a, b):
    label = f"data-{a.name}"
    b.api(f"keys/{label}/encrypt", {"plaintext": MESSAGE})
    a.run(f"key suspend {label} {PIN}")
    assert b.state(label) == "suspended"
    b.api(f"keys/{label}/encrypt", {"plaintext": MESSAGE}, 422)
    approved(b, a, f"key resume {label} {PIN}")
    b.api(f"keys/{label}/encrypt", {"plaintext": MESSAGE})
    return "the other node follows a suspension and its end"


def takeover(a, b):
    label = f"stopped-{a.name}"
    a.api("keys", {"label": label, "type": "aes:256"}, 201)
    with place_away():
        a.run(f"key suspend {label} {PIN}")
        a.kill()
        before = increments()
    until(lambda: increments() > before, 120, f"{b.name} to send what {a.name} has left")
    with restored(b) as copy:
        assert json.loads(copy(f"key list {label} {PIN} --json"))[0]["state"] == "suspended"
    share_key(b, b, f"alone-{b.name}")
    anchored = anchor.stat().st_size
    b.run("audit anchor")
    assert anchor.stat().st_size > anchored
    a.start()
    assert len(chains()) == 1, chains()
    return "the other node sends what a killed one has left, and continues the chain and the anchor"


@contextlib.contextmanager
def restored(release):
    """Runs the release's command on a trial copy from the place."""
    with tempfile.TemporaryDirectory(dir=machine.home) as folder, release.shell():
        def command(words):
            return machine.sh(f"FERROHSM_MODE=embedded FERROHSM_STORE=sqlite:{folder}/store.db ferrohsm {words}")
        command(f"backup restore {place} --trial")
        yield command


def restore(release):
    release.run("maintain")
    release.run("audit verify --require-anchor")
    with restored(release) as copy:
        for label in saved:
            assert copy(f"key decrypt {label} --in {label}.encrypted {PIN}") == label
        copy("audit verify")
    return f"verifies the log, and restores the place with {len(saved)} keys that decrypt"


def set_up(release):
    """Returns the API token of a client with all rights."""
    machine.write("policy.json", json.dumps(POLICY))
    release.run(f"token init --label demo {SO} {PIN}")
    release.run(f"client add app --owner olga {EVERYTHING} {SO}")
    token = release.run(f"client token app {SO}")
    release.run("approver keygen ann.key --passphrase env:PASSPHRASE")
    release.run(f"approver enroll ann --group officers --public ann.key.pub {SO}")
    approved(release, release, f"policy apply policy.json {SO}")
    release.run(f"key generate --type ec:P-256 --label release --tags release {PIN}")
    return token


if len(sys.argv) != 3:
    sys.exit(__doc__)
# These JVMs are mostly idle or soon ended, so optimising their code would only waste time.
os.environ.setdefault("FERROHSM_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
with Database() as database, Home("backup.to = {home}/place\naudit.anchors = file:{home}/anchor") as machine:
    place, anchor = machine.home / "place", machine.home / "anchor"
    database.create()
    machine.sh(f"'{Path(sys.argv[1]).resolve()}/bin/ferrohsm' store migrate --grant node --store '{database.url('owner')}'")
    old = Release("old", sys.argv[1])
    app = set_up(old)
    new = Release("new", sys.argv[2])
    both_ways = (old, new), (new, old)
    for check in keys, approvals, counts, clients, calls, states, takeover:
        for a, b in both_ways:
            print(f"{check.__name__}, {a.name} to {b.name}:", check(a, b), flush=True)
    for a, b in both_ways:
        approved(b, a, "seal rotate-root --yes")
        share_key(b, a, f"rotated-{a.name}")
        print(f"root key, {a.name} to {b.name}: the other node follows a rotation", flush=True)
    for release in old, new:
        print(f"restore, {release.name}:", restore(release), flush=True)
