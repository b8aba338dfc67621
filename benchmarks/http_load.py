# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""HTTP clients that cost little enough to share the cores with their server, and that check every answer."""

import json
import re
import selectors
import socket
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass

PATIENCE_SECONDS = 120
LENGTH = re.compile(rb"(?i)\ncontent-length: *(\d+)")

# How often each wrong answer came.
failures: Counter[str] = Counter()


def post(path: str, token: str, body: dict[str, str]) -> bytes:
    text = json.dumps(body)
    return (
        f"POST {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {token}\r\n"
        f"Content-Type: application/json\r\nContent-Length: {len(text)}\r\n\r\n{text}"
    ).encode()


@dataclass
class Caller:
    """One client's endless requests. A right answer reports success, and has the text `expected`."""

    port: int
    requests: Iterator[bytes]
    expected: bytes

    def connect(self) -> socket.socket:
        return socket.create_connection(("127.0.0.1", self.port), PATIENCE_SECONDS)

    def send(self, link: socket.socket) -> None:
        link.sendall(next(self.requests))

    def receive(self, link: socket.socket) -> bool:
        """Whether the answer is right."""
        answer = b""
        while more := link.recv(65536):
            answer += more
            head, _, body = answer.partition(b"\r\n\r\n")
            if (length := LENGTH.search(head)) and len(body) >= int(length[1]) > 0:
                if head.startswith(b"HTTP/1.1 20") and self.expected in body:
                    return True
                failures[f"{head.splitlines()[0].decode()} instead of {self.expected.decode()}"] += 1
                return False
        raise ConnectionError(f"the server closed the connection after {answer!r}")

    def call(self, link: socket.socket) -> bool:
        self.send(link)
        return self.receive(link)


def rate(callers: list[Caller], seconds: float) -> float:
    """Right answers a second, with one connection for each caller. It waits for the last ones, so that the next turn starts idle."""
    with ExitStack() as stack:
        waiting = stack.enter_context(selectors.DefaultSelector())
        links = {stack.enter_context(caller.connect()): caller for caller in callers}
        began, right = time.monotonic(), 0
        for link, caller in links.items():
            waiting.register(link, selectors.EVENT_READ, link)
            caller.send(link)
        while waiting.get_map():
            ready = waiting.select(PATIENCE_SECONDS)
            assert ready, "the server hangs"
            for key, _ in ready:
                link = key.data
                right += links[link].receive(link)
                if time.monotonic() - began < seconds:
                    links[link].send(link)
                else:
                    waiting.unregister(link)
        assert right, f"every call failed: {dict(failures)}"
        return right / (time.monotonic() - began)
