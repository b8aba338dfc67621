# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Runs test classes side by side, in JVMs with the options and the class path that Maven would give them."""
import os
import re
import shlex
import subprocess
import threading
import time
from collections import deque
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import watchdog

from .build import TOOLS, Build, joined
from .catalog import Test

LOG = Path("target/check.log")
ENDED = re.compile(r"\[ended] (\d+) (\d+) (\d+)$")
EXIT_SECONDS = 30


class Result(NamedTuple):
    test: Test
    passed: int
    failed: int
    skipped: int
    seconds: float
    output: str


class Worker:
    """Runs one test class at a time, and keeps its JVM for as long as the next class is of the same module and kind."""

    def __init__(self, build: Build, java_home: Path, shows_output: bool = False) -> None:
        self.build = build
        self.java_home = java_home
        self.shows_output = shows_output
        self.jvm: subprocess.Popen[bytes] | None = None
        self.kind: tuple[str, bool] | None = None

    def run(self, test: Test) -> Result:
        if not self.jvm or self.kind != (test.module, test.is_integration):
            self.close()
            self.jvm, self.kind = self.start(test), (test.module, test.is_integration)
        assert self.jvm.stdin and self.jvm.stdout
        began = time.monotonic()
        output: list[str] = []
        try:
            self.jvm.stdin.write(f"{test.name}#{test.methods}\n".encode())
            for raw in watchdog.Output(self.jvm.stdout.fileno(), watchdog.silence()).lines():
                line = raw.decode(errors="replace")
                if ended := ENDED.search(line):
                    if unfinished := line[:ended.start()]:
                        self.keep(unfinished + "\n", output)
                    return Result(test, int(ended[1]), int(ended[2]), int(ended[3]), time.monotonic() - began, "".join(output))
                self.keep(line, output)
            raise BrokenPipeError
        except BrokenPipeError:
            self.keep(f"The JVM ended with status {self.jvm.wait()} before {test.name} did.\n", output)
        except TimeoutError:
            self.keep(watchdog.end(self.jvm.pid).summary, output)
            self.keep(f"{test.name} has not ended after {watchdog.silence()} seconds (SILENCE).\n", output)
        self.close()
        return Result(test, 0, 1, 0, time.monotonic() - began, "".join(output))

    def keep(self, text: str, output: list[str]) -> None:
        output.append(text)
        if self.shows_output:
            print(text, end="", flush=True)

    def start(self, test: Test) -> subprocess.Popen[bytes]:
        settings = self.build.modules[test.module].test_settings(test.is_integration, self.build.modules.values())
        if test.is_integration:
            settings.environment["FERROHSM_JAVA_HOME"] = str(self.java_home)
        class_path = joined([*settings.class_path, TOOLS.absolute(), self.build.library("junit-platform-launcher")])
        command = [str(self.java_home / "bin/java"), *settings.options, *shlex.split(os.environ.get("JVM_OPTIONS", "")),
                   "-cp", class_path, "org.ferrohsm.loop.TestRunner"]
        return subprocess.Popen(command, cwd=test.module, env=os.environ | settings.environment, bufsize=0,
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def close(self) -> None:
        if self.jvm and self.jvm.stdin:
            with self.jvm:
                self.jvm.stdin.close()
                try:
                    self.jvm.wait(EXIT_SECONDS)
                except subprocess.TimeoutExpired:
                    watchdog.kill(watchdog.process_tree(self.jvm.pid))
        self.jvm = None


def run(tests: list[Test], workers: Sequence[Worker], stops_at_failure: bool = False) -> list[Result]:
    """Runs the tests module by module, and prints a line for each class. All that they print goes to the log."""
    order = list(workers[0].build.modules)
    waiting = deque(sorted(tests, key=lambda test: (order.index(test.module), test.is_integration)))
    results: list[Result] = []
    lock = threading.Lock()

    def take() -> Test | None:
        with lock:
            return waiting.popleft() if waiting and not (stops_at_failure and any(each.failed for each in results)) else None

    def work(worker: Worker) -> None:
        try:
            while test := take():
                result = worker.run(test)
                with lock:
                    results.append(result)
                    line = f"[{len(results)}/{len(tests)}] {test.name}: {counts([result])} in {result.seconds:.1f} s"
                    print(result.output + line, file=log, flush=True)
                    print((result.output if result.failed and not worker.shows_output else "") + line, flush=True)
        finally:
            worker.close()

    with LOG.open("w", encoding="utf-8") as log, ThreadPoolExecutor(len(workers)) as pool:
        list(pool.map(work, workers))
    return results


def counts(results: list[Result]) -> str:
    return (f"{sum(each.passed for each in results)} passed, {sum(each.failed for each in results)} failed, "
            f"{sum(each.skipped for each in results)} skipped")
