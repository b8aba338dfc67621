#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""programs.py DIST SOFTHSM: times whole programs in a new home with default settings, and prints a Markdown table."""
import glob
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PIN = "benchmark-1234"
FIRST_RUNS = int(os.environ.get("FIRST_RUNS", 5))
LATER_RUNS = int(os.environ.get("LATER_RUNS", 31))
# Between the first program and the later ones, as when a person types them.
PAUSE_SECONDS = 4
LINGER_SECONDS = 5
TIMEOUT_SECONDS = 120
SOCKET_FOLDERS = [name % os.geteuid() for name in ("/run/user/%d/ferrohsm-private", "/dev/shm/ferrohsm-%d", "/tmp/ferrohsm-%d")]

DIST, SOFTHSM = map(os.path.realpath, sys.argv[1:])
OURS = DIST + "/lib/libferrohsm-pkcs11.so"


def run(*command):
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} failed:\n{done.stderr}")
    return done.stdout


def wait_until(condition, what):
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            sys.exit("timed out waiting for " + what)
        time.sleep(0.05)


def stop_daemon():
    run(DIST + "/bin/ferrohsm", "daemon", "--stop")


def public_key(module):
    return os.path.abspath(os.path.basename(module) + ".pub")


def prepare(home):
    kept = {name: os.environ[name] for name in ("PATH", "JAVA_HOME", "FERROHSM_JAVA_HOME") if name in os.environ}
    os.environ.clear()
    # Naming the store and the configuration keeps a daemon of the machine out of it.
    os.environ.update(
        kept, HOME=home, FERROHSM_STORE=f"sqlite:{home}/store.db", FERROHSM_CONF=f"{home}/ferrohsm.conf",
        SOFTHSM2_CONF=f"{home}/softhsm2.conf", SSH_AUTH_SOCK=f"{home}/agent", SSH_ASKPASS=f"{home}/askpass",
        SSH_ASKPASS_REQUIRE="force", GIT_CONFIG_NOSYSTEM="1")
    os.chdir(home)
    os.mkdir("softhsm")
    Path("ferrohsm.conf").touch()
    Path("softhsm2.conf").write_text(f"directories.tokendir = {home}/softhsm\n")
    Path("askpass").write_text(f"#!/bin/sh\necho {PIN}\n")
    os.chmod("askpass", 0o700)
    Path(".gitconfig").write_text("[user]\nname = bench\nemail = bench@example.org\n[gpg]\nformat = ssh\n")
    run("git", "init", "-q")
    for module in OURS, SOFTHSM:
        run("pkcs11-tool", "--module", module, "--init-token", "--slot-index", "0", "--label", "bench", "--so-pin", PIN)
        login = ("pkcs11-tool", "--module", module, "--token-label", "bench", "--login", "--pin", PIN)
        run(*login, "--login-type", "so", "--so-pin", PIN, "--init-pin")
        run(*login, "--keypairgen", "--key-type", "EC:prime256v1", "--id", "01")
        Path(public_key(module)).write_text(read_keys(module))


def list_slots(module):
    run("pkcs11-tool", "--module", module, "-L")


def read_keys(module):
    return run("ssh-keygen", "-D", module)


def log_in(module):
    run("pkcs11-tool", "--module", module, "--token-label", "bench", "--login", "--pin", PIN, "-O")


def commit(module):
    run("git", "commit", "-q", "--allow-empty", "-m", "signed", "-S" + public_key(module))


def milliseconds(program, module):
    start = time.perf_counter()
    program(module)
    return 1000 * (time.perf_counter() - start)


def row(name, program, reset):
    first = []
    for _ in range(FIRST_RUNS):
        reset()
        first.append(milliseconds(program, OURS))
    time.sleep(PAUSE_SECONDS)
    pairs = [(milliseconds(program, OURS), milliseconds(program, SOFTHSM)) for _ in range(LATER_RUNS)]
    ours, theirs = map(statistics.median, zip(*pairs))
    print(f"| {name} | {statistics.median(first):.0f} | {ours:.1f} | {theirs:.1f} | {ours / theirs:.2f} |", flush=True)


def commits():
    """git signs through ssh-agent, which logs in once, when `ssh-add -s` gives it the token."""
    agents = []

    def stop_agent():
        while agents:
            agents[-1].terminate()
            agents.pop().wait(TIMEOUT_SECONDS)

    def restart():
        stop_agent()
        stop_daemon()
        agents.append(subprocess.Popen(
            ["ssh-agent", "-D", "-a", os.environ["SSH_AUTH_SOCK"], "-P", f"{OURS},{SOFTHSM}"], stdout=subprocess.DEVNULL))
        wait_until(lambda: os.path.exists("agent"), "ssh-agent")
        for module in OURS, SOFTHSM:
            run("ssh-add", "-s", module)

    try:
        row("`git commit -S`, after `ssh-add -s`", commit, restart)
    finally:
        stop_agent()


def is_running(process):
    try:
        return bool(Path(f"/proc/{process}/cmdline").read_bytes())
    except OSError:
        return False


def twenty_at_once():
    stop_daemon()
    Path("ferrohsm.conf").write_text(f"daemon.linger-seconds = {LINGER_SECONDS}\n")
    start = time.monotonic()
    programs = [subprocess.Popen(["pkcs11-tool", "--module", OURS, "-L"], stdout=subprocess.PIPE) for _ in range(20)]
    errors = sum(b"bench" not in program.communicate()[0] or program.returncode != 0 for program in programs)
    end = time.monotonic()
    logs = {log: log.read_text() for folder in SOCKET_FOLDERS for log in Path(folder).glob("*.log")}
    daemons = {text.split()[0]: log for log, text in logs.items() if os.environ["FERROHSM_STORE"] in text}
    print(f"\nTwenty first starts at once: {1000 * (end - start):.0f} ms in all; daemons: {len(daemons)}; errors: {errors}.")
    wait_until(lambda: not any(map(is_running, daemons)), "the daemon to exit")
    left = [name for log in daemons.values() for name in glob.glob(str(log.with_suffix(".*")))]
    print(f"With `daemon.linger-seconds = {LINGER_SECONDS}` it exits after {time.monotonic() - end:.1f} s; files left: {len(left)}.")
    return len(daemons) == 1 and not errors and not left


def main():
    home = tempfile.mkdtemp()
    try:
        prepare(home)
        print("| ms | first | later | SoftHSM2 | later / SoftHSM2 |\n|---|---|---|---|---|")
        row("`pkcs11-tool -L`", list_slots, stop_daemon)
        row("`ssh-keygen -D`", read_keys, stop_daemon)
        commits()
        row("`pkcs11-tool --login -O`", log_in, stop_daemon)
        return 0 if twenty_at_once() else 1
    finally:
        stop_daemon()
        shutil.rmtree(home)


sys.exit(main())
