# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Measures a server and a cluster that have a policy, continuous backups, an anchor and HTTP. Prints a Markdown table."""

import argparse
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import replace
from functools import partial
from pathlib import Path
from statistics import median

import default_mode
from database import Database, Proxy
from default_mode import SOURCES, heading, row
from http_load import Caller, failures, rate
from machine import NEEDS_APPROVAL, Home
from production_servers import CLIENTS, CREATE, ENCRYPT, KEYS, SIGN, Clients, Production, vault

PARTS = "trips", "lock", "apply", "rates", "network", "size"
SERVER, CLUSTER = "one server", "cluster"
APPLIED_KEYS = 1000
# For each operation, its share of the warm-up. Encrypting runs much of the code that signing has warmed up.
WARM_UP = {SIGN: 1, ENCRYPT: 0.25, CREATE: 0.2}

# Pairs of what was measured and the result.
Rows = Iterator[tuple[str, str]]


class CountingProxy(Proxy):
    """Counts a round trip whenever a node sends after the server has."""

    def __init__(self, targets: list[int]) -> None:
        self.trips = 0
        self.asking: set[socket.socket] = set()
        super().__init__(targets)

    def passes(self, source: socket.socket, sink: socket.socket) -> None:
        if source.getsockname()[1] not in self.ports:
            self.asking.discard(sink)
        elif source not in self.asking:
            self.asking.add(source)
            self.trips += 1


def round_trips(proxy: CountingProxy, clients: Clients) -> Rows:
    """Of the first node, which is behind the proxy."""

    def call(caller: Caller) -> None:
        with caller.connect() as link:
            assert caller.call(link), failures

    def counted(work: Callable[[], None]) -> tuple[int, float]:
        before, began = proxy.trips, time.monotonic()
        work()
        return proxy.trips - before, time.monotonic() - began

    def cost(caller: Caller, change: Caller | None = None) -> str:
        costs = []
        for _ in range(7):
            if change:
                call(change)
            # What the last call has left in the background is not part of this one.
            time.sleep(0.2)
            trips, seconds = counted(partial(call, caller))
            costs.append(trips - seconds * idle_trips / idle_seconds)
        return f"{median(costs):.0f}"

    # With two keys, the first client always signs with the same one, and keeps its lease.
    sign, create = replace(clients, keys=2).caller(SIGN), clients.caller(CREATE)
    call(sign)
    call(create)
    time.sleep(1)
    idle_trips, idle_seconds = counted(partial(time.sleep, 2))
    yield "round trips for a new key, with the backup that it awaits", cost(create)
    yield "round trips for a signature", cost(sign)
    yield "the same after a new key on its node", cost(sign, create)
    yield "the same after a new key on the other node", cost(sign, clients.caller(CREATE, 1))


def locked_queries(database: Database, site: Production) -> Rows:
    """PostgreSQL logs each query with its transaction's id, which is 0 until that has locked a row."""
    database.sql("ALTER SYSTEM SET log_line_prefix = 'xid %x '; ALTER SYSTEM SET log_statement = 'all'; SELECT pg_reload_conf()")

    def queries(command: str, code: int = 0) -> int:
        with open(database.folder / f"{database.primary}.log", "rb") as log:
            log.seek(0, 2)
            site.sh(command, code)
            return len(re.findall(rb"(?m)^xid [1-9]\d* LOG: +(?:execute|statement)", log.read()))

    # The command's logins are recorded under the lock, whatever the file has.
    logins = queries(site.apply_command("small", KEYS) + " --dry-run")
    command = site.apply_command("small", KEYS + APPLIED_KEYS)
    yield "queries under the write lock while `apply` only rehearses", f"{max(0, queries(command + ' --dry-run') - logins):,}"
    yield "the same while it rehearses and stores its request", f"{max(0, queries(command, NEEDS_APPROVAL) - logins):,}"


