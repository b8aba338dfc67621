# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Checks a cluster from outside. `make cluster` runs it; docs/testing.md lists the checks."""
import argparse
import collections
import json
import os
import random
import time
from pathlib import Path

from cryptography.hazmat.primitives import serialization

from chaos import Load, random_faults
from database import Database, Proxy
from loss import loss
from machine import EVERYTHING, SO, Machine, b64, until
from nodes import ABSENT, Client, Node, at_once

nodes, services = [], []


def cluster(size):
    while len(nodes) < size:
        proxy = Proxy(database.ports)
        nodes.append(Node(machine, f"node{len(nodes)}", database.url(ports=proxy.ports), proxy))
    for node in nodes[:size]:
        node.start()
    return nodes[:size]


def stop_nodes():
    for node in nodes:
        node.kill()


def service(number):
    while len(services) <= number:
        with cluster(2)[len(services)].shell():
            services.append(machine.serve("http", stderr=machine.enter_context(open(machine.home / "services.log", "a"))))
    return services[number]


def api(number, path, body=None, **more):
    return machine.http(token).request("GET" if body is None and not more else "POST", service(number).url + path, json=body, timeout=60, **more)


def pending():
    return [each["id"] for each in api(0, "/api/v1/requests").json()["items"] if each["state"].lower() == "pending"]


def approve(number, request):
    public = officer.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
    # The CBOR of a vote (docs/spec/approval.md).
    fields = bytes.fromhex(f"0101 025820{api(number, '/api/v1/requests/' + request).json()['digest']} 0301 045820{public.hex()} 0501")
    vote = b"\xa6" + fields + b"\x06\x58\x40" + officer.sign(b"ferrohsm-approval-vote-v1\0\xa5" + fields)
    api(number, f"/api/v1/requests/{request}/votes", data=f"ferrohsm-approval-vote 1 {request}\n{b64(vote)}\n").raise_for_status()


def refused(command, words):
    message = machine.sh(f"! {command} 2>&1")
    assert words in message and database.password not in message, message


def move_to(url):
    """Copies the store, after a first attempt that is killed at a random time."""
    def tokens():
        return [line for line in machine.sh("ferrohsm doctor").splitlines() if "slot:" in line]
    before = tokens(), machine.sh("ferrohsm audit verify")
    first = machine.start("ferrohsm", "store", "copy", url)
    time.sleep(random.uniform(0.5, 3))
    first.kill()
    first.wait()
    copied = machine.sh(f"ferrohsm store copy '{url}'").splitlines()[0]
    refused("ferrohsm token list", "was retired")
    machine.env["FERROHSM_STORE"] = url
    log = machine.sh("ferrohsm audit verify")
    assert before[0] and before == (tokens(), log), (before, log)
    return copied


def refusals():
    with database.pooler() as port:
        refused(f"ferrohsm store status --store '{database.url(ports=[port])}&sslmode=disable'", "connection pooler")
    refused(f"ferrohsm store status --store '{database.url().replace('127.0.0.1', 'localhost')}'", "could not be verified")
    cluster(2)
    refused("ferrohsm store copy sqlite:early.db", "is in use")
    assert len(json.loads(machine.sh("ferrohsm store status --json"))["nodes"]) == 2
    return "PgBouncer, a certificate for another name, and copying a store in use"


def pins():
    clients = [Client(node, login=False) for node in cluster(2) * 4]
    answers = collections.Counter(sum(at_once(lambda client: [client("login 00000000") for _ in range(3)], clients), []))
    assert answers == {"CKR_PIN_INCORRECT": 10, "CKR_PIN_LOCKED": 14}, answers
    machine.sh("ferrohsm token reset-tries")
    return dict(answers)


def approvals():
    clients = [Client(node) for node in cluster(2) * 2]
    for number in range(options.rounds):
        clients[0].expect("use release CKM_ECDSA", "CKR_FUNCTION_REJECTED")
        [request] = pending()
        approve(0, request)
        answers = at_once(lambda client: client("use release CKM_ECDSA"), clients)
        assert sorted(answers) == ["CKR_FUNCTION_REJECTED"] * 3 + ["OK"], (number, answers)
    return f"one signature for four clients on two nodes, {options.rounds} times"


