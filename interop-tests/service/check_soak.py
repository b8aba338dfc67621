# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""check_soak.py [SECONDS]: 100 clients use two services with a daemon each, on one store. Every minute, one of the second pair is killed.

Fails if an answered key or result is lost, a caching verifier refuses a token, a retired key signs, or the first pair's memory grows.

Java fills whatever heap it has, so the resident size alone says nothing about leaks. Here the heap has a fixed size and is resident from
the start. A leak of objects then shows in what survives a full collection, and any other leak in the resident size.
"""
import base64
import collections
import itertools
import os
import random
import re
import signal
import statistics
import sys
import threading
import time
import traceback
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import jwt
from cryptography.hazmat.primitives.serialization import load_pem_private_key, load_pem_public_key

from machine import SO, Machine, b64, daemon_of, until

SECONDS = int(sys.argv[1]) if sys.argv[1:] else 3600
CLIENTS = 100
ISSUERS = {"ES256": "10s", "EdDSA": "20s", "RS256": "60s"}
MAX_AGE = 5
# In MiB, from the third quarter of the run to the last. Caches fill and Java compiles during the first half.
ALLOWED_GROWTH = {"live": 2, "resident": 16}
counts, failures, key_sets = collections.Counter(), [], {}
signings = collections.defaultdict(list)
stop = threading.Event()


class Client:
    def __init__(self, token):
        self.http = machine.http(token)
        self.key = self.result = None

    def call(self, method, path, body=None, accept=(200,), if_repeated=None, **more):
        """Tries either service until one answers. The status if_repeated is only accepted after an attempt whose answer was lost."""
        attempts = itertools.count()

        def attempt():
            repeated = next(attempts) > 0
            answer = self.http.request(method, random.choice(urls) + path, json=body, timeout=120, **more)
            assert answer.status_code in (*accept, 503, repeated and if_repeated), f"{path}: {answer.text}"
            return answer.status_code != 503 and [answer]
        [answer] = until(attempt, 600)
        return answer.content and answer.json()

    def issue(self):
        algorithm = random.choice(list(ISSUERS))
        sent = time.monotonic()
        signed = self.call("POST", f"/api/v1/issuers/{algorithm.lower()}/tokens", {})
        signings[algorithm, signed["kid"]].append((sent, time.monotonic()))
        fetched, keys = key_sets.get(algorithm, (0, None))
        if time.monotonic() - fetched >= MAX_AGE:
            _, keys = key_sets[algorithm] = time.monotonic(), self.call("GET", f"/issuers/{algorithm.lower()}/jwks.json")["keys"]
        [key] = (key for key in keys if key["kid"] == signed["kid"])
        jwt.decode(signed["token"], jwt.PyJWK(key), [algorithm], audience="api")

    def recall(self):
        """Checks that the last key and the last approved result are still there."""
        if self.key:
            label, ciphertext = self.key
            assert self.call("POST", f"/api/v1/keys/{label}/decrypt", {"ciphertext": ciphertext})["plaintext"] == label
        if self.result:
            (path, result), self.result = self.result, None
            assert self.call("GET", path) == result

    def replace_key(self):
        self.recall()
        if self.key:
            self.call("DELETE", f"/api/v1/keys/{self.key[0]}?version=1", accept=(204,), if_repeated=404, headers={"If-Match": "*"})
        label, self.key = uuid.uuid4().hex, None
        self.call("POST", "/api/v1/keys", {"label": label, "type": "aes:256"}, (201,), if_repeated=409)
        self.key = label, self.call("POST", f"/api/v1/keys/{label}/encrypt", {"plaintext": label})["ciphertext"]

    def approve(self):
        self.recall()
        data = os.urandom(32)
        waiting = self.call("POST", "/api/v1/keys/release/sign", {"data": b64(data)}, (202,))
        request = "/api/v1/requests/" + waiting["request"]
        # The CBOR of fields 1 to 5 of a vote (docs/spec/approval.md).
        fields = bytes.fromhex(f"0101 025820{self.call('GET', request)['digest']} 0301 045820{officer.public_key().public_bytes_raw().hex()} 0501")
        vote = b"\xa6" + fields + b"\x06\x58\x40" + officer.sign(b"ferrohsm-approval-vote-v1\0\xa5" + fields)
        self.call("POST", request + "/votes", if_repeated=403, data=f"ferrohsm-approval-vote 1 {waiting['request']}\n{b64(vote)}\n")
        result = self.call("GET", waiting["result"], if_repeated=403)
        if "signature" in result:
            release.verify(base64.b64decode(result["signature"]), data)
            self.result = waiting["result"], result
        else:
            counts["approval spent by a killed daemon before it answered"] += 1

    def do(self, work):
        try:
            work()
            counts[work.__name__] += 1
        except Exception as failure:
            failures.append(failure)
            traceback.print_exc()

    def run(self):
        while not stop.wait(random.uniform(0, 30)):
            self.do(*random.choices((self.issue, self.recall, self.replace_key, self.approve), (14, 3, 2, 1)))
        self.do(self.recall)


class Memory:
    """Samples a JVM that prints a histogram of its live objects on SIGQUIT."""

    def __init__(self, name):
        self.name, self.samples = name, []
        self.output = machine.enter_context(open(machine.home / f"{name}.out", "a"))

    def sample(self, process):
        self.output.truncate(0)
        process.send_signal(signal.SIGQUIT)
        histogram = until(lambda: re.search(r"Total +\d+ +(\d+)\n", Path(self.output.name).read_text()), 600)
        resident = int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{process.pid}/status").read_text())[1]) / 1024
        classes = collections.Counter({name: int(size) for size, name in re.findall(r"\d+: +\d+ +(\d+) +(\S+)", histogram.string)})
        self.samples.append({"live": int(histogram[1]) / 2**20, "resident": resident, "classes": classes})
        return "{} {live:.1f} MiB live, {resident:.0f} resident".format(self.name, **self.samples[-1])

    def judge(self):
        quarter = len(self.samples) // 4
        for kind, allowed in ALLOWED_GROWTH.items():
            before, after = (statistics.median(sample[kind] for sample in part) for part in (self.samples[-2 * quarter:-quarter], self.samples[-quarter:]))
            print(f"{self.name}, {kind}: {before:.1f} MiB in the third quarter, {after:.1f} in the last")
            if after - before > allowed:
                failures.append(f"the {self.name}'s {kind} memory grows")
        print("  bytes gained in the second half:", (self.samples[-1]["classes"] - self.samples[-2 * quarter]["classes"]).most_common(5))


def check_signing_order():
    """Once a key has answered, an older one must not sign for a request that is sent later."""
    spans = [(issuer, min(got for _, got in times), max(sent for sent, _ in times)) for (issuer, _), times in signings.items()]
    for (issuer, first, last), (other, other_first, other_last) in itertools.combinations(spans, 2):
        if issuer == other and first < other_last and other_first < last:
            failures.append(f"a retired {issuer} key has signed")
    print("keys that signed:", dict(collections.Counter(issuer for issuer, _ in signings)))


with Machine() as machine, ThreadPoolExecutor(CLIENTS) as pool:
    service_memory, daemon_memory = Memory("service"), Memory("daemon")
    machine.env["FERROHSM_JAVA_OPTIONS"] = "-Xms192m -Xmx192m -XX:+AlwaysPreTouch -XX:+PrintClassHistogram"
    daemon = machine.daemon(stdout=daemon_memory.output)
    service = machine.serve("http", "--socket", machine.socket, stdout=service_memory.output)
    # The other processes do not live long enough for the optimising compiler to pay off.
    machine.env["FERROHSM_JAVA_OPTIONS"] = "-XX:TieredStopAtLevel=1"
    for name, period in ISSUERS.items():
        machine.sh(f"ferrohsm issuer create {name.lower()} --algorithm {name} --url https://id.example/{name} --audience api"
                   f" --rotate-after {period} --cache-for {MAX_AGE}s --max-lifetime 5m {SO}")
    clients = [Client(token) for token in machine.clients(CLIENTS, *map(str.lower, ISSUERS))]
    machine.govern(approvals=[{"group": "release", "count": 1}])
    officer = load_pem_private_key((machine.home / "officer.key").read_bytes(), machine.env["PASSPHRASE"].encode())
    victim = machine.serve("http")
    urls = service.url, victim.url
    clients[0].call("POST", "/api/v1/keys", {"label": "release", "type": "ed25519", "tags": ["release"]}, (201,))
    release = load_pem_public_key(clients[0].http.get(service.url + "/api/v1/keys/release/public").content)

    began = time.monotonic()
    print("started at", time.strftime("%X"), flush=True)
    running = pool.map(Client.run, clients)
    try:
        for minute in range(1, SECONDS // 60 + 1):
            time.sleep(max(0, began + 60 * minute - time.monotonic()))
            if minute % 2:
                os.kill(daemon_of(victim), signal.SIGKILL)
            else:
                victim.kill()
                victim = machine.serve("http", port=victim.port)
            print(f"kill {minute} at {time.monotonic() - began:.0f} s: {counts.total()} tasks, {len(failures)} failed;",
                  service_memory.sample(service) + ";", daemon_memory.sample(daemon), flush=True)
    finally:
        stop.set()
    list(running)
    print(dict(counts))
    check_signing_order()
    if SECONDS >= 1800:
        service_memory.judge()
        daemon_memory.judge()
    else:
        print("Memory is only judged in runs of 30 minutes or more.")
    print(machine.sh("ferrohsm audit verify"))
    assert not failures, failures[:10]
    print("PASSED")
