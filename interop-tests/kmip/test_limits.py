# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""With 128 MiB of heap, one client and many strangers pass every limit while another client goes on."""

import contextlib
import socket
import threading
import time
import unittest

from key_server import KeyServer
from kmip.core.enums import Operation, ResultReason
from machine import say, until
from ttlv import Connection, attribute, decode, fields, item, named, request

HEAD = bytes.fromhex("42007801")


def nested(levels):
    return fields(AttributeValue=nested(levels - 1) if levels else "leaf")


def is_closed(connection):
    connection.setblocking(False)
    try:
        return not socket.socket.recv(connection, 1 << 16)
    except BlockingIOError:
        return False
    except OSError:
        return True


class Limits(unittest.TestCase):
    def test_messages_past_the_limits_and_stalls_do_not_stop_another_client(self):
        server = self.enterContext(KeyServer())
        daemon = server.daemon()
        server.env["FERROHSM_JAVA_OPTIONS"] = "-Xmx128m -XX:+ExitOnOutOfMemoryError"
        server.open("--socket", server.socket)
        server.enrol("db")
        server.enrol("greedy")
        steady, idle = server.connect("db"), server.connect("db")
        key = steady.create(named("master"))
        value, times, failures, done = steady.get(key), [], [], threading.Event()

        def go_on():
            while not done.wait(0.05):
                began = time.monotonic()
                try:
                    with contextlib.closing(Connection(server.context("db"), server.port)) as fresh:
                        assert steady.get(key) == fresh.get(key) == value
                except Exception as failure:  # noqa: BLE001
                    failures.append(failure)
                times.append(time.monotonic() - began)

        thread = threading.Thread(target=go_on)
        thread.start()
        try:
            self.pass_the_limits(server)
            self.ask_for_much(server)
            self.stall(server)
        finally:
            done.set()
            thread.join()
        self.assertEqual(failures, [])
        self.assertEqual(idle.get(key), value)
        self.assertEqual((server.service.poll(), daemon.poll()), (None, None))
        say(f"the other client connected and fetched {len(times)} times, in at most {max(times):.2f} s")

    def pass_the_limits(self, server):
        query = item(Operation.QUERY, [])
        many = [attribute(f"x-{number}", number) for number in range(65)]
        messages = {
            "4 GiB": HEAD + b"\xff" * 4,
            "64 KiB and 8 bytes": HEAD + (1 << 16).to_bytes(4, "big") + bytes(1 << 16),
            "17 levels": request(4, item(Operation.QUERY, nested(13))).encode(),
            "33 items": request(4, *[query] * 33).encode(),
            "HTTP": b"GET / HTTP/1.1\r\n\r\n",
        }
        slowest = 0
        for name, message in messages.items():
            client, began = server.connect("greedy"), time.monotonic()
            (response,) = decode(client.exchange(message))
            slowest = max(slowest, time.monotonic() - began)
            self.assertEqual(response.values("BatchItem", "ResultReason"), [ResultReason.INVALID_MESSAGE.value], name)
        self.assertRaisesRegex(Exception, "64", server.connect("greedy").create, *many)
        say(f"messages past the limits were refused in at most {slowest:.2f} s")

    def ask_for_much(self, server):
        """Requests and responses that are as large as they can be, and made of the smallest fields."""
        crumbs = fields(Name=[]) * 7000
        key = server.connect("greedy").create(attribute("x-large", crumbs))
        message = request(4, *[item(Operation.GET_ATTRIBUTES, fields(UniqueIdentifier=key))] * 32, Authentication=crumbs).encode()
        clients = [server.connect("greedy") for _ in range(100)]
        for client in clients:
            client.socket.sendall(message)
        for client in clients:
            self.assertGreater(len(client.exchange(b"")), 200_000)
            client.close()

    def stall(self, server):
        """More connections than the service has places for, each with all but the end of the longest message."""
        context, stalled = server.context("greedy"), []
        for _ in range(300):
            stalled.append(self.enterContext(socket.create_connection(("127.0.0.1", server.port))))
        for _ in range(560):
            client = Connection(context, server.port)
            self.addCleanup(client.close)
            with contextlib.suppress(OSError):
                client.socket.sendall(HEAD + ((1 << 16) - 8).to_bytes(4, "big") + bytes((1 << 16) - 16))
            stalled.append(client.socket)
        began = time.monotonic()
        until(lambda: all([is_closed(each) for each in stalled]), 120, "the service to close the stalled connections")  # noqa: C419
        say(f"{len(stalled)} stalled connections were closed within {time.monotonic() - began:.0f} s of the last")