def revocation():
    a, b = (Client(node) for node in cluster(2))
    for number in range(options.rounds):
        a.expect(f"create doomed{number}")
        b.expect(f"use doomed{number}")
        if number == 0:
            nodes[1].proxy.flowing.clear()
        a.expect(f"destroy doomed{number}")
        if number == 0:
            b.expect("use doomed0", "CKR_DEVICE_ERROR")
            nodes[1].proxy.flowing.set()
            until(lambda: b("use missing") in ABSENT)
        b.expect(f"use doomed{number}", *ABSENT)
    for number in range(options.rounds):
        a.expect(f"create busy{number}")
        b.expect(f"use busy{number}")
        last_use, destroyed = at_once(lambda work: work(), (lambda: use_until_absent(b, f"busy{number}"),
                                                            lambda: a.expect(f"destroy busy{number}") or time.monotonic()))
        assert last_use < destroyed, number
    return f"{options.rounds} idle and {options.rounds} busy keys refused at once by the other node, one while its connection hung"


def use_until_absent(client, label):
    """When the last successful use began."""
    last, began = 0, time.monotonic()
    while (answer := client(f"use {label}")) == "OK":
        last, began = began, time.monotonic()
    assert answer in ABSENT, answer
    return last


def nonces():
    """The limit that docs/operate/cluster.md states."""
    a, b = (Client(node) for node in cluster(2))
    a.expect("create-aes counted")
    for client in a, b:
        client.expect("encrypt counted")
        client.expect("encrypt counted", "CKR_MECHANISM_PARAM_INVALID")
    nodes[1].kill()
    Client(cluster(2)[1]).expect("encrypt counted", "CKR_MECHANISM_PARAM_INVALID")
    return "a supplied IV is accepted once on each node, and not again after a restart"


def http():
    service(1)
    kids = set()
    until(lambda: kids.update(at_once(lambda number: api(number, "/api/v1/issuers/login/tokens", {}).json()["kid"], (0, 1) * 2)) or len(kids) > 3)
    changes = machine.sh("ferrohsm audit show --operation ISSUER_CHANGE --json")
    rotated_to = [changes.count("to the key " + kid) for kid in kids]
    assert max(rotated_to) == 1 and sum(rotated_to) == changes.count("rotate the issuer") >= 3, changes

    for number in range(10):
        waiting = api(0, "/api/v1/keys/release/sign", {"data": b64(bytes([number]))}).json()
        approve(1, waiting["request"])
        answers = at_once(lambda each: api(each, waiting["result"]), (0, 1) * 2) + [api(each, waiting["result"]) for each in (0, 1)]
        # ECDSA is randomised, so a second use would give a different signature.
        assert len({each.json()["signature"] for each in answers if each.status_code == 200}) == 1, [each.text for each in answers]
        assert [each.status_code for each in answers[-2:]] == [200, 200], [each.text for each in answers]

    api(1, "/api/v1/keys", {"label": "data", "type": "aes:256"}).raise_for_status()
    sealed = {"ciphertext": api(1, "/api/v1/keys/data/encrypt", {"plaintext": "c2FmZQ=="}).json()["ciphertext"]}
    nodes[1].kill()
    assert api(1, "/api/v1/keys/data/decrypt", sealed).status_code == 503
    assert api(0, "/api/v1/keys/data/decrypt", sealed).json()["plaintext"] == "c2FmZQ=="
    return f"{sum(rotated_to)} rotations, each once; 10 approvals, each spent once; one retry after a node was killed"


def outage():
    service(0)
    client = Client(cluster(2)[0])
    client.expect("create survivor")
    client.expect("use survivor")
    database.stop(database.primary)
    for _ in range(options.outage):
        client.expect("use survivor", "CKR_DEVICE_ERROR")
        time.sleep(1)
    assert api(0, "/api/v1/keys").status_code == 503
    until(lambda: api(0, "/health/ready").status_code == 503)
    database.start(database.primary)
    back = time.monotonic()
    until(lambda: client("use survivor") == "OK")
    pause = time.monotonic() - back
    until(lambda: api(0, "/api/v1/keys").ok and api(0, "/health/ready").ok)
    return f"refused for {options.outage} s; the same session signed {pause:.1f} s after the server was back"


def clock():
    offset = machine.home / "offset"
    offset.write_text("+0")
    node = Node(machine, "drifting", database.url(), LD_PRELOAD=str(next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))),
                FAKETIME_TIMESTAMP_FILE=str(offset), FAKETIME_CACHE_DURATION="1", FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0")
    wrong, right = Client(node), Client(cluster(1)[0])
    wrong.expect("create timed")
    for shift, words in ("+1h", "3600 s ahead of"), ("-1h", "3600 s behind"):
        right.expect("use release CKM_ECDSA", "CKR_FUNCTION_REJECTED")
        for request in pending():
            approve(0, request)
        offset.write_text(shift)
        until(lambda: wrong("use timed") == "CKR_DEVICE_ERROR", 60)
        wrong.expect("create untimely", "CKR_DEVICE_ERROR")
        wrong.expect("use release CKM_ECDSA", "CKR_DEVICE_ERROR")
        with node.shell():
            refused("ferrohsm doctor", words)
        right.expect("use release CKM_ECDSA")
        offset.write_text("+0")
        until(lambda: wrong("use timed") == "OK", 60)
    node.kill()
    return "a node an hour ahead or behind refused, doctor said why, approvals held on the other node, and the session resumed"


