# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What the long checks share: a new machine with an empty home, its commands and servers on 127.0.0.1, and waiting."""
import base64
import contextlib
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import requests

PROJECT = Path(__file__).resolve().parents[2]
MODULE = PROJECT / "dist/lib/libferrohsm-pkcs11.so"
PATIENCE = int(os.environ.get("PATIENCE") or 600)
SO = "--so-pin env:SO_PIN"
EVERYTHING = "--allow sign,verify,encrypt,decrypt,rewrap,wrap,unwrap,create,rotate,destroy,edit,suspend,introspect,review,audit,monitor --keys '*'"
NEEDS_APPROVAL = 17


def b64(data):
    return base64.b64encode(data).decode()


def need(*programs):
    if missing := [name for name in programs if not shutil.which(name)]:
        sys.exit("This check needs these programs on the PATH: " + ", ".join(missing))


def say(text):
    """Prints what a test has seen, below its name."""
    print(f"\n  {text}", end=" ", flush=True)


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def until(condition, seconds=PATIENCE, what="a condition", details=str):
    """Returns the condition's first true value. A request that fails counts as false."""
    began = time.monotonic()
    while (waited := time.monotonic() - began) < seconds:
        with contextlib.suppress(requests.RequestException):
            if value := condition():
                return value
        time.sleep(min(0.1 + waited / 100, 0.5))
    raise TimeoutError(f"gave up waiting for {what} after {seconds} seconds\n{details()}")


def stop(process):
    process.terminate()
    process.communicate(timeout=60)


def daemon_of(service):
    """The process id of the daemon that a service has started."""
    return int("".join(path.read_text() for path in Path(f"/proc/{service.pid}/task").glob("*/children")))


