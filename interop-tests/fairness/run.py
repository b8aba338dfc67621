#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""run.py DIST SECONDS [LOAD...]: two users sign while a third overuses their daemon, first without a PIN and then with their own.

Passes if both keep half their rate in every phase, none of their calls fails, everybody can still log in, and the log verifies.
Starts a daemon of its own in a temporary folder, and needs root to act as three users.
"""
import contextlib
import multiprocessing
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
import threading
import time

import cryptoki as ck
import loads

USERS = {"ann": 61001, "ben": 61002, "max": 61003}
SIGNERS = ("ann", "ben")
PIN = "pin-1234"
THREADS = int(os.environ.get("THREADS", 22))
SHORTEST_PHASE = 10
FORK = multiprocessing.get_context("fork")


def start(dist, name, work, *arguments):
    """Runs work(library, session, ...) in a process of the user, or of root if there is no such user."""
    def run():
        p11 = ck.Cryptoki(f"{dist}/lib/libferrohsm-pkcs11.so")
        os.setuid(USERS.get(name, 0))
        p11.call("C_Initialize", None)
        work(p11, p11.session(), *arguments)
    process = FORK.Process(target=run, daemon=True)
    process.start()
    return process


def succeeds(process):
    process.join(60)
    return process.exitcode == 0


def own_pin(name):
    return f"{name}:{PIN}".encode()


def new_key(p11, session, name):
    p11.login(session, own_pin(name))
    return p11.pair(session, ck.EC_KEY_PAIR_GEN, {ck.EC_PARAMS: ck.P256, ck.TOKEN: True}, {ck.TOKEN: True, ck.SIGN: True})


def sign(p11, session, name, count):
    key = new_key(p11, session, name)
    while True:
        p11.sign(session, key)
        count.value += 1


def overuse(p11, session, with_pin, chosen, refusals):
    seen = set()

    def repeat(load):
        while True:
            try:
                own = p11.session()
                try:
                    load(p11, own)
                finally:
                    p11.call("C_CloseSession", own)
            except (ck.Refused, OSError) as refusal:
                seen.add(str(refusal) if isinstance(refusal, ck.Refused) else "connection closed")
                refusals.value = ", ".join(sorted(seen)).encode()[:len(refusals) - 1]
                if isinstance(refusal, OSError):
                    # Spinning here would measure the kernel's scheduler, not the daemon's.
                    time.sleep(0.1)

    if with_pin:
        p11.login(session, own_pin("max"))
    refusals.value = b"none"
    for i in range(THREADS):
        threading.Thread(target=repeat, args=(chosen[i % len(chosen)],)).start()
    threading.Event().wait()


def wait_until(condition, what):
    deadline = time.monotonic() + 300
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"FAILED: gave up waiting for {what}")
        time.sleep(0.1)


def rates(counts, seconds):
    before, began = [count.value for count in counts], time.monotonic()
    time.sleep(seconds)
    return [(count.value - first) / (time.monotonic() - began) for count, first in zip(counts, before)]


def phase(dist, counts, seconds, with_pin, chosen):
    """The signers' rates under a load, and the refusals that the load met."""
    refusals = FORK.RawArray("c", 1000)
    process = None

    def running():
        nonlocal process
        # The user's own limits can refuse a new process until the last one's connections are gone.
        if process is None or not process.is_alive():
            process = start(dist, "max", overuse, with_pin, chosen, refusals)
        return refusals.value

    wait_until(running, "the third user")
    measured = rates(counts, seconds)
    process.kill()
    process.join()
    return measured, refusals.value.decode()


