# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A daemon that hangs, and callers that never finish their request."""
import contextlib
import os
import signal
import socket
import time

import requests

from machine import Machine, daemon_of, until

CONNECTIONS = 8


def served_despite(stalled):
    for connection in stalled:
        with contextlib.suppress(OSError):
            connection.send(b"a")
    with contextlib.suppress(requests.Timeout), machine.http() as probe:
        return probe.get(service.url + "/health/live", timeout=1).ok


with Machine("serve.timeout = 10", f"serve.connections = {CONNECTIONS}") as machine:
    service = machine.serve("http")
    with machine.http(machine.client("app")) as http:
        http.get(service.url + "/api/v1/keys").raise_for_status()
        os.kill(daemon_of(service), signal.SIGSTOP)
        try:
            answer = http.get(service.url + "/api/v1/keys", timeout=120)
            assert answer.json()["code"] == "daemon-unavailable"
            until(lambda: http.get(service.url + "/health/ready").status_code == 503)
            print(f"hung daemon: 503 after {answer.elapsed.total_seconds():.1f} s, and not ready")
        finally:
            os.kill(daemon_of(service), signal.SIGCONT)
        until(lambda: http.get(service.url + "/api/v1/keys").ok and http.get(service.url + "/health/ready").ok)

    stalled = [machine.enter_context(socket.create_connection(("127.0.0.1", service.port))) for _ in range(CONNECTIONS)]
    for connection in stalled:
        connection.send(b"GET / HTTP/1.1\r\nSlow: ")
    began = time.monotonic()
    until(lambda: served_despite(stalled), 25)
    print(f"all connections stalled: served after {time.monotonic() - began:.1f} s")
