#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Runs a part of the build, and ends it with a report if it hangs.

watchdog.py LOG MAVEN...       keeps Maven's output in LOG, and shows errors and progress. Maven may be silent for SILENCE seconds.
watchdog.py --step COMMAND...  shows the command's output. The command may take SILENCE seconds in all.
watchdog.py --process PID      waits for a background job of the calling shell, for SILENCE seconds from now.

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
from typing import BinaryIO, NamedTuple

# Several times what the slowest test class takes on two busy cores.
DEFAULT_SILENCE = "900"
STACK_SECONDS = 60
GRACE_SECONDS = 10
STACK_LINES = 20
COMMAND_WIDTH = 200
# A test may print without an end of line, so that Maven's words begin anywhere in a line.
MAVEN = re.compile(r"\[(INFO|WARNING|ERROR)] ")
STARTED = re.compile(r"\[INFO] Running (\S+)$")
ENDED = re.compile(r"] Tests run: (\d+).* -- in (\S+)$")
MODULE = re.compile(r"] (Building .*/\d+])$")


class Process(NamedTuple):
    pid: int
    depth: int
    command: str

    def java(self) -> Path | None:
        """The program, if it is Java. Its path may have blanks, but no option as `sh -c` has."""
        program = re.match(r"(/((?! -).)*?/)?java(?= )", self.command)
        return Path(program[0]) if program else None


class Report(NamedTuple):
    """What a build was doing when it was ended."""
    summary: str
    all_threads: str


class Output:
    """The output of a process, with a deadline."""

    def __init__(self, descriptor: int, limit: int) -> None:
        self.descriptor = descriptor
        self.limit = limit
        self.renew_deadline()

    def renew_deadline(self) -> None:
        self.deadline = time.monotonic() + self.limit

    def lines(self) -> Iterator[bytes]:
        """Yields the lines until the output ends. Raises TimeoutError if the deadline comes first."""
        rest = b""
        while (left := self.deadline - time.monotonic()) > 0 and select.select([self.descriptor], [], [], left)[0]:
            chunk = os.read(self.descriptor, 1 << 16)
            if not chunk:
                yield rest
                return
            *lines, rest = (rest + chunk).split(b"\n")
            yield from (line + b"\n" for line in lines)
        yield rest
        raise TimeoutError


class Progress:
    """Shows Maven's errors, a line when a module starts, and one a minute in between. Knows which test classes are running."""

    def __init__(self) -> None:
        self.began = time.monotonic()
        self.last_minute = 0
        self.tests = 0
        self.running: Counter[str] = Counter()

    def follow(self, output: Output, log: BinaryIO) -> None:
        is_error = False
        for raw in output.lines():
            log.write(raw)
            line = raw.decode(errors="replace").rstrip()
            if MAVEN.search(line):
                output.renew_deadline()
                is_error = "[ERROR] " in line
            if is_error:
                say(line)
            self.running.update(STARTED.findall(line))
            if module := MODULE.search(line):
                self.show(" ".join(module[1].split()))
            elif ended := ENDED.search(line):
                self.running[ended[2]] -= 1
                self.tests += int(ended[1])
                if (time.monotonic() - self.began) // 60 > self.last_minute:
                    self.show(f"{self.tests} tests so far, last {ended[2].rpartition('.')[2]}")
        self.show(f"{self.tests} tests")

    def show(self, text: str) -> None:
        self.last_minute, seconds = divmod(int(time.monotonic() - self.began), 60)
        say(f"{self.last_minute:3}:{seconds:02}  {text}")


def say(text: str) -> None:
    print(text, flush=True)


def silence() -> int:
    seconds = os.environ.get("SILENCE") or DEFAULT_SILENCE
    if not re.fullmatch(r"[1-9][0-9]{0,5}", seconds):
        sys.exit(f'SILENCE is "{seconds}": give a number of seconds from 1 to 999999')
    return int(seconds)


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


def end(root: int) -> Report:
    """Ends a process that hangs, and its descendants."""
    processes = process_tree(root)
    dumps = {each.pid: threads(java, each.pid) for each in processes if (java := each.java())}
    kill(processes)
    lines = ["The processes of the build:", *(f"{'  ' * each.depth}{each.pid} {each.command[:COMMAND_WIDTH]}" for each in processes)]
    for pid, dump in dumps.items():
        main = dump.partition('\n"main" ')[2].partition("\n\n")[0]
        own = [line for line in main.splitlines()[1:] if not re.search(r"at (org\.junit|net\.jqwik|org\.apache\.maven)\.", line)]
        lines += [f"The main thread of process {pid}:", *(own or dump.splitlines())[:STACK_LINES]]
    return Report("\n".join(lines) + "\n", "".join(f"\nAll threads of process {pid}:\n{dump}" for pid, dump in dumps.items()))


def kill(processes: list[Process]) -> None:
    """The JVMs first: the scripts that run the tests' servers then stop them, and delete their files."""
    if jvms := [each for each in processes if each.java()]:
        send_kill(jvms)
        time.sleep(GRACE_SECONDS)
    send_kill(each for each in processes if not each.java())


def send_kill(processes: Iterable[Process]) -> None:
    for each in processes:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.kill(each.pid, signal.SIGKILL)


def watch_maven(command: list[str], log_file: Path) -> int:
    limit = silence()
    progress = Progress()
    log_file.parent.mkdir(parents=True, exist_ok=True)
    with log_file.open("wb", buffering=0) as log:
        maven = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert maven.stdout
        try:
            progress.follow(Output(maven.stdout.fileno(), limit), log)
            return maven.wait()
        except TimeoutError:
            report = end(maven.pid)
            log.write((report.all_threads + report.summary).encode())
            say(f"{report.summary}Maven has said nothing for {limit} seconds (SILENCE), so the build is ended. {log_file} has all threads.")
            say(f"Test classes that have not ended: {', '.join(+progress.running) or 'none'}")
            return 1
        finally:
            maven.kill()


def watch_step(command: list[str]) -> int:
    limit = silence()
    step = subprocess.Popen(command)
    try:
        return step.wait(limit)
    except subprocess.TimeoutExpired:
        return end_overdue(step.pid, f"`{' '.join(command)}`")
    finally:
        step.kill()


def watch_process(pid: int) -> int:
    deadline = time.monotonic() + silence()
    # The parent is compared because the number of a job that ended long ago may belong to another process by now.
    while any(each.pid == pid != os.getpid() and each.depth == 1 for each in process_tree(os.getppid())):
        if time.monotonic() > deadline:
            return end_overdue(pid, "The background job")
        time.sleep(1)
    return 0


def end_overdue(pid: int, name: str) -> int:
    say(f"{end(pid).summary}{name} has not finished in {silence()} seconds (SILENCE), so it is ended.")
    return 1


def main() -> int:
    # Ctrl-C reaches the command too, and needs no traceback.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    first, *command = sys.argv[1:]
    try:
        if first == "--process":
            return watch_process(int(command[0]))
        return watch_step(command) if first == "--step" else watch_maven(command, Path(first))
    except FileNotFoundError as error:
        sys.exit(f"{error.filename} is missing: run `make deps`")


if __name__ == "__main__":
    sys.exit(main())
