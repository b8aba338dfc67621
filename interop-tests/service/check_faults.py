# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A daemon that hangs, dies or is sealed, and callers that never finish their request."""
import contextlib
import os
import signal
import socket
import threading
import time

import hvac
import requests

from machine import Machine, daemon_of, free_port, until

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

        http.post(service.url + "/api/v1/keys", json={"label": "key", "type": "aes:256"}).raise_for_status()
        for number in range(2, 37):
            if number % 10 == 0:
                threading.Timer(number / 1000, os.kill, (daemon_of(service), signal.SIGKILL)).start()
            key = until(lambda: http.post(service.url + "/api/v1/keys/key/rotate", headers={"Idempotency-Key": str(number)})).json()
            assert len(key["versions"]) == number
        print("daemon killed three times: 35 retried rotations made 35 versions")

    stalled = [machine.enter_context(socket.create_connection(("127.0.0.1", service.port))) for _ in range(CONNECTIONS)]
    for connection in stalled:
        connection.send(b"GET / HTTP/1.1\r\nSlow: ")
    began = time.monotonic()
    until(lambda: served_despite(stalled), 25)
    print(f"all connections stalled: served after {time.monotonic() - began:.1f} s")

with Machine() as machine:
    http = machine.http(machine.client("app"))
    machine.sh("ferrohsm seal add words --type passphrase --passphrase env:PASSPHRASE; find . -name seal.key -delete")
    machine.daemon()
    url = f"http://127.0.0.1:{free_port()}"
    machine.start("ferrohsm", "serve", "--listen", url, "--socket", machine.socket)
    until(lambda: http.get(url + "/health/live"))
    assert [http.get(url + path).json()["code"] for path in ("/health/ready", "/api/v1/keys")] == ["sealed", "sealed"]
    assert hvac.Client(url, "", session=machine.http()).sys.is_sealed() and http.get(url + "/v1/sys/health").status_code == 503
    machine.sh(f"env -u FERROHSM_STORE FERROHSM_SOCKET='{machine.socket}' ferrohsm seal unseal --secret env:PASSPHRASE")
    until(lambda: http.get(url + "/health/ready") and http.get(url + "/api/v1/keys"), 60)
    print("sealed daemon: the service says so, and is ready once it is unsealed")
