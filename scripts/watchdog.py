#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""watchdog.py MAVEN...: runs a build, and ends it with a report if Maven says nothing for SILENCE seconds.

JUnit's timeouts do not cover jqwik's properties, and Surefire's is for a whole module and names no test.
"""
import contextlib
import os
import re
import select
import signal
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

# Several times what the slowest test class takes on two busy cores.
DEFAULT_SILENCE = "900"
STACK_SECONDS = 60
GRACE_SECONDS = 10
STACK_LINES = 20
COMMAND_WIDTH = 200
# A test may print without an end of line, so that Maven's words begin anywhere in a line.
MAVEN = re.compile(r"\[(INFO|WARNING|ERROR)] ")
STARTED = re.compile(r"\[INFO] Running (\S+)$")
ENDED = re.compile(r"] Tests run: .* -- in (\S+)$")


class Process(NamedTuple):
    pid: int
    depth: int
    command: str

    def java(self) -> Path | None:
        """The program, if it is Java. Its path may have blanks, but no option as `sh -c` has."""
        program = re.match(r"(/((?! -).)*?/)?java(?= )", self.command)
        return Path(program[0]) if program else None


def say(text: str) -> None:
    print(text, flush=True)


def follow(output: int, limit: int, running: Counter[str]) -> bool:
    """Copies the output and counts the classes that are running. False if there was no line of Maven's for that long."""
    deadline = time.monotonic() + limit
    rest = b""
    while (left := deadline - time.monotonic()) > 0 and select.select([output], [], [], left)[0]:
        chunk = os.read(output, 1 << 16)
        if not chunk:
            return True
        sys.stdout.buffer.write(chunk)
        sys.stdout.flush()
        *lines, rest = (rest + chunk).split(b"\n")
        for line in (each.decode(errors="replace") for each in lines):
            running.update(STARTED.findall(line))
            running.subtract(ENDED.findall(line))
            if MAVEN.search(line):
                deadline = time.monotonic() + limit
    return False


def process_tree(root: int) -> list[Process]:
    """The process and its descendants, each after its parent."""
    table = subprocess.run(["ps", "-A", "-ww", "-o", "pid=,ppid=,args="], capture_output=True, errors="replace", check=True).stdout
    rows = [(int(pid), int(parent), command) for pid, parent, command in re.findall(r"^ *(\d+) +(\d+) (.*)", table, re.MULTILINE)]

    def below(process: Process) -> Iterator[Process]:
        yield process
        for pid, parent, command in rows:
            if parent == process.pid:
                yield from below(Process(pid, process.depth + 1, command))

    return [each for pid, _, command in rows if pid == root for each in below(Process(pid, 0, command))]


def threads(java: Path, pid: int) -> str:
    """By the jstack of the process's own JDK."""
    try:
        return subprocess.run([java.with_name("jstack"), str(pid)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace",
                              timeout=STACK_SECONDS, check=False).stdout
    except (OSError, subprocess.TimeoutExpired) as error:
        return str(error)


def report(limit: int, running: Counter[str], processes: list[Process]) -> None:
    """test-progress.sh shows what follows an [ERROR], and keeps the rest for the log."""
    dumps = {each.pid: threads(java, each.pid) for each in processes[1:] if (java := each.java())}
    for pid, dump in dumps.items():
        say(f"\n[INFO] All threads of process {pid}:\n{dump}")
    say("\n[ERROR] The processes of the build:")
    for each in processes:
        say(f"{'  ' * each.depth}{each.pid} {each.command[:COMMAND_WIDTH]}")
    for pid, dump in dumps.items():
        main = dump.partition('\n"main" ')[2].partition("\n\n")[0]
        own = [line for line in main.splitlines()[1:] if not re.search(r"at (org\.junit|net\.jqwik|org\.apache\.maven)\.", line)]
        say("\n".join([f"[ERROR] The main thread of process {pid}:", *(own or dump.splitlines())[:STACK_LINES]]))
    say(f"[ERROR] Maven has said nothing for {limit} seconds (SILENCE), so the build is ended. The log has all threads.")
    say(f"[ERROR] Test classes that have not ended: {', '.join(+running) or 'none'}")


def kill(processes: list[Process]) -> None:
    """The JVMs first: the scripts that run the tests' servers then stop them, and delete their files."""
    send_kill(each for each in processes if each.java())
    time.sleep(GRACE_SECONDS)
    send_kill(each for each in processes if not each.java())


def send_kill(processes: Iterable[Process]) -> None:
    for each in processes:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.kill(each.pid, signal.SIGKILL)


def watch(command: list[str], limit: int) -> int:
    running: Counter[str] = Counter()
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as maven:
        assert maven.stdout
        if follow(maven.stdout.fileno(), limit, running):
            return maven.wait()
        try:
            processes = process_tree(maven.pid)
            report(limit, running, processes)
            kill(processes)
        finally:
            maven.kill()
        return 1


def main() -> int:
    # Ctrl-C reaches Maven too, and needs no traceback.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    seconds = os.environ.get("SILENCE") or DEFAULT_SILENCE
    if not re.fullmatch(r"[1-9][0-9]{0,5}", seconds):
        sys.exit(f'[ERROR] SILENCE is "{seconds}": give a number of seconds from 1 to 999999')
    try:
        return watch(sys.argv[1:], int(seconds))
    except FileNotFoundError as error:
        sys.exit(f"[ERROR] {error.filename} is missing: run `make deps`")


if __name__ == "__main__":
    sys.exit(main())
