#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Stalls the servers of all anchors at each point of their answers, and signs with pkcs11-tool meanwhile.

    stalled-anchors.py DIST [daemon] [embedded]

Fails if signing takes much longer than without anchors, if the file anchor misses a checkpoint, or if any anchor lacks one
after its server is back. All servers are in this process, on 127.0.0.1.
"""
import base64
import contextlib
import hashlib
import http.server
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse

DIST = pathlib.Path(sys.argv[1]).resolve()
ROUNDS = int(os.environ.get("ROUNDS", 5))
# How many bytes are sent before the stall, given the lengths of the headers and of the whole answer.
POINTS = {
    "before the answer": lambda head, whole: 0,
    "in the status line": lambda head, whole: 10,
    "in the headers": lambda head, whole: head - 6,
    "before the body": lambda head, whole: min(head, whole - 1),
    "before the last byte": lambda head, whole: whole - 1,
}
TSA = """[tsa]
default_tsa = it
[it]
serial = serial
signer_cert = tsa.pem
signer_key = tsa.key
signer_digest = sha256
default_policy = 1.2.3.4
digests = sha256
"""


def run(command, data=b"", env=None):
    done = subprocess.run(command.split() if isinstance(command, str) else command, input=data, env=env, capture_output=True, timeout=180)
    if done.returncode:
        raise RuntimeError(f"{command} ended with {done.returncode}: {(done.stdout + done.stderr).decode(errors='replace')}")
    return done.stdout


def wait_until(condition, what):
    end = time.monotonic() + 60
    while not condition():
        if time.monotonic() > end:
            sys.exit("timed out waiting for " + what)
        time.sleep(0.1)


class Servers(http.server.ThreadingHTTPServer):
    """A time-stamp authority, a witness, a bucket and a git server."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.point, self.back, self.stalled = None, threading.Event(), set()
        self.lock, self.objects = threading.Lock(), {}
        pathlib.Path("ts.cnf").write_text(TSA)
        run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=tsa -addext extendedKeyUsage=critical,timeStamping -keyout tsa.key -out tsa.pem")
        run("openssl genpkey -algorithm ed25519 -out witness.key")
        run("git init --quiet --bare git")
        public = b"\4" + run("openssl pkey -in witness.key -pubout -outform DER")[-32:]
        self.key_id = hashlib.sha256(b"witness\n" + public).digest()[:4]
        self.vkey = f"witness+{self.key_id.hex()}+{base64.b64encode(public).decode()}"
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(http.server.BaseHTTPRequestHandler):
    def tsa(self, body):
        return 200, b"", run("openssl ts -reply -config ts.cnf -queryfile /dev/stdin", body)

    def witness(self, body):
        pathlib.Path("cosigned").write_bytes(b"cosignature/v1\ntime 1\n" + body.split(b"\n\n")[1] + b"\n")
        signature = (1).to_bytes(8, "big") + run("openssl pkeyutl -sign -rawin -inkey witness.key -in cosigned")
        return 200, b"", "\u2014 witness ".encode() + base64.b64encode(self.server.key_id + signature) + b"\n"

    def s3(self, body):
        if query := dict(urllib.parse.parse_qsl(self.path.partition("?")[2])):
            keys = sorted(path.removeprefix("/s3/") for path in self.server.objects)
            later = (f"<Contents><Key>{key}</Key></Contents>" for key in keys if key.startswith(query["prefix"]) and key > query["start-after"])
            return 200, b"", f"<ListBucketResult>{''.join(later)}</ListBucketResult>".encode()
        if self.command == "PUT":
            self.server.objects[self.path] = body
        lock = b"x-amz-object-lock-mode: COMPLIANCE\r\nx-amz-object-lock-retain-until-date: 2999-01-01T00:00:00Z\r\n"
        stored = self.server.objects.get(self.path, b"")
        return 200 if stored else 404, lock, stored if self.command == "GET" else b""

    def git(self, body):
        if self.headers["Authorization"] != "Basic " + base64.b64encode(b"user:secret").decode():
            return 403, b"", b""
        path, _, query = self.path.partition("?")
        headers, _, content = run("git http-backend", body, dict(
            PATH=os.environ["PATH"], GIT_PROJECT_ROOT=os.getcwd(), GIT_HTTP_EXPORT_ALL="1", REMOTE_USER="user", PATH_INFO=path,
            QUERY_STRING=query, REQUEST_METHOD=self.command, CONTENT_TYPE=self.headers.get("Content-Type", ""))).partition(b"\r\n\r\n")
        return 200, headers + b"\r\n", content

    def answer(self):
        kind, point = self.path.partition("?")[0].split("/")[1], self.server.point
        request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with self.server.lock:
            status, headers, body = getattr(self, kind)(request)
        head = b"HTTP/1.1 %d Done\r\n%sConnection: close\r\nContent-Length: %d\r\n\r\n" % (status, headers, len(body))
        with contextlib.suppress(OSError):
            self.wfile.write((head + body)[:point(len(head), len(head + body)) if point else None])
        if point:
            self.server.stalled.add(kind)
            self.server.back.wait()

    do_GET = do_HEAD = do_POST = do_PUT = answer


