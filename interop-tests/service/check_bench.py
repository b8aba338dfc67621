# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""check_bench.py [SECONDS]: processor time for a request, over plain HTTP with 8 connections.

The service takes turns with SoftHSM2 behind a small HTTP server, and with Vault's transit engine if `vault` is on the PATH.
"""
import json
import os
import re
import shutil
import statistics
import sys
from dataclasses import dataclass
from pathlib import Path

from machine import EVERYTHING, SO, Machine, b64, daemon_of, free_port, until

SECONDS = int(sys.argv[1]) if sys.argv[1:] else 3
ROUNDS = 5
DATA = b64(bytes(48))
P256, RSA, AES, JWT = "P-256 signature", "RSA-2048 signature", "AES-256-GCM, 48 bytes", "JWT, ES256"


def processor_seconds(pid):
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


@dataclass
class Server:
    name: str
    processes: list
    token: str
    # For each operation a URL, a body, and how many requests Java needs to compile the code.
    operations: dict

    def load(self, operation):
        """The number of requests, and the microseconds that each process spent on one."""
        url, body, _ = self.operations[operation]
        (machine.home / "post.lua").write_text(f"wrk.method = 'POST'\nwrk.body = '{json.dumps(body)}'\n")
        before = [processor_seconds(pid) for pid in self.processes]
        report = machine.sh(f"wrk -t1 -c8 -d{SECONDS} -s post.lua -H 'Content-Type: application/json' -H 'Authorization: Bearer {self.token}' {url}")
        assert "Non-2xx" not in report, report
        count = int(re.search(r"(\d+) requests in", report)[1])
        return count, [(processor_seconds(pid) - start) / count * 1e6 for pid, start in zip(self.processes, before)]

    def warm_up(self, operation):
        left = self.operations[operation][2]
        while left > 0:
            left -= self.load(operation)[0]


def ferrohsm():
    token = machine.client("bench", EVERYTHING + " --issuers login")
    machine.sh(f"ferrohsm issuer create login --url https://id.example --audience api {SO}")
    service = machine.serve("http")
    api = f"http://127.0.0.1:{service.port}/api/v1"
    for kind in "ec:P-256", "rsa:2048", "aes:256":
        machine.http(token).post(api + "/keys", json={"label": kind.split(":")[0], "type": kind}).raise_for_status()
    return Server("service + daemon", [service.pid, daemon_of(service)], token, {
        P256: (api + "/keys/ec/sign", {"data": DATA}, 400_000), RSA: (api + "/keys/rsa/sign", {"data": DATA}, 20_000),
        AES: (api + "/keys/aes/encrypt", {"plaintext": DATA}, 200_000), JWT: (api + "/issuers/login/tokens", {}, 100_000)})


def softhsm():
    machine.env["SOFTHSM2_CONF"] = str(machine.home / "softhsm.conf")
    machine.sh('mkdir tokens; echo "directories.tokendir = $PWD/tokens" >softhsm.conf; softhsm2-util --init-token --free --label b --pin $PIN --so-pin $SO_PIN')
    port = free_port()
    url = f"http://127.0.0.1:{port}"
    server = machine.start("java", Path(__file__).resolve().with_name("SoftHsmServer.java"), str(port))
    until(lambda: machine.http().post(url + "/EC", data="x", timeout=60).ok)
    return Server("SoftHSM2", [server.pid], "", {P256: (url + "/EC", {"data": DATA}, 60_000), RSA: (url + "/RSA", {"data": DATA}, 3_000)})


def vault():
    """A development server, which keeps its data in memory, with an audit file."""
    address = f"127.0.0.1:{free_port()}"
    url, token = f"http://{address}/v1", "bench"
    server = machine.start("vault", "server", "-dev", "-dev-no-store-token", f"-dev-root-token-id={token}", f"-dev-listen-address={address}", "-log-level=error")
    http = machine.http(token)
    until(lambda: http.post(url + "/sys/mounts/transit", json={"type": "transit"}, timeout=60).ok)
    http.post(url + "/sys/audit/file", json={"type": "file", "options": {"file_path": str(machine.home / "audit.log")}}).raise_for_status()
    for label, kind in ("ec", "ecdsa-p256"), ("rsa", "rsa-2048"), ("aes", "aes256-gcm96"):
        http.post(f"{url}/transit/keys/{label}", json={"type": kind}).raise_for_status()
    return Server(" ".join(machine.sh("vault version").split()[:2]).rstrip(","), [server.pid], token, {
        P256: (url + "/transit/sign/ec", {"input": DATA}, 1), RSA: (url + "/transit/sign/rsa", {"input": DATA, "signature_algorithm": "pkcs1v15"}, 1),
        AES: (url + "/transit/encrypt/aes", {"plaintext": DATA}, 1)})


def compare(operation, servers):
    """Prints each server's median round, and the median and range of its cost divided by ours in the same round."""
    for server in servers:
        server.warm_up(operation)
    rounds = list(zip(*([server.load(operation) for server in servers] for _ in range(ROUNDS))))
    print(operation)
    for server, own in zip(servers, rounds):
        count, costs = sorted(own, key=lambda each: sum(each[1]))[ROUNDS // 2]
        ratios = [sum(theirs) / sum(ours) for (_, theirs), (_, ours) in zip(own, rounds[0])]
        detail = (" + ".join(f"{cost:.0f}" for cost in costs) if server is servers[0]
                  else f"{statistics.median(ratios):.2f} times ours ({min(ratios):.2f} to {max(ratios):.2f})")
        print(f"  {server.name:18} {sum(costs):5.0f} µs {count // SECONDS:6}/s   {detail}", flush=True)


with Machine() as machine:
    everyone = [ferrohsm(), softhsm(), *([vault()] if shutil.which("vault") else [])]
    for name in P256, RSA, AES, JWT:
        compare(name, [server for server in everyone if name in server.operations])
