# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The service gets and renews its certificate from Pebble, the test server of Let's Encrypt, which checks the challenge."""
import json
import subprocess
from pathlib import Path

from machine import Machine, free_port, need, until

need("pebble", "pebble-challtestsrv", "curl", "openssl")
acme, management, dns, challenge, port = (free_port() for _ in range(5))
URL = f"https://hsm.example.org:{port}"


def serve(expected, listen=challenge, ca="pebble.crt"):
    """Starts the service, and waits for a line in its log."""
    (machine.home / "ferrohsm.conf").write_text(
        f"serve.acme = https://127.0.0.1:{acme}/dir\nserve.acme.listen = http://127.0.0.1:{listen}\n" + (ca and f"serve.acme.ca = {machine.home / ca}"))
    log = machine.home / "log"
    service = machine.start("ferrohsm", "serve", "--listen", f"https://127.0.0.1:{port}", "--url", URL, "--socket", machine.socket, stderr=log.open("w"))
    until(lambda: "certificate" in log.read_text() or service.poll(), 300)
    print(log.read_text().strip())
    assert expected in log.read_text()
    if "new" in expected:
        print(machine.sh(f"curl -fsS --cacert root.crt --resolve hsm.example.org:{port}:127.0.0.1 {URL}/health/live"))
    service.terminate()
    service.wait(120)


with Machine() as machine:
    machine.sh("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.crt")
    (machine.home / "pebble.json").write_text(json.dumps({"pebble": {
        "listenAddress": f"127.0.0.1:{acme}", "managementListenAddress": f"127.0.0.1:{management}", "httpPort": challenge, "tlsPort": port,
        "certificate": "pebble.crt", "privateKey": "pebble.key", "certificateValidityPeriod": 90}}))
    machine.env["PEBBLE_VA_NOSLEEP"] = "1"
    machine.start("pebble-challtestsrv", f"-dns01=127.0.0.1:{dns}", f"-management=127.0.0.1:{free_port()}", "-defaultIPv4=127.0.0.1", "-defaultIPv6=", "-http01=", "-https01=", "-tlsalpn01=")
    machine.start("pebble", "-config", "pebble.json", "-strict", "-dnsserver", f"127.0.0.1:{dns}", stderr=subprocess.DEVNULL)
    machine.daemon()
    machine.sh(f"curl -fsS --retry 60 --retry-delay 1 --retry-connrefused --cacert pebble.crt -o root.crt https://127.0.0.1:{management}/roots/0")

    serve("set serve.acme.ca", ca="")
    serve("must lead to serve.acme.listen", listen=free_port())
    serve("using the new certificate")
    first = Path(machine.certificate).read_text()
    until(lambda: "will expire" in machine.sh(f"sleep 2; openssl x509 -in '{machine.certificate}' -checkend 29 || true"), 120)
    serve("using the new certificate")
    assert Path(machine.certificate).read_text() != first