def connected():
    return {each.split()[0] for each in json.loads(machine.sh("ferrohsm store status --json"))["nodes"]}


def replacement():
    """Follows docs/runbooks/lost-node.md for a node that somebody else has, and that is still running."""
    survivor = Client(cluster(1)[0])
    machine.sh(f"cp {database.folder}/password old.password")
    lost = Node(machine, "lost", database.url().replace(f"{database.folder}/password", f"{machine.home}/old.password"))
    client = Client(lost)
    client.expect("create inherited")
    client.expect("use inherited")
    assert "lost" in connected()
    database.change_password()
    database.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'ferrohsm lost %'")
    client.expect("use inherited", "CKR_DEVICE_ERROR")
    assert "lost" not in connected()
    lost.kill()
    nodes[0].proxy.cut()
    survivor.expect("use inherited")

    machine.sh("install -D -m 600 .config/ferrohsm/seal.key elsewhere/.config/ferrohsm/seal.key")
    new = Node(machine, "new", database.url(), HOME=f"{machine.home}/elsewhere")
    with new.shell():
        machine.check_health()
    Client(new).expect("use inherited")
    new.kill()
    return "the lost node is locked out, another took the new password without a restart, and a new one needed only the seal key"


def failover():
    """Follows the first part of docs/runbooks/lost-database.md."""
    def lose_primary():
        database.promote_standby()
        refused("ferrohsm store status", "synchronous standby")
        database.rebuild_standby()
        return "the primary crashed under load"
    return Load(cluster(2)).during(lose_primary)


def alone():
    """The same runbook for an operator who cannot wait for a standby."""
    client = Client(cluster(1)[0])
    client.expect("create urgent")
    database.promote_standby()
    database.sql("ALTER SYSTEM SET synchronous_standby_names = ''; SELECT pg_reload_conf()")
    client.expect("use urgent", "CKR_DEVICE_ERROR")
    single = Node(machine, "single", database.url(ports=[database.primary]) + "&standby=none")
    Client(single).expect("destroy urgent")
    single.kill()
    database.sql("ALTER SYSTEM RESET synchronous_standby_names; SELECT pg_reload_conf()")
    database.rebuild_standby()
    until(lambda: client("use urgent") in ABSENT, 60)
    return "a server without a standby served only the node with standby=none"


def chaos():
    return Load(cluster(4)).during(lambda: random_faults(nodes, options.seconds))


CHECKS = {check.__name__: check for check in (refusals, pins, approvals, revocation, nonces, http, outage, clock, replacement, failover, alone, chaos, loss)}
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--seconds", type=int, default=600, help="of random faults")
parser.add_argument("--outage", type=int, default=60, help="seconds for which the database is away")
parser.add_argument("--rounds", type=int, default=100, help="of approvals and revocations")
parser.add_argument("checks", nargs="*", default=list(CHECKS))
options = parser.parse_args()
if not set(options.checks) <= set(CHECKS):
    parser.error("the checks are " + ", ".join(CHECKS))

# These JVMs are mostly idle or soon killed, so optimising their code would only waste time.
os.environ.setdefault("FERROHSM_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
with Database() as database, Machine() as machine:
    database.create()
    token = machine.client("load", EVERYTHING + " --issuers login")
    machine.sh(f"ferrohsm issuer create login --url https://id.example --audience api --rotate-after 3s --cache-for 1s --max-lifetime 60s {SO}")
    machine.govern(approvals=[{"group": "release", "count": 1}])
    officer = serialization.load_pem_private_key((machine.home / "officer.key").read_bytes(), machine.env["PASSPHRASE"].encode())
    machine.sh("ferrohsm key generate --type ec:P-256 --label release --tags release --pin env:PIN")
    machine.sh(f"ferrohsm store migrate --grant node --store '{database.url('owner')}'")
    print("to PostgreSQL:", move_to(database.url()), flush=True)
    for name, check in CHECKS.items():
        if name in options.checks:
            print(f"{name}:", check(), flush=True)
            machine.sh("ferrohsm audit verify")
            assert all(database.password not in node.log.read_text() for node in nodes)
    stop_nodes()
    print("back to SQLite:", move_to(f"sqlite:{machine.home}/back.db"))