def measure(dist, seconds, chosen):
    """Prints the rates, and returns the checks with their results."""
    counts = [FORK.RawValue("q") for _ in SIGNERS]
    signers = [start(dist, name, sign, name, count) for name, count in zip(SIGNERS, counts)]
    wait_until(lambda: all(count.value > 1000 for count in counts), "the first signatures")
    rates(counts, min(20, seconds / 4))
    alone = rates(counts, min(20, seconds / 4))
    print(f"{'signatures a second':29}", *(f"{name} {rate:6.0f}       " for name, rate in zip(SIGNERS, alone)), "refusals of the third user")
    mixes = [("everything", chosen)] + [(load.__name__, [load]) for load in chosen]
    mixes = mixes[:max(1, seconds // (2 * SHORTEST_PHASE))]
    lowest = 1
    for with_pin in (False, True):
        for title, mix in mixes:
            measured, refusals = phase(dist, counts, seconds / 2 / len(mixes), with_pin, mix)
            ratios = [rate / base for rate, base in zip(measured, alone)]
            lowest = min(lowest, *ratios)
            print(f"{'own PIN' if with_pin else 'no PIN':8} {title:20}",
                  *(f"{name} {rate:6.0f} {ratio:5.0%} " for name, rate, ratio in zip(SIGNERS, measured, ratios)), refusals, flush=True)
    checks = {f"the lowest rate, {lowest:.0%}, is at least half": lowest >= 0.5, "no signature failed": all(each.is_alive() for each in signers)}
    for each in signers:
        each.kill()
    return checks | {
        "both can log in and store a key": all(succeeds(start(dist, name, new_key, name)) for name in SIGNERS),
        "the shared user PIN works": succeeds(start(dist, "ann", ck.Cryptoki.login, PIN.encode())),
        "the SO PIN works": succeeds(start(dist, "root", ck.Cryptoki.login, PIN.encode(), ck.SO)),
    }


def ferrohsm(dist, *arguments):
    return subprocess.run([f"{dist}/bin/ferrohsm", *arguments], env=os.environ | {"FERROHSM_MODE": "embedded", "PIN": PIN},
                          stdout=subprocess.DEVNULL, timeout=600)


@contextlib.contextmanager
def daemon(dist, folder):
    socket = folder / "run/daemon.sock"
    (folder / "conf").write_text(f"daemon.allow = {' '.join(map(str, USERS.values()))}\n")
    for name in [name for name in os.environ if name.startswith(("XDG_", "FERROHSM_"))]:
        del os.environ[name]
    os.environ.update(HOME=str(folder), FERROHSM_CONF=str(folder / "conf"), FERROHSM_SOCKET=str(socket), FERROHSM_MODE="daemon")
    ferrohsm(dist, "token", "init", "--label", "shared", "--so-pin", "env:PIN", "--pin", "env:PIN").check_returncode()
    for name in USERS:
        ferrohsm(dist, "user", "add", name, "--so-pin", "env:PIN", "--new-pin", "env:PIN").check_returncode()
    # The heap that Java takes on a machine with 2 GB.
    with open(folder / "log", "w") as log:
        process = subprocess.Popen([f"{dist}/bin/ferrohsm", "daemon"], env=os.environ | {"FERROHSM_JAVA_OPTIONS": "-Xmx512m"}, stderr=log)
    try:
        wait_until(socket.exists, "the daemon")
        yield
    finally:
        process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(60)
        process.kill()
        print(*dict.fromkeys((folder / "log").read_text().splitlines()), sep="\n")


def main(dist, seconds, *names):
    if os.geteuid() != 0:
        sys.exit("run this as root: it acts as three users")
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    # All processes share a group that owns nothing but the socket.
    os.setgroups([])
    os.setgid(USERS["ann"])
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o750)
        with daemon(dist, pathlib.Path(folder)):
            checks = measure(dist, int(seconds), [getattr(loads, name) for name in names] or loads.ALL)
        checks["the audit log verifies"] = ferrohsm(dist, "audit", "verify").returncode == 0
    for check, passed in checks.items():
        print("ok    " if passed else "FAILED", check)
    print("PASSED" if all(checks.values()) else "FAILED")
    return 0 if all(checks.values()) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 2 else __doc__)
