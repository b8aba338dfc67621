# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Compares PostgreSQL (TLS, a synchronous standby) with SQLite on this machine. `make cluster-bench` runs it."""
import argparse
import collections
import contextlib
import statistics
import threading
import time
from pathlib import Path

from database import Database
from machine import PROJECT, SO, Machine
from nodes import LIBRARY, Client, Node, at_once

WARM_UP_KEYS = 6000


def create_keys(client, seconds):
    """How long each took, until the time is up or the node is gone."""
    end, waits = time.monotonic() + seconds, []
    while (began := time.monotonic()) < end and (answer := client("create key")) != "CKR_DEVICE_REMOVED":
        assert answer == "OK", answer
        waits.append(time.monotonic() - began)
    return waits


class Benchmark:
    def __init__(self, database, machine):
        self.database, self.machine = database, machine
        machine.sh(f"cc -O2 -pthread -I/usr/include/p11-kit-1 '{PROJECT}/benchmarks/src/main/c/p11bench.c' -o p11bench -ldl")
        self.sqlite = Node(machine, "sqlite", machine.env["FERROHSM_STORE"])
        self.nodes = [Node(machine, f"node{number}", database.url("owner")) for number in range(4)]
        with self.nodes[0].shell():
            machine.sh(f"for label in demo b c d; do ferrohsm token init --label $label {SO} --pin env:PIN; done")
        self.one_node = [Client(self.nodes[0]) for _ in range(16)]
        self.four_nodes = [Client(node, slot) for slot, node in enumerate(self.nodes) for _ in range(4)]
        self.local = [Client(self.sqlite) for _ in range(16)]

    def warm_up(self):
        at_once(lambda client: [client.expect("create key") for _ in range(WARM_UP_KEYS // 4)], self.four_nodes + self.local[:4])
        for node in self.nodes[0], self.sqlite:
            self.signatures(node, "sign_p256", 1, 15)

    def thread_times(self):
        times = {}
        for part, processes in ("daemons", [node.process.pid for node in (self.sqlite, *self.nodes)]), ("PostgreSQL", self.database.processes()):
            for process in processes:
                for thread in Path(f"/proc/{process}/task").glob("*"):
                    with contextlib.suppress(OSError):
                        name = "Java's compilers" if "Compiler" in (thread / "comm").read_text() else part
                        times[name, thread] = int((thread / "schedstat").read_text().split()[0]) / 1000
        return times

    def profile(self, work):
        """Microseconds of processor time by part, for each of the operations that `work` counts."""
        before, commits = self.thread_times(), self.commits()
        count = work()
        parts = collections.Counter()
        for key, micros in self.thread_times().items():
            parts[key[0]] += (micros - before.get(key, 0)) / count
        commits = self.commits() - commits
        return count, ", ".join(f"{name} {micros:.0f} µs" for name, micros in parts.items()) + f"; {commits / count:.2f} commits in PostgreSQL"

    def commits(self):
        return int(self.database.sql("SELECT commits FROM ferrohsm.state"))

    def signatures(self, node, operation, threads, seconds):
        """Per second, with one thread and then with `threads`."""
        with node.shell():
            lines = self.machine.sh(f"./p11bench -s {seconds} -t {threads} -o {operation} '{LIBRARY}':demo:$PIN").splitlines()
        return [float(line.split()[-1].removesuffix("/s")) for line in lines if line.startswith(operation)]

    def signing(self, seconds, rounds):
        for operation in "sign_p256", "sign_rsa2048":
            rates = [[self.signatures(node, operation, 16, seconds) for node in (self.nodes[0], self.sqlite)] for _ in range(rounds)]
            for index, threads in enumerate(("1 thread", "16 threads")):
                ratio, remote, local = statistics.median_low((a[index] / b[index], a[index], b[index]) for a, b in rates)
                print(f"{operation}, {threads}: PostgreSQL {remote:.0f}/s, SQLite {local:.0f}/s, ratio {ratio:.2f},"
                      f" {1e6 / remote - 1e6 / local:.0f} µs more", flush=True)
        for query in "SELECT 1", "SELECT * FROM ferrohsm.state WHERE one":
            self.database.sh("cat >query", query)
            report = self.database.sh(f"pgbench -n -M prepared -T 2 -f query -p {self.database.primary} postgres")
            print(f"pgbench, {query}:", *(line.split("= ")[1] for line in report.splitlines() if "latency" in line))

    def creation(self, seconds, rounds):
        setups = {"1 node, 1 client": self.one_node[:1], "1 node, 16 clients": self.one_node, "4 nodes, 4 tokens, 16 clients": self.four_nodes,
                  "SQLite, 1 client": self.local[:1], "SQLite, 16 clients": self.local}
        results = {name: [] for name in setups}
        for _ in range(rounds):
            for name, clients in setups.items():
                results[name].append(self.profile(lambda: sum(at_once(lambda client: len(create_keys(client, seconds)), clients))))
        base, _ = statistics.median_low(results["1 node, 1 client"])
        for name, each in results.items():
            count, profile = statistics.median_low(each)
            print(f"keys created, {name}: {count / seconds:.0f}/s, ratio {count / base:.2f}; {profile}", flush=True)

    def node_killed(self, seconds):
        threading.Timer(seconds / 2, self.nodes[3].kill).start()
        survivors = at_once(lambda client: create_keys(client, seconds), self.four_nodes)[:12]
        print(f"longest write on the other nodes while one is killed: {max(map(max, survivors)):.2f} s")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=2, help="of each measurement")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    with Database() as database, Machine() as machine:
        benchmark = Benchmark(database.create(), machine)
        benchmark.warm_up()
        benchmark.signing(options.seconds, options.rounds)
        benchmark.creation(options.seconds, options.rounds)
        benchmark.node_killed(options.seconds)


if __name__ == "__main__":
    main()
