#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Measures the default mode, a private daemon, and the machine's daemon against SoftHSM2, and prints Markdown tables."""
import argparse
import os
import re
import shutil
import socket
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path

SOURCES = Path(__file__).resolve().parent / "src/main"
PIN = "benchmark-1234"
TIMEOUT_SECONDS = 300
WARM_UP_SECONDS = 2.0
TURN_SECONDS = 0.05
TURNS = 15
RUNS = 31
REPEATS = 2000
NOBODY = 65534
OPERATIONS = {
    "sign_rsa2048": "sign RSA-2048", "sign_p256": "sign P-256", "hmac_sha256_1k": "HMAC-SHA256, 1 KiB",
    "cbcpad_1k": "AES-256-CBC-PAD, 1 KiB", "gcm_1k": "AES-256-GCM, 1 KiB", "gcm_16k": "AES-256-GCM, 16 KiB",
    "sha256_1k": "SHA-256, 1 KiB", "random_32": "32 random bytes",
    "open_session": "open and close a session", "session_info": "session info (an empty call)"}


class Module:
    """A PKCS#11 library with a home of its own, in which a token has a P-256 key and its certificate."""

    def __init__(self, name: str, library: Path, folder: Path, settings: str = "") -> None:
        self.name = name
        self.library = library
        self.home = Path(tempfile.mkdtemp(dir=folder))
        self.command = library.parent.parent / "bin/ferrohsm"
        self.is_ours = self.command.exists()
        inherited = {key: value for key, value in os.environ.items() if key in ("PATH", "JAVA_HOME", "FERROHSM_JAVA_HOME")}
        # Naming the store keeps a daemon of the machine out of it.
        self.environment = inherited | {
            "HOME": str(self.home), "FERROHSM_STORE": f"sqlite:{self.home}/store.db", "FERROHSM_CONF": f"{self.home}/ferrohsm.conf",
            "SOFTHSM2_CONF": f"{self.home}/softhsm2.conf", "OPENSSL_CONF": f"{self.home}/openssl.cnf"}
        (self.home / "tokens").mkdir()
        (self.home / "ferrohsm.conf").write_text(settings)
        (self.home / "softhsm2.conf").write_text(f"directories.tokendir = {self.home}/tokens\n")
        (self.home / "openssl.cnf").write_text(
            f"openssl_conf = a\n[a]\nengines = b\n[b]\npkcs11 = c\n[c]\nMODULE_PATH = {library}\ninit = 0\n"
            "[req]\ndistinguished_name = d\n[d]\n")
        self.key = f"pkcs11:token=bench;object=web;type=private;pin-value={PIN}"
        self.login = ["pkcs11-tool", "--module", str(library), "--token-label", "bench", "--login", "--pin", PIN]

    def prepare(self) -> None:
        self.run("pkcs11-tool", "--module", str(self.library), "--init-token", "--slot-index", "0", "--label", "bench", "--so-pin", PIN)
        self.run(*self.login, "--login-type", "so", "--so-pin", PIN, "--init-pin")
        self.run(*self.login, "--keypairgen", "--key-type", "EC:prime256v1", "--id", "01", "--label", "web")
        self.run("openssl", "req", "-x509", "-engine", "pkcs11", "-keyform", "engine", "-key", self.key,
                 "-subj", "/CN=localhost", "-out", "web.pem")
        self.run(*self.login, "--write-object", "web.pem", "--type", "cert", "--id", "01", "--label", "web")
        self.stop()

    def run(self, *command: str) -> str:
        done = subprocess.run(command, cwd=self.home, env=self.environment, capture_output=True, text=True,
                              timeout=TIMEOUT_SECONDS, check=False)
        if done.returncode != 0:
            sys.exit(f"{' '.join(command)} failed:\n{done.stderr}")
        return done.stdout

    @contextmanager
    def started(self, *command: str, user: int | None = None) -> Iterator["subprocess.Popen[str]"]:
        pipe = subprocess.PIPE
        with subprocess.Popen(command, cwd=self.home, env=self.environment, stdin=pipe, stdout=pipe, text=True, user=user) as process:
            try:
                yield process
            finally:
                process.terminate()

    def bench(self, p11bench: Path) -> AbstractContextManager["subprocess.Popen[str]"]:
        return self.started(str(p11bench), "-i", f"{self.library}:bench:{PIN}")

    def stop(self) -> None:
        if self.is_ours:
            self.run(str(self.command), "daemon", "--stop")

    def memory(self) -> str:
        """The resident memory of its private daemon."""
        process = re.search(r"Process (\d+)", self.run(str(self.command), "daemon", "--status"))
        return resident_memory(process[1]) if process else "unknown"


