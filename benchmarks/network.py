# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Measures network clients with stored keys on three nodes and PostgreSQL. `make bench WHAT=network` runs it."""

import argparse
import contextlib
import json
import os
import re
import socket
import statistics
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from machine import PROJECT, until
from nodes import LIBRARY
from signers import JavaProvider, Library, Load
from testbed import ADDRESSES, HERE, PORT, Dialogue, Host, Server, Testbed, isolate

ONE_WAY_MICROSECONDS = 1000
P256, RSA = "sign_p256", "sign_rsa2048"
# For each line, the rate of exchanges of one byte in a row.
PINGS = """import socket, sys, time
link = socket.create_connection((sys.argv[1], int(sys.argv[2])))
for line in sys.stdin:
    began, count = time.monotonic(), 0
    while (passed := time.monotonic() - began) < float(line):
        count += link.send(b"?") and len(link.recv(1))
    print(count / passed, flush=True)"""

Rate = Callable[[float], float]


def row(what: str, result: str) -> None:
    print(f"| {what} | {result} |")


class DistantTestbed(Testbed):
    """Every host is behind a link with a delay."""

    def plug_in(self, host: Host) -> None:
        far = f"{host.name}-far"
        self.machine.start("./delay", host.name, far, str(ONE_WAY_MICROSECONDS))
        until(lambda: far in dict(socket.if_nameindex()).values())
        self.sh(f"ip link set {far} netns {host.name}; ip link set {host.name} up; ip route add {host.address} dev {host.name}")
        host.sh(f"ip address add {host.address} dev {far}; ip link set {far} up; ip route add 10.0.0.0/24 dev {far}")


class Speed:
    def __init__(self, bed: Testbed, seconds: float, rounds: int) -> None:
        self.bed, self.seconds, self.rounds = bed, seconds, rounds
        self.node = bed.nodes[0]
        bed.enrol("speed", "sign,create", "*")
        self.host = bed.host("speed", self.node)
        self.local = self.program(
            "nsenter", f"--net=/proc/{os.getpid()}/ns/net", "env", "FERROHSM_REMOTE=", f"FERROHSM_CONF={self.node.env['FERROHSM_CONF']}"
        )
        self.loopback = self.program("nsenter", f"--net=/proc/{os.getpid()}/ns/net")
        self.distant = self.program()
        self.crowd = self.program(threads=16)

    def program(self, *prefix: str, threads: int = 1) -> Callable[[str, float], float]:
        machine = self.bed.machine
        dialogue = Dialogue(
            self.host, *prefix, machine.home / "p11bench", "-i", "-k", f"-t{threads}", f"{LIBRARY}:demo:{machine.env['PIN']}"
        )
        return lambda operation, seconds: float(dialogue(f"{operation} {seconds}"))

    def pings(self) -> Rate:
        with socket.create_server((self.node.address, 0)) as listener:
            dialogue = Dialogue(self.host, sys.executable, "-c", PINGS, *map(str, listener.getsockname()))
            link, _ = listener.accept()

        def echo() -> None:
            with link:
                while data := link.recv(1):
                    link.send(data)

        threading.Thread(target=echo, daemon=True).start()
        return lambda seconds: float(dialogue(str(seconds)))

    def compare(self, what: str, ours: Rate, base: Rate) -> None:
        """The two take turns, so that their ratio holds when the machine's speed drifts."""
        turns = [(ours(self.seconds), base(self.seconds)) for _ in range(self.rounds)]
        ratio, first, second = statistics.median_low((a / b, a, b) for a, b in turns)
        row(what, f"{ratio:.2f} ({first:,.0f}/s to {second:,.0f}/s)")

    def round_trips(self) -> None:
        """Each request is one packet with the flag PSH."""
        self.distant(P256, 0.1)
        with self.bed.filtering(f"ip saddr {self.host.address} tcp dport {PORT} tcp flags & psh == psh counter"):
            signatures = self.distant(P256, 2 * self.seconds) * 2 * self.seconds
            rule = json.loads(self.bed.sh("nft --json list chain ip wall inbound"))["nftables"][-1]["rule"]
        row("round trips for each signature in a loop", f"{rule['expr'][-1]['counter']['packets'] / signatures:.2f}")

    def profile(self, what: str, rate: Rate) -> None:
        def microseconds() -> list[float]:
            parts = [self.node.relay.pid], [self.node.process.pid], self.bed.database.processes()
            return [sum(processor_microseconds(process) for process in part) for part in parts]

        before = microseconds()
        signatures = rate(2 * self.seconds) * 2 * self.seconds
        relay, daemon, database = ((end - start) / signatures for start, end in zip(before, microseconds(), strict=True))
        row(f"processor time for each signature, {what}", f"relay {relay:.0f} µs, daemon {daemon:.0f} µs, PostgreSQL {database:.0f} µs")

    def run(self, warm_up: float) -> None:
        for program in self.loopback, self.local, self.crowd:
            program(P256, warm_up / 4)
            program(RSA, warm_up / 12)
        self.round_trips()
        for operation, name in (P256, "P-256"), (RSA, "RSA-2048"):
            self.compare(
                f"{name}, one thread over loopback, to the local socket",
                partial(self.loopback, operation),
                partial(self.local, operation),
            )
        self.compare("P-256 with 2 ms of round trip, to pings in a row", partial(self.distant, P256), self.pings())
        self.compare("16 threads there, to one", partial(self.crowd, P256), partial(self.distant, P256))
        for what, program in ("local socket", self.local), ("2 ms, one thread", self.distant), ("2 ms, 16 threads", self.crowd):
            self.profile(f"P-256, {what}", partial(program, P256))
        self.host.close()


