# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Compares PostgreSQL (TLS, a synchronous standby) with SQLite on this machine. `make cluster-bench` runs it."""
import argparse
import statistics
import threading
import time

from database import Database
from machine import PROJECT, SO, Machine
from nodes import LIBRARY, Client, Node, at_once

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--seconds", type=float, default=5, help="of each measurement")
parser.add_argument("--rounds", type=int, default=3)
parser.add_argument("--many", type=int, default=0, help="measure only tokens of 1,000 up to this many keys")
options = parser.parse_args()


def signatures(node):
    """Per second, with 1 and with 16 threads."""
    with node.shell():
        lines = machine.sh(f"./p11bench -s {options.seconds} -t 16 -o sign_p256 '{LIBRARY}':demo:$PIN").splitlines()
    return [float(line.split()[-1].removesuffix("/s")) for line in lines if line.startswith("sign_p256")]


def create_keys(client):
    """How long each took."""
    end, waits = time.monotonic() + options.seconds, []
    while (began := time.monotonic()) < end:
        client.expect("create key")
        waits.append(time.monotonic() - began)
    return waits


def create_until_killed(client):
    while client("create key") == "OK":
        pass


def commits():
    return int(database.sql("SELECT commits FROM ferrohsm.state"))


def signing(local, remote):
    rounds = [(signatures(remote), signatures(local)) for _ in range(options.rounds)]
    for index, threads in enumerate(("1 thread", "16 threads")):
        ratio, ours, theirs = statistics.median_low((a[index] / b[index], a[index], b[index]) for a, b in rounds)
        print(f"P-256 signatures, {threads}: PostgreSQL {ours:.0f}/s, SQLite {theirs:.0f}/s, ratio {ratio:.2f}", flush=True)


def creation(local, nodes):
    one_node = [Client(nodes[0]) for _ in range(16)]
    four_nodes = [Client(node, slot) for slot, node in enumerate(nodes) for _ in range(4)]
    setups = {"1 node, 1 client": one_node[:1], "1 node, 16 clients": one_node, "4 nodes, 4 tokens, 16 clients": four_nodes,
              "SQLite, 16 clients": [Client(local) for _ in range(16)]}
    results = {name: [] for name in setups}
    for _ in range(options.rounds):
        for name, clients in setups.items():
            before = commits()
            made = sum(map(len, at_once(create_keys, clients)))
            results[name].append((made / options.seconds, made / (commits() - before or made)))
    base, _ = statistics.median_low(results["1 node, 1 client"])
    for name, rounds in results.items():
        rate, shared = statistics.median_low(rounds)
        sharing = "" if name.startswith("SQLite") else f", {shared:.1f} keys per commit"
        print(f"keys created, {name}: {rate:.0f}/s, ratio {rate / base:.2f}{sharing}", flush=True)

    threading.Timer(options.seconds / 2, nodes[3].kill).start()
    survivors = at_once(lambda client: create_until_killed(client) if client in four_nodes[12:] else create_keys(client), four_nodes)[:12]
    print(f"longest write on the other nodes while one is killed: {max(map(max, survivors)):.2f} s")


def round_trip():
    database.sh("cat >query", "SELECT * FROM ferrohsm.state WHERE one")
    report = database.sh(f"pgbench -n -M prepared -T 2 -f query -p {database.primary} postgres")
    print("a bare query for the revision, by pgbench:", *(line.split("= ")[1] for line in report.splitlines() if "latency" in line))


def growth():
    program = f"java -Xmx512m -cp '{PROJECT}/benchmarks/target/classes:{PROJECT}/dist/lib/java/ferrohsm-cli.jar' org.ferrohsm.benchmarks.ManyObjects"
    for count in (10 ** power for power in range(3, len(str(options.many)))):
        for name, url in ("SQLite", f"sqlite:{machine.home}/{count}.db"), ("PostgreSQL", database.url("owner", schema=f"keys{count}")):
            print(f"{name}, {count:,} keys", machine.sh(f"for part in fill ask; do {program} $part \"$HOME\" {count} '{url}'; done"), sep="\n", flush=True)


with Database() as database, Machine() as machine:
    database.create()
    if options.many:
        growth()
    else:
        machine.sh(f"cc -O2 -pthread -I/usr/include/p11-kit-1 '{PROJECT}/benchmarks/src/main/c/p11bench.c' -o p11bench -ldl")
        sqlite = Node(machine, "sqlite", machine.env["FERROHSM_STORE"])
        cluster = [Node(machine, f"node{number}", database.url("owner")) for number in range(4)]
        with cluster[0].shell():
            machine.sh(f"for label in demo b c d; do ferrohsm token init --label $label {SO} --pin env:PIN; done")
        signing(sqlite, cluster[0])
        round_trip()
        creation(sqlite, cluster)