class Served(Module):
    """The same behind the machine's daemon. Run by root, the benchmark is a program of another account, to which the limits apply."""

    def __init__(self, name: str, library: Path, folder: Path) -> None:
        super().__init__(name, library, folder, f"daemon.allow = {NOBODY}\n")
        self.daemon: subprocess.Popen[bytes] | None = None

    def prepare(self) -> None:
        super().prepare()
        address = self.home / "daemon.sock"
        self.environment |= {"FERROHSM_MODE": "daemon", "FERROHSM_SOCKET": str(address)}
        self.daemon = subprocess.Popen([self.command, "daemon"], env=self.environment, stderr=subprocess.DEVNULL)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not address.exists():
            if self.daemon.poll() is not None or time.monotonic() > deadline:
                sys.exit("the machine's daemon does not start")
            time.sleep(0.05)

    def bench(self, p11bench: Path) -> AbstractContextManager["subprocess.Popen[str]"]:
        # The other account keeps this one's group, and may not be able to read the build's folder.
        library = shutil.copy(self.library, self.home)
        for folder in self.home, self.home.parent:
            folder.chmod(0o710)
        return self.started(str(p11bench), "-i", f"{library}:bench:{PIN}", user=NOBODY if os.geteuid() == 0 else None)

    def stop(self) -> None:
        if self.daemon is None:
            super().stop()
        else:
            self.daemon.terminate()
            self.daemon.wait(TIMEOUT_SECONDS)

    def memory(self) -> str:
        return resident_memory(str(self.daemon.pid)) if self.daemon else "unknown"


def resident_memory(process: str) -> str:
    resident = re.search(r"VmRSS:\s+(\d+)", Path(f"/proc/{process}/status").read_text())
    return f"{int(resident[1]) // 1024} MiB" if resident else "unknown"


def row(*cells: str) -> None:
    print("| " + " | ".join(cells) + " |", flush=True)


def heading(*cells: str) -> None:
    print()
    row(*cells)
    print("|---" * len(cells) + "|")


def ratios(name: str, turns: list[list[float]]) -> None:
    """Each turn has a rate for every module, SoftHSM2's last."""
    *ours, theirs = (f"{statistics.median(rates):,.0f}/s" for rates in zip(*turns, strict=True))
    row(name, *(f"{statistics.median(turn[i] / turn[-1] for turn in turns):.2f} ({each})" for i, each in enumerate(ours)), theirs)


def rate(bench: "subprocess.Popen[str]", operation: str, seconds: float) -> float:
    assert bench.stdin and bench.stdout
    print(operation, seconds, file=bench.stdin, flush=True)
    return float(bench.stdout.readline())


def runs_per_second(module: Module, command: list[str]) -> float:
    start = time.perf_counter()
    module.run(*command)
    return 1 / (time.perf_counter() - start)


def operations(modules: list[Module], p11bench: Path, wanted: list[str], with_programs: bool) -> None:
    heading("times SoftHSM2's speed", *(module.name for module in modules))
    with ExitStack() as stack:
        benches = [stack.enter_context(module.bench(p11bench)) for module in modules]
        for operation in wanted:
            for bench in benches:
                rate(bench, operation, WARM_UP_SECONDS)
            ratios(OPERATIONS[operation], [[rate(bench, operation, TURN_SECONDS) for bench in benches] for _ in range(TURNS)])
        if not with_programs:
            return
        logins = [[*module.login, "-O"] for module in modules]
        ratios("a later `pkcs11-tool --login -O`", [list(map(runs_per_second, modules, logins)) for _ in range(RUNS)])
        helps = [[str(module.command) if module.is_ours else "softhsm2-util", "--help"] for module in modules]
        ratios("`--help`", [list(map(runs_per_second, modules, helps)) for _ in range(TURNS)])
        row("the daemon's memory after these", *(module.memory() for module in modules[:-1]), "")


