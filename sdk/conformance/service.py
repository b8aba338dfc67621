#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""service.py -- COMMAND...: runs a command against a real service on a scratch store. README.md says what it contains."""
import http.client
import json
import os
import re
import secrets
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import certificates

HERE = Path(__file__).resolve().parent
PROGRAM = Path(os.environ.get("DIST") or HERE.parent.parent / "dist").resolve() / "bin/ferrohsm"
SO = ("--so-pin", "env:SO_PIN")
APPROVERS = ("ann", "bob", "eve")
RIGHTS = "sign verify encrypt decrypt rewrap wrap unwrap derive decapsulate create rotate destroy edit suspend introspect".split()
KEYS: dict[str, dict[str, Any]] = {
    **dict.fromkeys(["ec", "web", "ca", "release", "login"], {"type": "ec:P-256"}),
    **dict.fromkeys(["aes", "backups"], {"type": "aes:256"}),
    "p384": {"type": "ec:P-384"}, "p521": {"type": "ec:P-521"}, "ed": {"type": "ed25519"}, "hmac": {"type": "hmac:256"},
    "rsa": {"type": "rsa:2048"}, "rsa-decrypt": {"type": "rsa:2048", "usage": ["decrypt"]},
}
QUORUM = [{"group": "officers", "count": 2}]
POLICY = {
    "ferrohsm-policy": 2, "version": 1, "default": "allow", "administration": {"approvals": QUORUM, "except": ["rotate"]},
    "rules": [
        {"name": "guarded", "keys": {"tags": ["guarded"]}, "operations": ["sign", "decrypt", "destroy"], "approvals": QUORUM},
        {"name": "brief", "keys": {"tags": ["brief"]}, "operations": ["sign", "decrypt", "destroy"], "approvals": QUORUM,
         "decide-within": "PT2S"},
        {"name": "plain", "keys": {"tags": ["plain", "other"]}, "operations": ["sign"], "effect": "allow"},
    ],
}
WAITS_FOR_APPROVAL = 17


