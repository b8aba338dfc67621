# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A front and its co-signers, each with a store, a daemon and an HTTPS service of its own on 127.0.0.1."""
import base64
import contextlib
import http.server
import json
import re
import shutil
import signal
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

import requests
from machine import NEEDS_APPROVAL, SO, Machine, b64, free_port, until

PIN = "--pin env:PIN"
PHRASE = "--passphrase env:PASSPHRASE"
# Long enough for a daemon that has just been started on a busy machine.
PATIENT = "cosigner.timeout = 60"
PEOPLE = {"olga": "officers", "ann": "release", "bob": "release"}


def each(work, items):
    with ThreadPoolExecutor(3) as pool:
        return list(pool.map(work, items))


class Node(Machine):
    def __init__(self, name, *settings):
        super().__init__("daemon.socket = {home}/daemon.sock", *settings)
        self.name, self.port, self.processes, self.version = name, free_port(), [], 0
        self.url = f"https://localhost:{self.port}"
        (self.home / "cosigners").mkdir()
        self.boot()

    def boot(self):
        self.socket.unlink(missing_ok=True)
        with open(self.home / "service.log", "a") as log:
            daemon = self.daemon(stderr=log)
            self.processes = [daemon, self.serve("https", "--socket", self.socket, port=self.port, stderr=log)]
        # A stopped process would ignore the signal that ends it.
        self.callback(self.signal, signal.SIGCONT)

    def signal(self, number):
        for process in self.processes:
            process.send_signal(number)

    def kill(self):
        self.signal(signal.SIGKILL)
        for process in self.processes:
            process.wait()

    def json(self, command):
        return json.loads(self.sh(f"ferrohsm --output json {command}"))

    def request(self, command):
        # The review before the error names the front's token, whose id has the same form.
        error = self.sh(command, NEEDS_APPROVAL).rpartition("ferrohsm: ")[2]
        return re.search(r"[0-9a-f]{8}-[0-9a-f-]{27}", error)[0]

    def vote(self, request, *people, options=""):
        for person in people:
            self.sh(f"ferrohsm approval approve {request} --key {person}.key {PHRASE} --yes {options}")

    def approved(self, command):
        """Runs a command of the administration."""
        if self.version:
            self.vote(self.request(command), "olga")
        return self.sh(command)

    def govern(self, **rule):
        """Puts keys with the tag "release" under a rule."""
        if not self.version:
            for person, group in PEOPLE.items():
                self.sh(f"ferrohsm approver enroll {person} --group {group} --public {person}.key.pub {SO}")
        self.version += 1
        (self.home / "policy.json").write_text(json.dumps({
            "ferrohsm-policy": 3, "version": self.version, "default": "allow",
            "administration": {"approvals": [{"group": "officers", "count": 1}]},
            "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], **rule}]}))
        self.approved(f"ferrohsm policy apply policy.json {SO}")

    def restore(self, backup):
        self.kill()
        for file in self.home.glob("store.db*"):
            file.unlink()
        self.sh(f"ferrohsm backup restore {backup}")
        self.boot()


class Federation(contextlib.ExitStack):
    def __init__(self, patient=True):
        super().__init__()
        self.front = self.enter_context(Node("front", "cosigner.folder = {home}/cosigners", PATIENT if patient else ""))
        self.token = self.front.client("ci", "--allow sign,verify,monitor --keys '*'", owner="ops")
        self.web = self.front.http(self.token)
        self.members = each(self.cosigner, ["ams", "fra", "prg"])

    def cosigner(self, name):
        node = self.enter_context(Node(name))
        folder = self.front.home / "cosigners"
        (folder / f"{name}.token").write_text(node.client("front", "--allow cosign --keys 'release*,ca'", owner="ops"))
        shutil.copy(node.certificate, folder / f"{name}.crt")
        self.route(node, node.url)
        node.card = node.json(f"cosigner card {name} --out {self.front.home}/{name}.card {SO}")["fingerprint"]
        return node

    @contextlib.contextmanager
    def timeout(self, seconds=None):
        """Restarts the front with another cosigner.timeout, or with its default."""
        settings = self.front.home / "ferrohsm.conf"
        before = settings.read_text()

        def restart(text):
            settings.write_text(text)
            self.front.kill()
            self.front.boot()

        restart(before.replace(PATIENT, f"cosigner.timeout = {seconds}" if seconds else ""))
        yield
        restart(before)

    def route(self, node, address):
        (self.front.home / f"cosigners/{node.name}.conf").write_text(
            f"address = {address}\ntoken-file = {node.name}.token\nca-file = {node.name}.crt\n")

    def govern(self, **rule):
        for person in PEOPLE:
            self.front.sh(f"ferrohsm approver keygen {person}.key {PHRASE}")
            for node in self.members:
                self.front.sh(f"cp {person}.key* {node.home}")
        each(lambda node: node.govern(**rule), [self.front, *self.members])

    def group(self, file, options, members=None, leaving=(), confirmed=""):
        """Writes a group file, and has everybody join or leave it. `confirmed` has the options for new cards and a new front."""
        members = members or self.members
        cards = " ".join(node.name + ".card" for node in members)
        fingerprint = self.front.json(f"cosigner group {options} {cards} --out {file} {PIN}")["fingerprint"]
        rest = f"{self.front.home}/{file} --fingerprint {fingerprint} {confirmed} {SO}"
        each(lambda node: node.approved(f"ferrohsm cosigner {'leave' if node in leaving else 'join'} {rest}"), [*members, *leaving])

    def share(self, file):
        return self.front.json(f"key share {file} --experimental {PIN}")

    def post(self, label, data, web=None):
        return (web or self.web).post(f"{self.front.url}/api/v1/keys/{label}/sign", json={"data": b64(data)}, timeout=120)

    def sign(self, label, data, web=None):
        answer = self.post(label, data, web)
        assert answer.status_code == 200, answer.text
        return base64.b64decode(answer.json()["signature"])

    def statuses(self, label):
        return [member["status"] for member in self.web.get(f"{self.front.url}/api/v1/keys/{label}/members", timeout=120).json()["members"]]

    def await_ready(self, label):
        until(lambda: set(self.statuses(label)) == {"ready"})

    @contextlib.contextmanager
    def tapped(self, node, tap):
        """Sends the front's questions to a member through tap(step, question, forward), which returns the answer or None."""
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                question = self.rfile.read(int(self.headers["Content-Length"]))
                headers = {name: self.headers[name] for name in ("Authorization", "Content-Type")}
                step = question[5:5 + question[4] - 0x60].decode()
                with contextlib.suppress(requests.RequestException, ConnectionError), node.http() as web:
                    answer = tap(step, question, lambda: web.post(node.url + self.path, data=question, headers=headers, timeout=120))
                    if answer is not None:
                        self.send_response(answer.status_code)
                        self.send_header("Content-Length", str(len(answer.content)))
                        self.end_headers()
                        self.wfile.write(answer.content)

            def log_message(self, *_):
                pass

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            self.route(node, f"http://127.0.0.1:{server.server_port}")
            try:
                yield
            finally:
                self.route(node, node.url)
                server.shutdown()

    def fails(self, command):
        """The error message of a command on the front that must not succeed."""
        done = subprocess.run(["sh", "-ec", command], cwd=self.front.home, env=self.front.env, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=600, check=False)
        assert done.returncode != 0, done.stdout
        return done.stdout + done.stderr