def signing_times(callers: list[Caller], work: Callable[[], object]) -> list[list[float]]:
    """For each caller, how many milliseconds its signatures took meanwhile. It pauses for 50 ms between them."""
    done = threading.Event()

    def sign(caller: Caller) -> list[float]:
        times = []
        with caller.connect() as link:
            while not done.wait(0.05):
                began = time.monotonic()
                if caller.call(link):
                    times.append(1000 * (time.monotonic() - began))
        return times

    with ThreadPoolExecutor(len(callers)) as pool:
        results = pool.map(sign, callers)
        try:
            work()
        finally:
            done.set()
        return list(results)


def during_apply(site: Production, clients: Clients) -> Rows:
    """Adds APPLIED_KEYS keys to the large token. A new lease is a write, so only that signer needs the store's lock."""
    command = site.apply_command("large", KEYS + APPLIED_KEYS)
    callers = [clients.caller(SIGN), clients.newcomer()]
    votes = []

    def wait() -> None:
        votes.append(site.ask("large", command))
        waiting = site.start(*shlex.split(command), "--wait", stderr=subprocess.DEVNULL)
        time.sleep(4)
        assert waiting.poll() is None, "`apply --wait` has ended without votes"
        waiting.terminate()
        waiting.wait()

    signing_times(callers, partial(time.sleep, 1))
    before = signing_times(callers, partial(time.sleep, 2))
    waits = signing_times(callers, wait)
    votes[0]()
    applies = signing_times(callers, partial(site.sh, command))
    # The usual times are from before and after, because Java is still compiling.
    usuals = [first + last for first, last in zip(before, signing_times(callers, partial(time.sleep, 2)), strict=True)]
    for signer, usual, *others in zip(("with a lease", "that needs a new lease"), usuals, waits, applies, strict=True):
        yield f"usual time of a signature {signer}: median, worst", f"{median(usual):.1f} ms, {max(usual):,.0f} ms"
        for phase, times in zip(("asks and waits for votes", "is carried out"), others, strict=True):
            result = f"{median(times):.1f} ms ({median(times) / median(usual):.1f}), {max(times):,.0f} ms ({max(times) / max(usual):.1f})"
            yield f"a signature {signer} while `apply` {phase} (times the usual)", result


def ratio(pairs: list[tuple[float, float]]) -> str:
    return f"{median(a / b for a, b in pairs):.2f} ({median(a for a, _ in pairs):,.0f}/s to {median(b for _, b in pairs):,.0f}/s)"


def rates(small: Clients, large: Clients, peer: Clients, options: argparse.Namespace) -> Rows:
    """The three take turns, because the speed of a machine drifts. New keys come last, because they make the tokens larger."""
    for operation in SIGN, ENCRYPT, CREATE:
        everyone = [clients.callers(operation) for clients in (small, large, peer)]
        rate(everyone[1], WARM_UP[operation] * options.warm_up * len(large.ports) / 2)
        rate(everyone[0], options.seconds / 2)
        turns = [[rate(callers, options.seconds) for callers in everyone] for _ in range(options.rounds)]
        yield f"{operation} a second, to Vault's", ratio([(ours, theirs) for ours, _, theirs in turns])
        yield f"{operation} at ten times the keys and clients, to themselves", ratio([(many, few) for few, many, _ in turns])


def network(site: Production, options: argparse.Namespace) -> Rows:
    """One thread signs with a stored key through the first node's relay, in turns with one that calls the engine."""
    lib = options.dist / "lib"
    site.sh(f"cc -O2 -pthread -I/usr/include/p11-kit-1 '{SOURCES}/c/p11bench.c' -o p11bench -ldl")
    commands = (
        ["env", f"FERROHSM_REMOTE={site.home}/small.remote", "./p11bench", "-i", "-k", "-t1", f"{lib}/libferrohsm-pkcs11.so:small:any"],
        ["java", f"-Dferrohsm.native.dir={lib}/native", "-cp", f"{lib}/java/*", SOURCES / "java/org/ferrohsm/benchmarks/EngineRate.java"],
    )
    programs = [site.start(*command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) for command in commands]
    client, engine = (partial(default_mode.rate, program, "sign_p256") for program in programs)
    client(options.warm_up / 3)
    engine(1)
    turns = [(client(options.seconds / 2), engine(options.seconds / 2)) for _ in range(options.rounds)]
    for program in programs:
        program.communicate()
    yield "a network client's P-256 signatures, as a share of the engine's rate", ratio(turns)