def free_port() -> int:
    """It stays bound, so that Linux gives it to nobody else. A server with SO_REUSEADDR can still listen on it."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    _, port = holder.getsockname()
    holder.detach()
    return int(port)


def connect(url: str, ca_file: str | Path) -> http.client.HTTPSConnection:
    return http.client.HTTPSConnection(urlsplit(url).netloc, timeout=90, context=ssl.create_default_context(cafile=ca_file))


class Service:
    """A daemon, and one or more HTTP services in front of it."""

    def __init__(self, folder: Path, more_clients: Sequence[str] = ()) -> None:
        self.folder, self.more_clients = folder, more_clients
        self.url = f"https://localhost:{free_port()}"
        self.mtls_url = f"https://localhost:{free_port()}"
        self.processes: list[subprocess.Popen[bytes]] = []
        self.env = {name: value for name, value in os.environ.items()
                    if not name.startswith("FERROHSM_") or name == "FERROHSM_JAVA_OPTIONS"}
        for name in ("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR"):
            (folder / name.lower()).mkdir(0o700)
            self.env[name] = str(folder / name.lower())
        self.env.update(FERROHSM_STORE=f"sqlite:{folder}/store.db", FERROHSM_CONF=f"{folder}/ferrohsm.conf",
                        PIN="24681357", SO_PIN="97531864", PHRASE="a long phrase for tests")
        (folder / "ferrohsm.conf").write_text(f"serve.folder = {folder}/service\nserve.url = {self.url}\nserve.rate = 999999\n")
        self.ca_file = folder / "ca.pem"

    def start(self) -> None:
        if not PROGRAM.exists():
            sys.exit(f"{PROGRAM} does not exist: run `make dist`, or set DIST")
        self.make_certificates()
        with ThreadPoolExecutor() as pool:
            keys = pool.map(self.make_approver_key, APPROVERS)
            self.run("token", "init", "--label", "sdk", *SO, "--pin", "env:PIN")
            self.spawn("daemon", "--socket", "daemon.sock")
            self.wait_until_started(lambda: (self.folder / "daemon.sock").exists())
            list(keys)
            self.env.update(FERROHSM_MODE="daemon", FERROHSM_SOCKET=f"{self.folder}/daemon.sock")
            # Credentials come first, because under the policy each would need two votes.
            self.apply(governed=False)
            machine = pool.submit(self.run, "client", "certificate", "machine", "--ca", "ca.pem", "--san", "dns:machine", *SO)
            list(pool.map(self.create_token, ["app", "limited", *self.more_clients]))
            machine.result()
            serving = pool.submit(self.serve, self.url, "--listen-mtls", self.mtls_url.replace("localhost", "127.0.0.1"))
            request = re.search(r'"request"\s*:\s*"([^"]+)"', self.apply(governed=True, expected=WAITS_FOR_APPROVAL))
            assert request
            self.approve(request[1])
            self.apply(governed=True)
            self.first = serving.result()
        self.renew_jwt(3600)
        status, answer = self.call(self.url, "POST", "/api/v1/keys/ec/openpgp", {"userId": "SDK <sdk@example.org>"})
        assert status == 200, answer

    def make_approver_key(self, name: str) -> None:
        """Encrypts the key again with one round of PBKDF2: the usual 600,000 would be most of every vote's time."""
        file = self.folder / f"{name}.key"
        self.run("approver", "keygen", file.name, "--passphrase", "env:PHRASE")
        again = "openssl pkcs8 -topk8 -v2 aes-256-cbc -v2prf hmacWithSHA256 -iter 1 -passin env:PHRASE -passout env:PHRASE -in"
        private = subprocess.check_output([*again.split(), str(file)], env=self.env)
        file.write_bytes(private + file.with_suffix(".key.pub").read_bytes())

    def make_certificates(self) -> None:
        (self.folder / "service").mkdir(0o700)
        certificates.authority(self.folder)
        certificates.issue(self.folder, "service/tls", "DNS:localhost,IP:127.0.0.1")
        certificates.issue(self.folder, "machine", "DNS:machine")

    def apply(self, governed: bool, expected: int = 0) -> str:
        client = {"owners": ["dev"], "allow": RIGHTS, "keys": ["*"]}
        trust = {"issuer": f"{self.url}/issuers/workloads", "subject": "app", "audience": "ferrohsm", "ca": "ca.pem"}
        token: dict[str, Any] = {
            "keys": KEYS,
            "people": {name: {"groups": ["officers"], "keys": {name: f"{name}.key.pub"}} for name in APPROVERS},
            "issuers": {"login": {"audiences": ["shop"]}, "workloads": {"audiences": ["ferrohsm"]}},
            "clients": {
                "app": {**client, "issuers": ["login", "workloads"], "subjects": ["*"]},
                **dict.fromkeys(["machine", *self.more_clients], client),
                "workload": {**client, "jwt": trust},
                "limited": {"owners": ["dev"], "allow": ["sign"], "keys": ["ec", "limited-*"]},
            },
        }
        if governed:
            (self.folder / "policy.json").write_text(json.dumps(POLICY))
            token.update(policy="policy.json", keys={**KEYS, "guarded": {"type": "ec:P-256", "tags": ["guarded"]}})
        (self.folder / "setup.json").write_text(json.dumps({"ferrohsm-apply": 1, "tokens": {"sdk": token}}))
        return self.run("apply", "setup.json", "--json", *SO, expected=expected)

    def create_token(self, client: str) -> None:
        (self.folder / f"{client}.token").write_text(self.run("client", "token", client, *SO))

    def renew_jwt(self, lifetime: int, url: str | None = None) -> None:
        """Replaces the workload's JWT in one step, as Kubernetes does."""
        _, answer = self.call(url or self.url, "POST", "/api/v1/issuers/workloads/tokens", {"lifetime": lifetime})
        (self.folder / "next.jwt").write_text(json.loads(answer)["token"])
        (self.folder / "next.jwt").replace(self.folder / "workload.jwt")

    def serve(self, url: str, *options: str) -> subprocess.Popen[bytes]:
        process = self.spawn("serve", "--socket", "daemon.sock", "--listen", url.replace("localhost", "127.0.0.1"), *options)
        self.wait_until_started(lambda: self.call(url, "GET", "/health/ready")[0] == 200, process)
        return process

    def call(self, url: str, method: str, path: str, body: object = None) -> tuple[int, bytes]:
        token = (self.folder / "app.token").read_text().strip()
        connection = connect(url, self.ca_file)
        try:
            connection.request(method, path, None if body is None else json.dumps(body),
                               {"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status, answer.read()
        finally:
            connection.close()

    def approve(self, request: str, people: tuple[str, ...] = APPROVERS[:2]) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda person: self.vote("approve", request, person), people))

    def vote(self, verdict: str, request: str, person: str) -> None:
        self.run("approval", verdict, request, "--key", f"{person}.key", "--passphrase", "env:PHRASE", "--yes")

    def attempt(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([PROGRAM, *words], env=self.env, cwd=self.folder, stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=600, check=False)

    def run(self, *words: str, expected: int = 0) -> str:
        done = self.attempt(*words)
        if done.returncode != expected:
            raise RuntimeError(f"ferrohsm {' '.join(words)} exited with {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout

    def spawn(self, *words: str) -> subprocess.Popen[bytes]:
        with (self.folder / "log").open("ab") as log:
            self.processes.append(subprocess.Popen([PROGRAM, *words], env=self.env, cwd=self.folder, stdin=subprocess.DEVNULL,
                                                   stdout=log, stderr=log))
        return self.processes[-1]

    def wait_until_started(self, is_ready: Callable[[], bool], process: subprocess.Popen[bytes] | None = None) -> None:
        deadline = time.monotonic() + 300
        while time.monotonic() < deadline and (process or self.processes[-1]).poll() is None:
            try:
                if is_ready():
                    return
            except OSError:
                pass
            time.sleep(0.1)
        raise RuntimeError(f"FerroHSM did not start: {(self.folder / 'log').read_text()}")

    def stop(self) -> None:
        for process in reversed(self.processes):
            process.terminate()
            try:
                process.wait(30)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()

    def variables(self) -> dict[str, str]:
        files = {"CA_FILE": "ca.pem", "CREDENTIAL_FILE": "app.token", "TEST_LIMITED_CREDENTIAL_FILE": "limited.token",
                 "TEST_JWT_FILE": "workload.jwt", "TEST_CLIENT_CERT": "machine.crt", "TEST_CLIENT_KEY": "machine.key"}
        return {"FERROHSM_URL": self.url, "FERROHSM_TEST_MTLS_URL": self.mtls_url,
                **{f"FERROHSM_{name}": str(self.folder / file) for name, file in files.items()}}


@contextmanager
def running(more_clients: Sequence[str] = ()) -> Iterator[Service]:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with tempfile.TemporaryDirectory(prefix="ferrohsm-sdk.") as folder:
        service = Service(Path(folder), more_clients)
        try:
            service.start()
            yield service
        finally:
            service.stop()


@contextmanager
def control(service: Service) -> Iterator[str]:
    """Lets tests vote. The address has a secret, because other users of the machine can reach the port."""
    secret = secrets.token_hex(16)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            try:
                status, answer = 200, self.act(self.path.split("/")[1:], body)
            except (RuntimeError, ValueError) as error:
                status, answer = 500, {"error": str(error)}
            text = json.dumps(answer).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        def act(self, path: list[str], body: bytes) -> dict[str, object]:
            match path[1:] if path[0] == secret else []:
                case ["approve", request]:
                    service.approve(request)
                case ["approve", request, person]:
                    service.approve(request, (person,))
                case ["deny", request]:
                    service.vote("deny", request, "ann")
                case ["cli"]:
                    done = service.attempt(*json.loads(body))
                    return {"exit": done.returncode, "stdout": done.stdout, "stderr": done.stderr}
                case _:
                    raise ValueError("no such action")
            return {}

        def log_message(self, format: str, *args: Any) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/{secret}"
        server.shutdown()


def main(arguments: list[str]) -> int:
    command = arguments[1:] if arguments[:1] == ["--"] else arguments
    if not command:
        sys.exit(__doc__)
    if "FERROHSM_TEST_CONTROL" in os.environ:
        return subprocess.call(command)
    with running() as service, control(service) as address:
        others = {name: value for name, value in os.environ.items() if not name.startswith("FERROHSM_")}
        return subprocess.call(command, env={**others, **service.variables(), "FERROHSM_TEST_CONTROL": address})


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
