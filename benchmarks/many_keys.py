# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Measures how the costs of a token grow with its keys, on both stores, and draws them. `make many-keys` runs it."""
import argparse
import re
import subprocess
import tempfile

import matplotlib
from matplotlib.figure import Figure

from database import Database
from machine import PROJECT

CLASS_PATH = f"{PROJECT}/benchmarks/target/classes:{PROJECT}/dist/lib/java/ferrohsm-cli.jar"
# A line of ManyObjects' output, and its title.
PANELS = (("the first search after the login", "First search after login (ms)"),
          ("a search by CKA_ID", "Search by id, warm (µs)"),
          ("memory of the process at most, then", "Peak memory (MiB)"),
          ("verifying all", "Verifying all keys (ms, logarithmic)"))


def run(part, folder, count, url):
    """The figures that ManyObjects prints, by name."""
    lines = subprocess.run(["java", "-Xmx512m", "-cp", CLASS_PATH, "org.ferrohsm.benchmarks.ManyObjects", part, folder, str(count), url],
                           check=True, stdout=subprocess.PIPE, text=True, timeout=7200).stdout
    print(lines, end="", flush=True)
    return {name: float(value.replace(",", "")) for name, value, _ in (line.rsplit(None, 2) for line in lines.splitlines())}


def round_trip(database, host):
    report = database.sh(f"pgbench -h {host} -n -M prepared -T 3 -f - -p {database.primary} postgres", "SELECT 1")
    print(f"SELECT 1 in pgbench: {float(re.search(r'latency average = ([0-9.]+)', report)[1]) * 1000:.0f} us", flush=True)


def draw(counts, results, file):
    matplotlib.rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "growth", "axes.spines.top": False, "axes.spines.right": False})
    figure = Figure(figsize=(9, 6), layout="constrained")
    for axes, (name, title) in zip(figure.subplots(2, 2).flat, PANELS):
        for (store, figures), marker in zip(results.items(), "os"):
            axes.plot(counts, [each[name] for each in figures], marker=marker, label=store)
        axes.set(title=title, xscale="log", xlabel="keys in the token", xticks=counts)
        if "logarithmic" in title:
            axes.set_yscale("log")
        else:
            axes.set_ylim(0, 1.1 * axes.get_ylim()[1])
        axes.minorticks_off()
        axes.grid(alpha=0.25)
        for axis in axes.xaxis, axes.yaxis:
            axis.set_major_formatter("{x:,.0f}")
    figure.axes[2].legend(loc="lower right")
    figure.savefig(file, metadata={"Date": None})


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--many", type=int, default=1_000_000, help="keys in the largest token")
    counts = [10 ** power for power in range(3, len(str(parser.parse_args().many)))]
    results = {"SQLite": [], "PostgreSQL": []}
    with Database() as database, tempfile.TemporaryDirectory() as folder:
        # "Warm" means that the keys are in the server's cache, which holds only 128 MB by default.
        database.create("shared_buffers = 2GB")
        for count in counts:
            for store, url in zip(results, (f"sqlite:{folder}/{count}.db", database.socket_url("owner", f"keys{count}"))):
                print(f"{store}, {count:,} keys", flush=True)
                run("fill", folder, count, url)
                # Otherwise the server would do this during the measurement.
                database.sql("VACUUM ANALYZE; CHECKPOINT")
                results[store].append(run("ask", folder, count, url))
        round_trip(database, database.folder)
        print("PostgreSQL again, over TCP and TLS", flush=True)
        run("ask", folder, count, database.url("owner", schema=f"keys{count}"))
        round_trip(database, "127.0.0.1")
    draw(counts, results, PROJECT / "target/many-keys.svg")


if __name__ == "__main__":
    main()
