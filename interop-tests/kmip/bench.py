# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""bench.py [SECONDS] [MANY]: Get and Locate by name against PyKMIP's server, and among 1,000 and among MANY keys.

One client sends the same messages to each server over one connection, and the servers take turns.
"""

import os
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from key_server import KeyServer
from kmip.core.enums import CryptographicAlgorithm, ObjectType, Operation
from machine import free_port, listens
from ttlv import Connection, attribute, decode, fields, item, named, payload_of, request

FEW = 1000
ROUNDS = 5
WRITERS = 8
# Java takes about this many seconds to compile a path.
WARM_UP = 15


def ferrohsm(stack: ExitStack, keys: int) -> tuple[KeyServer, Connection]:
    server = stack.enter_context(KeyServer())
    server.env["FERROHSM_JAVA_OPTIONS"] = os.environ.get("FERROHSM_JAVA_OPTIONS", "")
    server.open()
    server.enrol("db")
    with ThreadPoolExecutor(WRITERS) as pool:
        list(pool.map(fill, [server.connect("db") for _ in range(WRITERS)], [range(first, keys, WRITERS) for first in range(WRITERS)]))
    return server, server.connect("db")


def pykmip(files: KeyServer) -> Connection:
    """Its server has the same certificates, and keeps its keys in SQLite too."""
    port = free_port()
    files.write(
        "server.conf",
        f"""[server]
hostname=127.0.0.1
port={port}
certificate_path={files.certificate}
key_path={files.certificate.removesuffix("crt")}key
ca_path={files.home}/db/issuer.pem
auth_suite=TLS1.2
policy_path={files.home}/policies
enable_tls_client_auth=False
logging_level=WARNING
database_path={files.home}/pykmip.db
""",
    )
    (files.home / "policies").mkdir()
    files.launch("pykmip-server -f server.conf -l ./pykmip.log", lambda: listens(port), "pykmip.out")
    client = Connection(files.context("db"), port)
    files.callback(client.close)
    fill(client, range(FEW))
    return client


def fill(client: Connection, numbers: range) -> None:
    common = [
        attribute("Cryptographic Algorithm", CryptographicAlgorithm.AES),
        attribute("Cryptographic Length", 256),
        attribute("Cryptographic Usage Mask", 12),
    ]
    for start in range(0, len(numbers), 32):
        items = [
            item(
                Operation.CREATE,
                fields(ObjectType=ObjectType.SYMMETRIC_KEY, TemplateAttribute=[*common, named(f"key-{number}")]),
                UniqueBatchItemID=b"%d" % number,
            )
            for number in numbers[start : start + 32]
        ]
        assert len([payload_of(result) for result in client.batch(*items)]) == len(items)


def messages(client: Connection, keys: int) -> dict[str, list[bytes]]:
    names = [named(f"key-{number}") for number in range(0, keys, keys // 20)]
    return {
        "Get": [request(4, item(Operation.GET, fields(UniqueIdentifier=client.locate(name)[0]))).encode() for name in names],
        "Locate by name": [request(4, item(Operation.LOCATE, [name])).encode() for name in names],
    }


def rate(client: Connection, requests: list[bytes], seconds: float) -> float:
    began, responses = time.monotonic(), list[bytes]()
    while (passed := time.monotonic() - began) < seconds:
        responses.append(client.exchange(requests[len(responses) % len(requests)]))
    for (response,) in map(decode, responses):
        assert response.values("BatchItem", "ResponsePayload", "UniqueIdentifier"), response.values("BatchItem", "ResultMessage")
    return len(responses) / passed


def listing(client: Connection, keys: int) -> float:
    began = time.monotonic()
    (result,) = client.batch(item(Operation.LOCATE, fields(MaximumItems=16)))
    assert payload_of(result).one("LocatedItems") == keys
    return time.monotonic() - began


def main(seconds: float = 2, many: float = 100_000) -> None:
    with ExitStack() as stack:
        files, small = ferrohsm(stack, FEW)
        servers = [(pykmip(files), FEW), (small, FEW), (ferrohsm(stack, int(many))[1], int(many))]
        calls = [messages(*server) for server in servers]
        print(f"| calls/s | PyKMIP, {FEW:,} keys | FerroHSM, {FEW:,} keys | against PyKMIP | FerroHSM, {int(many):,} keys | cost |")
        print("|---|---|---|---|---|---|")
        for name in calls[0]:
            rounds = [
                [rate(client, each[name], length) for (client, _), each in zip(servers, calls, strict=True)]
                for length in [WARM_UP, *[seconds] * ROUNDS]
            ]
            peer, few, large = (statistics.median(rates) for rates in zip(*rounds[1:], strict=True))
            print(f"| {name} | {peer:,.1f} | {few:,.0f} | {few / peer:.1f} times | {large:,.0f} | {few / large:.2f} times |", flush=True)
        print(f"\nMedians of {ROUNDS} rounds of {seconds:g} s, after {WARM_UP} s to warm up.")
        for client, keys in servers[1:]:
            print(f"The first page of a Locate of all {keys:,} keys takes {listing(client, keys):.2f} s.")
        print(f"{os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}.")


if __name__ == "__main__":
    main(*map(float, sys.argv[1:]))
