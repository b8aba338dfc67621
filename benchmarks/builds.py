#!/usr/bin/python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the embedded libraries of several builds with that of the first, using p11bench's operations.

A process can hold only one build, and a virtual machine's speed changes from one second to the next. So each build gets a process,
and they take turns of 20 ms. A process is stopped between its turns, or its JIT compiler would work in the others' time.
"""
import argparse
import os
import select
import signal
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path
from statistics import median

# Creating objects comes last, because faster builds would have more of them to search.
OPERATIONS = ("sign_rsa2048,sign_p256,sign_p384,sign_ed25519,hmac_sha256_1k,gcm_1k,gcm_16k,cbcpad_1k,sha256_1k,random_32,open_session,"
              "session_info,gen_p256_session,gen_p256_token,find_by_id,create_token,create_session")
PIN = "benchmark-1234"
TURN_SECONDS = 0.02
TIMEOUT_SECONDS = 120


class Build:
    """p11bench with one build's library and a new token."""

    def __init__(self, p11bench: Path, dist: Path) -> None:
        home = tempfile.mkdtemp(dir=p11bench.parent)
        env = {"PATH": os.environ["PATH"], "HOME": home, "FERROHSM_STORE": f"sqlite:{home}/store.db", "FERROHSM_MODE": "embedded"}
        library = dist.resolve() / "lib/libferrohsm-pkcs11.so"
        for options in ("--init-token --slot 0 --label bench", f"--login --login-type so --init-pin --pin {PIN}"):
            subprocess.run(["pkcs11-tool", "--module", library, "--so-pin", PIN, *options.split()],
                           env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS, check=True)
        self.process = subprocess.Popen([p11bench, "-i", "-n", "1000", f"{library}:bench:{PIN}"],
                                        env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def turn(self, operation: str, seconds: float) -> tuple[float, float]:
        """Returns the number of calls and the seconds that they took."""
        assert self.process.stdin and self.process.stdout
        start = time.monotonic()
        self.process.send_signal(signal.SIGCONT)
        print(operation, seconds, file=self.process.stdin, flush=True)
        answered = select.select([self.process.stdout], [], [], TIMEOUT_SECONDS)[0]
        rate = self.process.stdout.readline() if answered else ""
        self.process.send_signal(signal.SIGSTOP)
        if not rate:
            sys.exit(f"p11bench did not finish {operation}")
        elapsed = time.monotonic() - start
        return float(rate) * elapsed, elapsed

    def close(self) -> None:
        self.process.kill()
        self.process.wait()


def rates(builds: list[Build], operation: str, seconds: float) -> list[float]:
    """Calls per second of each build. The one that has had the least time goes next."""
    calls, spent = [0.0] * len(builds), [0.0] * len(builds)
    while min(spent) < seconds:
        index = spent.index(min(spent))
        count, elapsed = builds[index].turn(operation, TURN_SECONDS)
        calls[index] += count
        spent[index] += elapsed
    return [count / elapsed for count, elapsed in zip(calls, spent)]


def one_round(p11bench: Path, options: argparse.Namespace, ratios: dict[str, dict[tuple[int, str], list[float]]]) -> None:
    with ExitStack() as stack:
        builds = []
        for dist in options.dists:
            builds.append(Build(p11bench, dist))
            stack.callback(builds[-1].close)
            builds[-1].turn("session_info", 0)
        for operation in options.operations.split(","):
            for build in builds:
                # Lets p11bench prepare the operation without running it.
                build.turn(operation, 0)
            for phase in ("first", "next"):
                baseline, *others = rates(builds, operation, options.seconds)
                for index, rate in enumerate(others, 1):
                    ratios[operation].setdefault((index, phase), []).append(rate / baseline)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dists", metavar="DIST", type=Path, nargs="+", help="a folder that `make dist` built; at least two")
    parser.add_argument("--operations", default=OPERATIONS, help="p11bench's names, separated by commas")
    parser.add_argument("--rounds", type=int, default=5, help="how often to start new processes (5)")
    parser.add_argument("--seconds", type=float, default=1.5, help="how long each of an operation's two phases lasts (1.5)")
    options = parser.parse_args()
    if len(options.dists) < 2:
        parser.error("give at least two builds")
    for dist in options.dists:
        if not (dist / "lib/libferrohsm-pkcs11.so").exists():
            parser.error(f"{dist} has no lib/libferrohsm-pkcs11.so: give a folder that `make dist` built")

    ratios: dict[str, dict[tuple[int, str], list[float]]] = defaultdict(dict)
    with tempfile.TemporaryDirectory() as work:
        p11bench = Path(work, "p11bench")
        source = Path(__file__).parent / "src/main/c/p11bench.c"
        subprocess.run(["cc", "-O2", "-pthread", "-I/usr/include/p11-kit-1", source, "-o", p11bench, "-ldl"], timeout=TIMEOUT_SECONDS, check=True)
        for number in range(1, options.rounds + 1):
            one_round(p11bench, options, ratios)
            print(f"finished round {number}", file=sys.stderr)

    columns = sorted(next(iter(ratios.values())))
    print(f"Rates divided by that of {options.dists[0]}: the median of {options.rounds} rounds, and their range.\n")
    print("| operation |", " | ".join(f"{options.dists[index]}, {phase} {options.seconds} s" for index, phase in columns), "|")
    print("|---" * (len(columns) + 1) + "|")
    for operation, row in ratios.items():
        print(f"| {operation} |", " | ".join(f"{median(row[c]):.2f} ({min(row[c]):.2f} to {max(row[c]):.2f})" for c in columns), "|")


if __name__ == "__main__":
    main()