def trips(module: Module, work: Callable[[], object]) -> int:
    counter = Path(module.environment["ROUND_TRIPS"])
    before = counter.stat().st_size
    work()
    return counter.stat().st_size - before


def handshakes(port: int, count: int) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while count > 0:
        try:
            with socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS) as plain, context.wrap_socket(plain):
                count -= 1
        except ConnectionRefusedError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def nginx_trips(module: Module) -> float:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    folders = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (module.home / "nginx.conf").write_text(
        "daemon off; master_process off; pid nginx.pid; ssl_engine pkcs11; events {}\n"
        + "".join(f"env {name};" for name in module.environment)
        + f"http {{ {folders} access_log off; server {{ listen 127.0.0.1:{port} ssl; "
        + f'ssl_certificate web.pem; ssl_certificate_key "engine:pkcs11:{module.key}"; }} }}')
    with module.started("nginx", "-p", str(module.home), "-e", "error.log", "-c", "nginx.conf"):
        handshakes(port, 10)
        return trips(module, lambda: handshakes(port, REPEATS)) / REPEATS


def trips_of(module: Module, counter: Path) -> list[str]:
    module.run(*module.login, "-O")
    (module.home / "trips").touch()
    (module.home / "sun.conf").write_text(f"name = bench\nlibrary = {module.library}\n")
    module.environment |= {"LD_PRELOAD": str(counter), "ROUND_TRIPS": str(module.home / "trips")}
    java = ["java", str(SOURCES / "java/org/ferrohsm/benchmarks/SunSignatures.java"), "sun.conf", PIN, "web"]
    first = trips(module, lambda: module.run(*java, "1"))
    later = (trips(module, lambda: module.run(*java, str(1 + REPEATS))) - first) / REPEATS
    return [f"{nginx_trips(module):.2f}", f"{later:.2f}", str(first), str(trips(module, lambda: module.run(*module.login, "-O")))]


def round_trips(modules: list[Module], counter: Path) -> None:
    heading("round trips", *(module.name for module in modules))
    names = ["nginx, each handshake", "SunPKCS11, each signature in a loop",
             "SunPKCS11, start and first signature", "`pkcs11-tool --login -O`"]
    for cells in zip(names, *(trips_of(module, counter) for module in modules), strict=True):
        row(*cells)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dist", type=Path)
    parser.add_argument("softhsm", type=Path, help="libsofthsm2.so")
    parser.add_argument("--before", type=Path, metavar="DIST", help="another build, to measure in the same run")
    parser.add_argument("--busy", action="store_true", help="run a busy loop on each core meanwhile")
    parser.add_argument("--only", choices=["operations", "speed", "trips"])
    parser.add_argument("--operation", action="append", choices=OPERATIONS)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name, ExitStack() as stack:
        folder = Path(name)

        def prepared(made: Module) -> Module:
            stack.callback(made.stop)
            made.prepare()
            return made

        def module(title: str, library: Path, settings: str = "") -> Module:
            return prepared(Module(title, library.resolve(), folder, settings))

        def compiled(source: str, *flags: str) -> Path:
            subprocess.run(["cc", "-O2", *flags, str(SOURCES / "c" / f"{source}.c"), "-o", str(folder / source), "-ldl"], check=True)
            return folder / source

        library = options.dist / "lib/libferrohsm-pkcs11.so"
        socket_only = module("without shared memory", library, "daemon.shared-memory = false\n")
        before = [module("before", options.before / "lib" / library.name)] if options.before else []
        if options.only != "trips":
            served = prepared(Served("the machine's daemon", library.resolve(), folder))
            modules = [module("default", library), served, socket_only, *before, module("SoftHSM2", options.softhsm)]
            p11bench = compiled("p11bench", "-pthread", "-I/usr/include/p11-kit-1")
            with ExitStack() as loops:
                for _ in os.sched_getaffinity(0) if options.busy else ():
                    loops.enter_context(socket_only.started("sh", "-c", "while :; do :; done"))
                operations(modules, p11bench, options.operation or list(OPERATIONS), options.only != "operations")
        if options.only in (None, "trips"):
            round_trips([socket_only, *before], compiled("roundtrips", "-shared", "-fPIC"))


if __name__ == "__main__":
    main()
