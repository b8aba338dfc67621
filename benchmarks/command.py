#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the command with Vault's, and what starts in a new process with an earlier build's. Prints a Markdown table."""
import argparse
import os
import resource
import secrets
import shutil
import socket
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from statistics import median

from default_mode import PIN, SOURCES, TIMEOUT_SECONDS, Module, heading, row

LIBRARY = "lib/libferrohsm-pkcs11.so"
SIGN = "key sign ec --in data"
LOGIN = "--pin env:PIN"
OFFICER = "--so-pin env:PIN"
ALIASES = 1000

# Elapsed time, and the processor time of the command's own process.
Cost = tuple[float, float]


def timed(home: Module, *command: str) -> Cost:
    before, start = resource.getrusage(resource.RUSAGE_CHILDREN), time.perf_counter()
    home.run("sh", "-c", 'exec "$@" >/dev/null', "sh", *command)
    elapsed, after = time.perf_counter() - start, resource.getrusage(resource.RUSAGE_CHILDREN)
    return elapsed, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def ferrohsm(home: Module, line: str) -> Cost:
    return timed(home, str(home.command), *line.split())


def new_home(dist: Path, folder: Path) -> Module:
    """Has a token with a P-256 key, and no daemon."""
    home = Module("ferrohsm", dist / LIBRARY, folder)
    home.environment["PIN"] = PIN
    (home.home / "data").write_bytes(bytes(32))
    ferrohsm(home, f"token init --label bench {OFFICER} {LOGIN}")
    ferrohsm(home, f"key generate --type ec:P-256 --label ec {LOGIN}")
    home.stop()
    return home


def first_signature(dist: Path, folder: Path) -> Cost:
    home = new_home(dist, folder)
    try:
        return ferrohsm(home, f"{SIGN} {LOGIN}")
    finally:
        home.stop()


