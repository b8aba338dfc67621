# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A client that takes all that the limits allow, in one way after another, from a service on 127.0.0.1."""

import contextlib
import itertools
import json
import re
import secrets
import socket
import ssl
import threading
from collections import Counter
from collections.abc import Callable

MIB = 1 << 20
BINARY = "Content-Type: application/octet-stream\r\n"
JSON = "Content-Type: application/json\r\n"
AS_JSON = BINARY + "Accept: application/json\r\n"
ENCRYPT = "POST /api/v1/keys/greedy/encrypt"
# More than the service admits: serve.concurrency and serve.connections.
REQUESTS = 70
CONNECTIONS = 560


class Greedy:
    """Each way is a method that uses one connection once. It is repeated, by many threads, until the time is up."""

    def __init__(self, port: int, tls: ssl.SSLContext | None, token: str, largest: int, ciphertext: bytes) -> None:
        self.port, self.tls, self.token = port, tls, token
        self.zeros = memoryview(bytes(largest))
        self.ciphertext = ciphertext
        self.statuses: Counter[str] = Counter()
        self.stop = threading.Event()
        self.turns = itertools.count()
        self.links: set[socket.socket] = set()
        self.trees = [
            b'{"tags":[' + b"{}," * 346_000 + b"{}]}",
            b'{"tags":[' + b'{"":{"":{}}},' * 12_000 + b"{}]}",
            b'{"tags":' + b"[" * 500_000,
            b'{"label":"' + "\u4e00".encode() + b"a" * 1_040_000 + b'"}',
        ]

    def ways(self) -> dict[str, list[tuple[Callable[[socket.socket], None], int]]]:
        """For each phase, what is done and on how many connections."""
        single = {
            "answers that are not read": (self.unread_answer, REQUESTS),
            "uploads that stall": (self.stalled_upload, REQUESTS),
            "the largest bodies": (self.largest_body, REQUESTS),
            "JSON of every shape": (self.json_tree, REQUESTS),
            "full batches": (self.batch, REQUESTS),
            "streams, lists and exports": (self.unread_stream, REQUESTS),
            "headers and logins that stall": (self.stalled_head, CONNECTIONS),
            "connections that are kept": (self.kept_connection, CONNECTIONS),
            "RSA keys": (self.slow_key, REQUESTS),
        }
        together = [(way, count // 5 if count == REQUESTS else count // 2) for way, count in single.values()]
        return {name: [way] for name, way in single.items()} | {"all of these together": together}

    def run(self, ways: list[tuple[Callable[[socket.socket], None], int]], seconds: float) -> Counter[str]:
        """Returns how often the service has answered with each status or limit."""
        self.stop, self.statuses = threading.Event(), Counter()
        threads = [threading.Thread(target=self.repeat, args=(way,)) for way, count in ways for _ in range(count)]
        for thread in threads:
            thread.start()
        self.stop.wait(seconds)
        self.stop.set()
        for link in list(self.links):
            with contextlib.suppress(OSError):
                socket.socket.shutdown(link, socket.SHUT_RDWR)
        for thread in threads:
            thread.join()
        return self.statuses

    def repeat(self, way: Callable[[socket.socket], None]) -> None:
        while not self.stop.is_set():
            link = socket.socket()
            if self.tls:
                link = self.tls.wrap_socket(link, server_hostname="localhost")
            self.links.add(link)
            with link, contextlib.suppress(OSError):
                link.settimeout(60)
                link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 64 * 1024)
                if not self.stop.is_set():
                    link.connect(("127.0.0.1", self.port))
                    way(link)
            self.links.discard(link)
            self.stop.wait(0.5)

    def head(self, request: str, more: str = "", length: int = 0) -> bytes:
        start = f"{request} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {self.token}\r\n"
        return f"{start}{more}Content-Length: {length}\r\n\r\n".encode()

    def status(self, link: socket.socket) -> str:
        start = link.recv(1000)
        status = start[9:12].decode()
        if status:
            limit = re.search(rb'"code":"(too-[a-z-]+)', start)
            self.statuses[limit[1].decode() if limit else status] += 1
        return status

    def call(self, link: socket.socket, request: str, more: str, body: bytes | memoryview) -> None:
        link.sendall(self.head(request, more + "Connection: close\r\n", len(body)))
        with contextlib.suppress(OSError):
            link.sendall(body)
        self.status(link)
        while link.recv(MIB):
            pass

    def size(self) -> int:
        """Sizes go down, so that what the largest leaves is taken too."""
        return len(self.zeros) >> (next(self.turns) % 10)

    def trickle(self, link: socket.socket) -> None:
        while not self.stop.wait(2):
            link.sendall(b"a")

    def unread_answer(self, link: socket.socket) -> None:
        size = len(self.zeros) >> (next(self.turns) % 3)
        link.sendall(self.head(ENCRYPT, secrets.choice((BINARY, AS_JSON)), size))
        with contextlib.suppress(OSError):
            link.sendall(self.zeros[:size])
        if self.status(link) == "200":
            self.stop.wait(35)

    def stalled_upload(self, link: socket.socket) -> None:
        size = self.size()
        link.sendall(self.head(ENCRYPT, (BINARY if size > MIB else JSON) + "Expect: 100-continue\r\n", size))
        if self.status(link) == "100":
            link.sendall(self.zeros[: size - 1000])
            self.trickle(link)

    def largest_body(self, link: socket.socket) -> None:
        kind = secrets.choice((BINARY, AS_JSON))
        if next(self.turns) % 2:
            self.call(link, ENCRYPT, kind, self.zeros)
        else:
            self.call(link, "POST /api/v1/keys/greedy/decrypt", kind, self.ciphertext)

    def json_tree(self, link: socket.socket) -> None:
        turn = next(self.turns) % 6
        if turn < len(self.trees):
            self.call(link, "POST /api/v1/keys", JSON, self.trees[turn])
        elif turn == len(self.trees):
            self.call(link, ENCRYPT, JSON, b'{"plaintext":"' + b"A" * 1_040_000 + b'"}')
        else:
            names = {secrets.token_hex(24_000): 0 for _ in range(20)}
            self.call(link, "POST /api/v1/keys", JSON, json.dumps(names).encode())

    def batch(self, link: socket.socket) -> None:
        items = [{"plaintext": "A" * 900, "reference": "r"}] * 1000
        self.call(link, "POST /v1/transit/encrypt/greedy", JSON, json.dumps({"batch_input": items}).encode())

    def unread_stream(self, link: socket.socket) -> None:
        paths = ("events", "keys?limit=1000", "audit/export", "audit/records?limit=1000", "audit/records/9/proof")
        link.sendall(self.head("GET /api/v1/" + secrets.choice(paths)) * 20)
        self.status(link)
        self.stop.wait(10)

    def stalled_head(self, link: socket.socket) -> None:
        login = "POST /v1/auth/jwt/login HTTP/1.1\r\nHost: localhost\r\n"
        starts = (
            login + "a:\n" * 5000,
            login + ("a:" + "b" * 150 + "\r\n") * 98,
            login + "a:" + "b" * 16_000 + "\r\nContent-Length: 32768\r\n\r\n" + " " * 32_000,
            "GET /" + "a/" * 8000,
            "GET /openapi.yaml HTTP/1.1\r\nHost: localhost\r\n\r\n" * 200,
        )
        link.sendall(secrets.choice(starts).encode())
        self.trickle(link)

    def kept_connection(self, link: socket.socket) -> None:
        link.sendall(self.head("GET /api/v1/whoami"))
        while self.status(link) and not self.stop.wait(0.8):
            link.sendall(self.head("GET /health/live"))

    def slow_key(self, link: socket.socket) -> None:
        order = {"label": "greedy-" + secrets.token_hex(8), "type": "rsa:4096"}
        self.call(link, "POST /api/v1/keys", JSON, json.dumps(order).encode())
