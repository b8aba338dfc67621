# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""bench.py [SIGNATURES]: times shared and other keys over HTTPS, in turns."""
import contextlib
import signal
import statistics
import sys
import threading
import time

from federation import PIN, Federation
from machine import until

COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 200
ROUNDS = 3
DATA = bytes(32)
BYTES = {"Content-Type": "application/octet-stream"}


def times(url, web, label, count):
    def one():
        began = time.perf_counter()
        web.post(f"{url}/api/v1/keys/{label}/sign", data=DATA, headers=BYTES, timeout=60).raise_for_status()
        return 1000 * (time.perf_counter() - began)
    return [one() for _ in range(count)]


@contextlib.contextmanager
def frozen(site, *nodes):
    for node in nodes:
        node.signal(signal.SIGSTOP)
    yield
    for node in nodes:
        node.signal(signal.SIGCONT)
    site.await_ready("release")


@contextlib.contextmanager
def waiting_callers(site):
    done = threading.Event()

    def call():
        web = site.front.http(site.token)
        while not done.is_set():
            site.post("release", DATA, web)

    threads = [threading.Thread(target=call) for _ in range(8)]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        done.set()
        for thread in threads:
            thread.join()


def main():
    with Federation(patient=False) as site:
        front, (ams, fra, _) = site.front, site.members
        site.group("release.group", "--label release --threshold 2")
        site.share("release.group")
        front.sh(f"ferrohsm key generate --type ed25519 --label other {PIN}")
        # A limit makes every signature a transaction on each machine, as an approval does, but needs no people.
        site.govern(keys={"labels": ["release*"]}, total=1_000_000_000)
        front.sh(f"ferrohsm key generate --type ed25519 --label release-whole {PIN}")
        samples = {}

        def measure(name, label):
            samples.setdefault(name, []).extend(times(front.url, site.web, label, COUNT))

        until(lambda: site.post("release", DATA).ok)
        for label in ("release", "release-whole", "other"):
            times(front.url, site.web, label, 3 * COUNT)
        for _ in range(ROUNDS):
            measure("whole", "release-whole")
            measure("shared", "release")
            measure("other", "other")
            with frozen(site, ams):
                measure("one frozen", "release")
            with frozen(site, ams, fra), waiting_callers(site):
                time.sleep(0.5)
                measure("two frozen", "other")

    print("| Ed25519 over HTTPS | median | compared with | median | ratio |\n|---|---|---|---|---|")
    for what, name, against, base in [
        ("a shared key, 2 of 3", "shared", "a governed whole key", "whole"),
        ("the same with one member frozen", "one frozen", "all running", "shared"),
        ("another key, while 8 calls wait for two frozen members", "two frozen", "all running", "other"),
    ]:
        first, second = statistics.median(samples[name]), statistics.median(samples[base])
        print(f"| {what} | {first:.2f} ms | {against} | {second:.2f} ms | {first / second:.2f} |")


if __name__ == "__main__":
    main()