class Home(contextlib.ExitStack):
    """A folder in which commands and servers run. Closing it ends them."""

    def __init__(self, settings):
        super().__init__()
        self.home = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.env = {name: value for name, value in os.environ.items() if name.startswith("FERROHSM_JAVA_")} | {
            "HOME": str(self.home), "PATH": f"{PROJECT}/dist/bin:{Path(sys.executable).parent}:{os.environ['PATH']}",
            "FERROHSM_CONF": str(self.home / "ferrohsm.conf"), "SO_PIN": "97531864", "PIN": "24681357",
            "PASSPHRASE": "correct horse battery", "AWS_EC2_METADATA_DISABLED": "true", "CHECKPOINT_DISABLE": "1"}
        self.write("ferrohsm.conf", "pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\n" + settings.format(home=self.home) + "\n")

    def write(self, name, text):
        (self.home / name).write_text(text)

    def read(self, name):
        return (self.home / name).read_text()

    def execute(self, command, code):
        done = subprocess.run(["sh", "-ec", command], cwd=self.home, env=self.env, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1800)
        assert done.returncode == code, f"{command} ended with {done.returncode}:\n{done.stdout}{done.stderr}"
        return done

    def sh(self, command, code=0):
        """The output of a command, or its error message if it is expected to fail."""
        done = self.execute(command, code)
        return (done.stderr if code else done.stdout).strip()

    def run(self, command, status=0, says=""):
        """The output of a command that must say something, on either stream."""
        done = self.execute(command, status)
        assert says in done.stdout + done.stderr, f"{command} did not say {says!r}:\n{done.stdout}{done.stderr}"
        return done.stdout

    def start(self, *command, stdout=subprocess.DEVNULL, **options):
        process = subprocess.Popen(command, cwd=self.home, env=self.env, stdout=stdout, **options)
        self.callback(process.wait, 120)
        self.callback(process.terminate)
        return process

    def launch(self, command, ready, log="server.log"):
        """Starts a server with its output in a file, and waits for it."""
        with open(self.home / log, "w") as out:
            process = self.start(*shlex.split(command), stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        until(lambda: process.poll() is not None or ready(), what=command, details=lambda: self.read(log))
        assert process.poll() is None, self.read(log)
        return process


class BareMachine(Home):
    """Has no store yet, so that a test can choose the seals. It ends with that test."""

    def __init__(self, test, settings="", store="sqlite:~/store.db"):
        super().__init__(f"store = {store}\nseal.folder = ~\ndaemon.socket = ~/daemon.sock\n{settings}")
        self.env |= {"LANG": "C.UTF-8", "FERROHSM_JAVA_OPTIONS": "-XX:TieredStopAtLevel=1"}
        test.enterContext(self)

    def configure(self, seal, **settings):
        self.write(f"{seal}.conf", "".join(f"{key.replace('_', '-')} = {value}\n" for key, value in settings.items()))

    def serve(self, command):
        """Starts a server whose command has a {port}, and returns its URL."""
        port = free_port()
        self.launch(command.format(port=port), lambda: listens(port))
        return f"http://127.0.0.1:{port}"

    def daemon(self):
        return self.launch("ferrohsm daemon", lambda: "serving" in self.read("daemon.log"), "daemon.log")

    def signer(self, says="signing"):
        return self.launch(f"/usr/bin/python3 '{PROJECT}/interop-tests/seals/signer.py' '{MODULE}'", lambda: says in self.read("signer.log"), "signer.log")

    def stop_signer(self, signer):
        stop(signer)
        assert signer.returncode == 0, self.read("signer.log")
        print(self.read("signer.log").splitlines()[-1], end="; ", flush=True)

    def make_key(self, kind, label):
        self.run(f"ferrohsm token init --label demo {SO} --pin env:PIN")
        self.run(f"ferrohsm key generate --type {kind} --label {label} --pin env:PIN")


class Machine(Home):
    """Has one token, and can serve it over HTTP."""

    def __init__(self, *settings):
        super().__init__("\n".join(["serve.rate = 999999", *settings]))
        self.socket = self.home / "daemon.sock"
        self.certificate = str(self.home / ".config/ferrohsm/service/tls.crt")
        self.env["FERROHSM_STORE"] = f"sqlite:{self.home}/store.db"
        self.sh(f"ferrohsm token init --label demo {SO} --pin env:PIN")

    def daemon(self, **streams):
        """Starts a daemon at self.socket."""
        daemon = self.start("ferrohsm", "daemon", "--socket", self.socket, **streams)
        until(self.socket.exists)
        return daemon

    def clients(self, count, *issuers):
        """The API tokens of many new clients with all rights. Needs daemon()."""
        return self.sh(f"java -XX:TieredStopAtLevel=1 -cp '{PROJECT}/dist/lib/java/ferrohsm-service.jar' '{PROJECT}/interop-tests/service/AddClients.java'"
                       f" '{self.socket}' {count} {' '.join(issuers)}").split()

    def serve(self, scheme, *options, port=None, **streams):
        port = port or free_port()
        service = self.start("ferrohsm", "serve", "--listen", f"{scheme}://127.0.0.1:{port}", *options, **streams)
        service.port, service.url = port, f"{scheme}://localhost:{port}"
        until(lambda: scheme == "http" or os.path.exists(self.certificate))
        until(lambda: self.http().get(service.url + "/health/ready", timeout=60).ok)
        return service

    def client(self, name, options=EVERYTHING, owner="olga"):
        self.sh(f"ferrohsm client add {name} --owner {owner} {options} {SO}")
        return self.sh(f"ferrohsm client token {name} {SO}")

    def http(self, token=None):
        session = requests.Session()
        session.trust_env = False
        session.verify = self.certificate
        session.headers["Authorization"] = token and "Bearer " + token
        return session

    def check_health(self):
        """Returns what `doctor` says. Its only errors must be those of the policy of `govern`, which is too weak to protect a key."""
        findings = self.execute("ferrohsm doctor", 15).stdout
        assert all(line.split()[2] == "protection" for line in findings.splitlines() if line.startswith("ERROR")), findings
        return findings

    def govern(self, **rule):
        """Puts keys with the tag "release" under a rule. The approver "officer" administers the policy."""
        (self.home / "policy.json").write_text(json.dumps({
            "ferrohsm-policy": 3, "version": 1, "default": "allow",
            "administration": {"approvals": [{"group": "officers", "count": 1}]},
            "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], **rule}]}))
        self.sh("ferrohsm approver keygen officer.key --passphrase env:PASSPHRASE")
        self.sh(f"ferrohsm approver enroll officer --group officers,release --public officer.key.pub {SO}")
        self.approved(f"ferrohsm policy apply policy.json {SO}")

    def approved(self, command):
        """Runs a command that needs the officer's approval."""
        request = re.search(r"[0-9a-f-]{36}", self.sh(command, NEEDS_APPROVAL))[0]
        self.sh(f"ferrohsm approval approve {request} --key officer.key --passphrase env:PASSPHRASE --yes")
        return self.sh(command)