def processor_microseconds(process: int | str) -> float:
    with contextlib.suppress(OSError):
        user, system = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) * 1e6 / os.sysconf("SC_CLK_TCK")
    return 0


def node_in_use(host: Host) -> Server:
    """The node that got the last request. The Java provider also has an idle connection for listing tokens, often to another node."""
    by_idle_time: dict[int, Server] = {}
    for node in host.bed.nodes:
        for connection in host.sh(f"ss -HOitn state established dst {node.address}:{PORT}").splitlines():
            # ss omits a time of zero.
            milliseconds = re.search(r"lastsnd:(\d+)", connection)
            by_idle_time[int(milliseconds[1]) if milliseconds else 0] = node
    return by_idle_time[min(by_idle_time)]


def faults(bed: Testbed, kills: int, restarts: int) -> int:
    """Returns how many signatures failed."""
    for node in bed.nodes:
        # From now on, how fast a node starts matters more than how fast it signs.
        node.env["FERROHSM_JAVA_OPTIONS"] = "-XX:TieredStopAtLevel=1"
    with (
        Load(Library(bed), pause=0.002) as library,
        Load(JavaProvider(bed), pause=0.002) as java,
        ThreadPoolExecutor(len(ADDRESSES)) as pool,
    ):
        loads = library, java
        starting = {node: pool.submit(node.start) for node in bed.nodes}
        for number in range(kills):
            for load in loads:
                load.await_more(2)
            # Each kill hits a node that is in use, and leaves at least one other that is ready.
            node = node_in_use(loads[number % 2].signer.host)
            starting[node].result()
            until(lambda node=node: any(each.done() for other, each in starting.items() if other is not node))
            (node.kill_door if number // 2 % 2 else node.kill_daemon)()
            starting[node] = pool.submit(node.start)
        for each in starting.values():
            each.result()
        for node in bed.nodes * restarts:
            node.stop()
            node.start()
        for load in loads:
            load.await_more(2)
    for load in loads:
        row(
            f"failed signatures of {load.signer.name} in {kills} kills and {restarts} rolling restarts",
            f"{len(load.errors)} of {load.signatures + len(load.errors):,}; the slowest took {load.longest:.1f} s",
        )
    for error in (library.errors + java.errors)[:5]:
        print(error, file=sys.stderr)
    return len(library.errors + java.errors)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=1, help="of each measurement")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--kills", type=int, default=100)
    parser.add_argument("--restarts", type=int, default=10, help="of all nodes, one after the other")
    options = parser.parse_args()
    isolate()
    with DistantTestbed() as bed:
        bed.build()
        bed.sh(f"""cc -O2 '{HERE}/delay.c' -o delay
            cc -O2 -pthread -I/usr/include/p11-kit-1 '{PROJECT}/benchmarks/src/main/c/p11bench.c' -o p11bench -ldl""")
        print("| | measured |\n|---|---|")
        Speed(bed, options.seconds, options.rounds).run(warm_up=36 * options.seconds)
        return 1 if faults(bed, options.kills, options.restarts) else 0


if __name__ == "__main__":
    sys.exit(main())
