# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""check_soak.py [SECONDS]: 100 callers use two services on one store, while a service or a daemon is killed every minute.

An issuer rotates every two seconds. Fails if an answered key or result is lost, or a caching verifier refuses a token.
"""
import collections
import itertools
import os
import random
import re
import signal
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import jwt
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from machine import EVERYTHING, SO, Machine, b64, daemon_of, until

SECONDS = int(sys.argv[1]) if sys.argv[1:] else 3600
counts, kids, ciphertexts = collections.Counter(), set(), []
cached = (0, None)


def call(http, path, body=None, accept=(200,), **more):
    """Tries either service until one gives an answer."""
    def attempt():
        answer = http.request("GET" if body is None and not more else "POST", random.choice(services).url + path, json=body, timeout=60, **more)
        return answer.status_code != 503 and [answer]
    [answer] = until(attempt)
    assert answer.status_code in accept, f"{path}: {answer.text}"
    return answer.json()


def issue(http):
    global cached
    signed = call(http, "/api/v1/issuers/login/tokens", {})
    fetched, keys = cached
    if time.monotonic() - fetched >= 1:
        _, keys = cached = time.monotonic(), jwt.PyJWKSet.from_dict(call(http, "/issuers/login/jwks.json"))
    jwt.decode(signed["token"], keys[signed["kid"]], ["ES256"], audience="api")
    kids.add(signed["kid"])


def encrypt(http):
    label = uuid.uuid4().hex
    call(http, "/api/v1/keys", {"label": label, "type": "aes:256"}, (201, 409))
    ciphertexts.append((label, call(http, f"/api/v1/keys/{label}/encrypt", {"plaintext": label})["ciphertext"]))


def approve(http):
    waiting = call(http, "/api/v1/keys/release/sign", {"data": b64(os.urandom(32))}, (202,))
    request = "/api/v1/requests/" + waiting["request"]
    # The CBOR of fields 1 to 5 of a vote (docs/spec/approval.md).
    fields = bytes.fromhex(f"0101 025820{call(http, request)['digest']} 0301 045820{officer.public_key().public_bytes_raw().hex()} 0501")
    vote = b"\xa6" + fields + b"\x06\x58\x40" + officer.sign(b"ferrohsm-approval-vote-v1\0\xa5" + fields)
    call(http, request + "/votes", accept=(200, 403), data=f"ferrohsm-approval-vote 1 {waiting['request']}\n{b64(vote)}\n")
    result = call(http, waiting["result"], accept=(200, 403))
    if "signature" in result:
        assert call(http, waiting["result"]) == result
    else:
        counts["approvals spent by a daemon that was killed before it answered"] += 1


def caller(_):
    http = machine.http(token)
    while time.monotonic() < end:
        time.sleep(random.uniform(0, 10))
        [work] = random.choices((issue, encrypt, approve), (16, 3, 1))
        work(http)
        counts[work.__name__] += 1


def memory(pid):
    return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) // 1024


with Machine() as machine, ThreadPoolExecutor(100) as pool:
    token = machine.client("load", EVERYTHING + " --issuers login")
    machine.sh(f"ferrohsm issuer create login --url https://id.example --audience api --rotate-after 2s --cache-for 1s --max-lifetime 60s {SO}")
    machine.govern(approvals=[{"group": "release", "count": 1}])
    officer = load_pem_private_key((machine.home / "officer.key").read_bytes(), machine.env["PASSPHRASE"].encode())
    services = [machine.serve("http"), machine.serve("http")]
    http = machine.http(token)
    call(http, "/api/v1/keys", {"label": "release", "type": "ec:P-256", "tags": ["release"]}, (201,))
    end = time.monotonic() + SECONDS
    callers = pool.map(caller, range(100))
    victims = itertools.cycle(("daemon", "service"))
    while time.monotonic() + 60 < end:
        time.sleep(60)
        if next(victims) == "daemon":
            os.kill(daemon_of(services[1]), signal.SIGKILL)
        else:
            services[1].kill()
            services[1] = machine.serve("http", port=services[1].port)
        counts["kills"] += 1
        print(f"never killed: service {memory(services[0].pid)} MiB, daemon {memory(daemon_of(services[0]))} MiB", flush=True)
    list(callers)
    for label, ciphertext in ciphertexts:
        assert call(http, f"/api/v1/keys/{label}/decrypt", {"ciphertext": ciphertext})["plaintext"] == label
    print(dict(counts), len(kids), "signing keys")
    print(machine.sh("ferrohsm audit verify"))
