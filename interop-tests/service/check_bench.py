# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""check_bench.py [SECONDS]: processor time for a request, over plain HTTP with 8 connections, and SoftHSM2 for comparison."""
import json
import os
import re
import sys
from pathlib import Path

from machine import EVERYTHING, SO, Machine, b64, daemon_of, free_port, until

SECONDS = int(sys.argv[1]) if sys.argv[1:] else 10
DATA = {"data": b64(bytes(48))}


def processor_seconds(pid):
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


def measure(name, url, body, processes, warm_up=100_000):
    """Reports the first round after warm_up requests, which Java needs to compile the code."""
    (machine.home / "post.lua").write_text(f"wrk.method = 'POST'\nwrk.body = '{json.dumps(body)}'\n")
    while True:
        before = [processor_seconds(pid) for pid in processes]
        report = machine.sh(f"wrk -t1 -c8 -d{SECONDS} -s post.lua -H 'Content-Type: application/json' -H 'Authorization: Bearer {token}' {url}")
        assert "Non-2xx" not in report, report
        count = int(re.search(r"(\d+) requests in", report)[1])
        if warm_up <= 0:
            break
        warm_up -= count
    costs = [round((processor_seconds(pid) - start) / count * 1e6) for pid, start in zip(processes, before)]
    print(f"{name:28} {sum(costs):5} µs {count // SECONDS:6}/s   by process: {costs}", flush=True)


with Machine() as machine:
    token = machine.client("bench", EVERYTHING + " --issuers login")
    machine.sh(f"ferrohsm issuer create login --url https://id.example --audience api {SO}")
    service = machine.serve("http")
    api = f"http://127.0.0.1:{service.port}/api/v1"
    both = service.pid, daemon_of(service)
    for kind in "ec:P-256", "rsa:2048", "aes:256":
        machine.http(token).post(api + "/keys", json={"label": kind.split(":")[0], "type": kind}).raise_for_status()
    measure("P-256 signature", api + "/keys/ec/sign", DATA, both, warm_up=400_000)
    measure("RSA-2048 signature", api + "/keys/rsa/sign", DATA, both, warm_up=10_000)
    measure("AES-256-GCM, 48 bytes", api + "/keys/aes/encrypt", {"plaintext": DATA["data"]}, both)
    measure("JWT, ES256", api + "/issuers/login/tokens", {}, both)

    machine.env["SOFTHSM2_CONF"] = str(machine.home / "softhsm.conf")
    machine.sh('mkdir tokens; echo "directories.tokendir = $PWD/tokens" >softhsm.conf; softhsm2-util --init-token --free --label b --pin $PIN --so-pin $SO_PIN')
    port = free_port()
    baseline = machine.start("java", Path(__file__).resolve().with_name("SoftHsmServer.java"), str(port))
    until(lambda: machine.http().post(f"http://127.0.0.1:{port}/EC", data="x", timeout=60).ok)
    measure("SoftHSM2 P-256 signature", f"http://127.0.0.1:{port}/EC", DATA, [baseline.pid], warm_up=60_000)
    measure("SoftHSM2 RSA-2048 signature", f"http://127.0.0.1:{port}/RSA", DATA, [baseline.pid], warm_up=3_000)
