# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""bench_commits.py [SECONDS]: the daemon's fsyncs for each recorded operation on SQLite, and their rates, with 1 and 16 clients."""

import http.client
import json
import os
import ssl
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from key_server import KeyServer
from kmip.core.enums import Operation
from machine import PROJECT, b64
from ttlv import decode, fields, item, request

CLIENTS = 16
ROUNDS = 5
WARM_UP = 15

Call = Callable[[], None]


def start(server: KeyServer) -> str:
    """Returns an HTTP client's token."""
    server.sh(f"cc -O2 -shared -fPIC '{PROJECT}/benchmarks/src/main/c/fsyncs.c' -o fsyncs.so; touch fsyncs")
    plain = server.env | {"FERROHSM_JAVA_OPTIONS": os.environ.get("FERROHSM_JAVA_OPTIONS", "")}
    server.env = plain | {"LD_PRELOAD": f"{server.home}/fsyncs.so", "FSYNCS": f"{server.home}/fsyncs"}
    server.daemon(stderr=subprocess.DEVNULL)
    server.env = plain | {"FERROHSM_MODE": "daemon", "FERROHSM_SOCKET": str(server.socket)}
    server.open("--socket", str(server.socket))
    server.enrol("db")
    token = server.client("ci")
    server.govern(total=10**9)
    server.sh("ferrohsm key generate --type ec:P-256 --label counted --tags release --pin env:PIN")
    return token


def getter(server: KeyServer) -> Call:
    client = server.connect("db")
    message = request(4, item(Operation.GET, fields(UniqueIdentifier=client.create()))).encode()
    answer = client.exchange(message)
    assert decode(answer)[0].one("BatchItem", "ResultStatus") == 0

    def call() -> None:
        assert len(client.exchange(message)) == len(answer)

    return call


def signer(server: KeyServer, token: str) -> Call:
    context = ssl.create_default_context(cafile=server.certificate)
    link = http.client.HTTPSConnection("localhost", server.service.port, context=context)
    server.callback(link.close)
    body = json.dumps({"data": b64(bytes(32))}).encode()

    def call() -> None:
        link.request("POST", "/api/v1/keys/counted/sign", body, {"Authorization": "Bearer " + token, "Content-Type": "application/json"})
        answer = link.getresponse()
        text = answer.read()
        assert answer.status == 200, text

    return call


def measure(server: KeyServer, calls: list[Call], seconds: float) -> tuple[float, float]:
    """The fsyncs for each call, and the calls a second."""
    counter = server.home / "fsyncs"
    before, began = counter.stat().st_size, time.monotonic()

    def repeat(call: Call) -> int:
        count = 0
        while time.monotonic() - began < seconds:
            call()
            count += 1
        return count

    with ThreadPoolExecutor(len(calls)) as pool:
        total = sum(pool.map(repeat, calls))
    return (counter.stat().st_size - before) / total, total / (time.monotonic() - began)


def main(seconds: float = 1) -> None:
    with KeyServer() as server:
        token = start(server)
        print(f"| operation | fsyncs a call, 1 client | {CLIENTS} clients | calls a second, 1 client | {CLIENTS} clients |")
        print("|---|---|---|---|---|")
        for name, connect in ("KMIP Get", lambda: getter(server)), ("signature under `total`", lambda: signer(server, token)):
            calls = [connect() for _ in range(CLIENTS)]
            measure(server, calls, WARM_UP)
            rounds = [measure(server, calls[:1], seconds) + measure(server, calls, seconds) for _ in range(ROUNDS)]
            fsyncs, rate, shared_fsyncs, shared_rate = map(statistics.median, zip(*rounds, strict=True))
            print(f"| {name} | {fsyncs:.2f} | {shared_fsyncs:.2f} | {rate:,.0f} | {shared_rate:,.0f} |", flush=True)
        server.sh("ferrohsm audit verify")
        print(f"\nMedians of {ROUNDS} rounds of {seconds:g} s. {os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}.")


if __name__ == "__main__":
    main(*map(float, sys.argv[1:]))