def counts(options: argparse.Namespace) -> Rows:
    """These have a cluster of their own, because the proxy and the log of queries would slow the other parts."""
    with Database() as database, Production(options.dist) as site:
        proxy = CountingProxy(database.create().ports)
        clients = site.build(database.url("owner", proxy.ports), database.url("owner")).token("small", 2)
        if "trips" in options.only:
            yield from round_trips(proxy, clients)
        if "lock" in options.only:
            yield from locked_queries(database, site)


def speeds(column: str, peer: Clients | None, options: argparse.Namespace) -> Rows:
    with ExitStack() as stack:
        stores = [stack.enter_context(Database()).create().url("owner")] * 2 if column == CLUSTER else []
        site = stack.enter_context(Production(options.dist)).build(*stores)
        small = site.token("small")
        if {"apply", "rates"} & set(options.only):
            large = site.token("large", 10 * CLIENTS)
            rate(small.callers(SIGN), options.warm_up * len(site.ports) / 2)
            # The rates need this part too, because it fills the large token.
            yield from during_apply(site, large)
            if peer:
                yield from rates(small, replace(large, keys=10 * KEYS), peer, options)
        if "network" in options.only:
            yield from network(site, options)


def measure(options: argparse.Namespace) -> Iterator[tuple[str, str, str]]:
    """The table's cells, each with its column and its row."""
    if {"trips", "lock"} & set(options.only) and CLUSTER in options.columns:
        yield from ((CLUSTER, *cell) for cell in counts(options))
    with Home("") as home:
        peer = vault(home) if "rates" in options.only else None
        for column in options.columns:
            if {"apply", "rates", "network"} & set(options.only):
                yield from ((column, *cell) for cell in speeds(column, peer, options))
            if "size" in options.only:
                yield column, "installed size", home.sh(f"du -sm '{options.dist}'").split()[0] + " MiB"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dist", type=lambda text: Path(text).resolve(), help="a folder that `make dist` built")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS, help="the parts to measure (all)")
    parser.add_argument("--store", choices=("sqlite", "postgres"), help="measure only the server, or only the cluster")
    parser.add_argument("--seconds", type=float, default=1, help="of each turn (1)")
    parser.add_argument("--rounds", type=int, default=5, help="how many turns each has (5)")
    parser.add_argument("--warm-up", type=float, default=24, help="for how many seconds each node signs first (24)")
    options = parser.parse_args()
    options.columns = {"sqlite": [SERVER], "postgres": [CLUSTER], None: [SERVER, CLUSTER]}[options.store]
    if not (options.dist / "bin/ferrohsm").exists():
        sys.exit(f"{options.dist} has no bin/ferrohsm: give a folder that `make dist` built")
    if options.rounds < 1:
        sys.exit("--rounds must be at least 1")
    if "rates" in options.only and not shutil.which("vault"):
        sys.exit("vault is not on the PATH: `interop-tests/service/programs.sh target/service/programs` installs it for `make`")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    table: dict[str, dict[str, str]] = defaultdict(dict)
    began = time.monotonic()
    for column, what, result in measure(options):
        print(f"{time.monotonic() - began:3.0f} s, {column}: {what}: {result}", file=sys.stderr)
        table[what][column] = result
    heading("with policy 2, a place, an anchor and HTTP", *options.columns)
    for what, results in table.items():
        row(what, *(results.get(column, "") for column in options.columns))
    if failures:
        sys.exit(f"Calls failed, and were not counted: {dict(failures)}")


if __name__ == "__main__":
    main()