class Store:
    """A store with one key, and its daemon if the mode needs one."""

    def __init__(self, name, mode, settings, cleanup):
        home = pathlib.Path(name).resolve()
        home.mkdir()
        (home / "conf").write_text("pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\npin.argon2.lanes = 1\n" + settings)
        self.env = dict(PATH=os.environ["PATH"], HOME=str(home), PIN="12345678", FERROHSM_CONF=str(home / "conf"),
                        FERROHSM_SOCKET=str(home / "socket"), FERROHSM_MODE=mode)
        if mode == "daemon":
            daemon = cleanup.enter_context(subprocess.Popen([DIST / "bin/ferrohsm", "daemon"], env=self.env, stderr=subprocess.DEVNULL))
            cleanup.callback(daemon.terminate)
            wait_until((home / "socket").exists, "the daemon")
        self.command("token init --label t --so-pin env:PIN --pin env:PIN")
        self.command("key generate --type ec:P-256 --label k --pin env:PIN")

    def command(self, words):
        return run([DIST / "bin/ferrohsm", *words.split()], env=self.env)

    def sign(self):
        start = time.monotonic()
        run(["pkcs11-tool", "--module", DIST / "lib/libferrohsm-pkcs11.so", "--pin", "12345678", "--sign", "-m", "ECDSA"], bytes(32), self.env)
        return time.monotonic() - start


def require_evidence(servers, note):
    name, receipts = "%020d" % int(note.split(b"\n")[1]), pathlib.Path("receipts")
    stamp = next(receipts.glob(f"tsa-*/{name}.tsr"))
    run(f"openssl ts -verify -data /dev/stdin -in {stamp} -CAfile tsa.pem", note)
    assert next(receipts.glob(f"witness-*/{name}.checkpoint")).read_bytes().startswith(note), "no cosignature"
    assert note in servers.objects.values(), "not in the bucket"
    assert note.split(b"\n")[2] in run("git -C git log --all -p"), "not on the git server"


def check(mode, cleanup):
    here = cleanup.enter_context(tempfile.TemporaryDirectory())
    os.chdir(here)
    servers, notes = Servers(), pathlib.Path("notes")
    host = f"127.0.0.1:{servers.server_port}"
    notes.touch()
    run("git init --quiet clone")
    pathlib.Path("s3.key").write_text("access-key-id = id\nsecret-access-key = secret\n")
    plain, anchored = Store("plain", mode, "", cleanup), Store("anchored", mode, f"""
audit.anchors = tsa:http://{host}/tsa witness:http://{host}/witness#{servers.vkey} s3:http://{host}/s3 git:{here}/clone file:{here}/notes
audit.anchor.git.remote = http://user:secret@{host}/git
audit.anchor.s3.key.file = {here}/s3.key
audit.anchor.folder = {here}/receipts
""", cleanup)
    for name, point in POINTS.items():
        plain.sign(), anchored.sign()
        servers.point, servers.back, servers.stalled = point, threading.Event(), set()
        note = anchored.command("audit checkpoint")
        waiting = cleanup.enter_context(subprocess.Popen(
            [DIST / "bin/ferrohsm", "audit", "anchor"], env=anchored.env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        wait_until(lambda: len(servers.stalled) == 4 and note in notes.read_bytes(), "four stalled servers and the file anchor")
        without, stalled = map(statistics.median, zip(*((plain.sign(), anchored.sign()) for _ in range(ROUNDS))))
        servers.point = None
        servers.back.set()
        waiting.wait(180)
        anchored.command("audit anchor")
        require_evidence(servers, note)
        print(f"{mode:8} stalled {name:20} {stalled * 1000:5.0f} ms, without anchors {without * 1000:5.0f} ms; evidence complete", flush=True)
        assert stalled < 1.5 * without + 0.1, "signing was held up"
    anchored.command("audit verify --anchor notes")
    assert b"secret" not in anchored.command("audit show"), "the password is in the log"


for each in sys.argv[2:] or ["daemon", "embedded"]:
    with contextlib.ExitStack() as stack:
        check(each, stack)