def daemon_start(home: Module) -> Cost:
    """Until the machine's daemon says that it serves."""
    start = time.perf_counter()
    with home.started("sh", "-c", 'exec "$0" daemon --socket "$PWD/run/daemon.sock" 2>&1', str(home.command)) as daemon:
        assert daemon.stdout
        if not any("serving" in line for line in daemon.stdout):
            sys.exit(f"{home.command} daemon did not start")
        elapsed = time.perf_counter() - start
        ticks = Path(f"/proc/{daemon.pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        return elapsed, sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def listings(home: Module) -> list[Cost]:
    """The costs with and without loading the key store. The first call fills the token."""
    jar = home.library.parent / "java/ferrohsm-jca.jar"
    source = SOURCES / "java/org/ferrohsm/benchmarks/FirstListing.java"
    if not (home.home / "org").exists():
        home.run("javac", "-proc:none", "-cp", str(jar), "-d", ".", str(source))
    lines = home.run("java", "-cp", f".:{jar}", "org.ferrohsm.benchmarks.FirstListing", str(ALIASES)).splitlines()
    return [(float(elapsed), float(used)) for elapsed, used in map(str.split, lines)]


def serve(home: Module, stack: ExitStack, *command: str) -> str:
    """Starts a server at a free address, which takes the place of {} in its command, and returns its URL."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    server = stack.enter_context(home.started(*(word.replace("{}", f"127.0.0.1:{port}") for word in command)))
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while server.poll() is None and time.monotonic() < deadline:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return f"http://127.0.0.1:{port}"
        time.sleep(0.1)
    sys.exit(f"{command[0]} did not start")


def vault(home: Module, stack: ExitStack) -> Callable[[], Cost]:
    token = secrets.token_hex()
    home.environment |= {"CHECKPOINT_DISABLE": "1", "VAULT_TOKEN": token}
    home.environment["VAULT_ADDR"] = serve(home, stack, "vault", "server", "-dev", "-dev-no-store-token", "-log-level=error",
                                           f"-dev-root-token-id={token}", "-dev-listen-address={}")
    # It listens before it is unsealed.
    home.run("sh", "-c", "until vault secrets enable transit; do sleep 0.1; done")
    home.run("vault", "write", "transit/keys/ec", "type=ecdsa-p256")
    return lambda: timed(home, "vault", "write", "transit/sign/ec", f"input={'A' * 43}=")


def service(home: Module, stack: ExitStack) -> dict[str, str]:
    """Starts the service, and returns the options that reach it by each scheme."""
    ferrohsm(home, f"client add bench --owner bench --allow sign,verify --keys ec {OFFICER}")
    (home.home / "credential").write_text(home.run(str(home.command), *f"client token bench {OFFICER}".split()))
    home.environment["FERROHSM_CREDENTIAL_FILE"] = "credential"
    (home.home / "ferrohsm.conf").write_text(f"serve.folder = {home.home}/service\n")
    plain, secure = (serve(home, stack, str(home.command), "serve", "--listen", scheme + "://{}") for scheme in ("http", "https"))
    return {"HTTP": f"--server {plain}", "HTTPS": f"--server {secure.replace('http', 'https')} --ca service/tls.crt"}


def report(name: str, pairs: list[tuple[Cost, Cost]]) -> None:
    """The first turn warms up."""
    row(name, *(f"{median(one[kind] / two[kind] for one, two in pairs[1:]):.2f}" for kind in range(2)))


def compare(name: str, turns: int, ours: Callable[[], Cost], other: Callable[[], Cost]) -> None:
    """The two take turns, because the speed of a virtual machine drifts."""
    report(name, [(ours(), other()) for _ in range(turns + 1)])


def compare_remote(home: Module, servers: dict[str, str], before: Path, turns: int) -> None:
    """Both commands call the same service."""
    for scheme, server in servers.items():
        line = f"{SIGN} {server}".split()
        compare(f"`key sign --server` over {scheme}, to the earlier build's", turns,
                partial(timed, home, str(home.command), *line), partial(timed, home, str(before / "bin/ferrohsm"), *line))


def compare_builds(dist: Path, before: Path, folder: Path, turns: int) -> None:
    compare("the first `key sign` in a new home, to the earlier build's", turns,
            lambda: first_signature(dist, folder), lambda: first_signature(before, folder))
    ours, theirs = new_home(dist, folder), new_home(before, folder)
    compare("the start of the machine's daemon, to the same", turns, lambda: daemon_start(ours), lambda: daemon_start(theirs))
    both = [(listings(ours), listings(theirs)) for _ in range(turns + 1)]
    report(f"loading a Java key store and listing its {ALIASES:,} aliases, to the same", [(one[0], two[0]) for one, two in both])
    report("that listing alone, to the same", [(one[1], two[1]) for one, two in both])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dist", type=Path, help="a folder that `make dist` built")
    parser.add_argument("--before", type=Path, help="an earlier build, to compare the first signature, the daemon and the provider with")
    parser.add_argument("--turns", type=int, default=11, help="how often each command runs for a row (11)")
    parser.add_argument("--only-server", action="store_true", help="compare only `key sign --server` with the earlier build")
    options = parser.parse_args()
    if options.only_server and not options.before:
        sys.exit("--only-server needs --before")
    for build in filter(None, (options.dist, options.before)):
        if not (build / "bin/ferrohsm").exists():
            sys.exit(f"{build} has no bin/ferrohsm: give a folder that `make dist` built")
    if options.turns < 1:
        sys.exit("--turns must be at least 1")
    if not options.only_server and not shutil.which("vault"):
        sys.exit("vault is not on the PATH: `interop-tests/service/programs.sh FOLDER` installs it in FOLDER/bin")
    dist = options.dist.resolve()
    with tempfile.TemporaryDirectory() as work, ExitStack() as stack:
        folder = Path(work)
        home = new_home(dist, folder)
        stack.callback(home.stop)
        servers = service(home, stack)
        heading("ratio", "elapsed time", "processor time")
        if options.before:
            compare_remote(home, servers, options.before.resolve(), options.turns)
        if options.only_server:
            return
        theirs = vault(home, stack)
        compare("a later `key sign`, to `vault write`", options.turns, lambda: ferrohsm(home, f"{SIGN} {LOGIN}"), theirs)
        compare("a later `key list`, to the same", options.turns, lambda: ferrohsm(home, f"key list {LOGIN}"), theirs)
        compare("`key sign --server`, to the same", options.turns, lambda: ferrohsm(home, f"{SIGN} {servers['HTTP']}"), theirs)
        if options.before:
            compare_builds(dist, options.before.resolve(), folder, options.turns)


if __name__ == "__main__":
    main()
