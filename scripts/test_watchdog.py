# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""How a build that hangs is noticed and ended. Shell scripts stand in for Maven."""
import contextlib
import io
import itertools
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import watchdog


def follow(lines):
    """Each line takes 10 to 20 seconds of a limit of 100. Returns whether the build ended, and the classes still running."""
    with (mock.patch("watchdog.time.monotonic", side_effect=itertools.count(step=10)),
          mock.patch("watchdog.select.select", return_value=([0], [], [])),
          mock.patch("watchdog.os.read", side_effect=[*lines, b""]),
          contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO()))):
        progress = watchdog.Progress()
        try:
            progress.follow(watchdog.Output(0, 100), io.BytesIO())
        except TimeoutError:
            return False, list(+progress.running)
        return True, list(+progress.running)


def watch(first, script, **variables):
    result = subprocess.run([sys.executable, "-B", watchdog.__file__, first, "sh", "-c", script], env=os.environ | variables,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace", timeout=600)
    return result.returncode, result.stdout


def build(script, **variables):
    with tempfile.TemporaryDirectory() as folder:
        log = Path(folder, "log")
        log.touch()
        return *watch(log, script, **variables), log.read_bytes()


class WatchdogTest(unittest.TestCase):
    def test_a_long_build_goes_on_while_maven_speaks(self):
        self.assertEqual((True, []), follow([b"[INFO] Compiling\n"] * 50))

    def test_what_a_hanging_test_prints_is_no_progress(self):
        start = [b"[INFO] Running a.Ends\n[INFO] Runn", b"ing a.Hangs\n", b"no end of line[INFO] Tests run: 1, 2 s -- in a.Ends\n"]
        self.assertEqual((False, ["a.Hangs"]), follow(start + [b"retrying \xff\n"] * 50))

    def test_the_status_and_every_byte_of_a_build_are_passed_on(self):
        status, _, log = build(r"printf 'one \377\n'; echo two >&2; exit 3")
        self.assertEqual((3, b"one \xff\ntwo\n"), (status, log))

    def test_a_silent_build_fails_and_says_why(self):
        status, shown, _ = build("exec sleep 900", SILENCE="1")
        self.assertEqual(1, status)
        self.assertIn("Maven has said nothing for 1 seconds", shown)

    def test_modules_and_errors_are_shown_and_the_rest_is_not(self):
        _, shown, _ = build(r"printf '[INFO] Building core   [2/9]\n[ERROR] wrong\n  at Here\n[INFO] fine\nnoise\n'")
        self.assertRegex(shown, r"Building core \[2/9]\n\[ERROR] wrong\n  at Here\n.* 0 tests\n$")

    def test_the_status_and_the_output_of_a_step_are_passed_on(self):
        self.assertEqual((3, "one\n"), watch("--step", "echo one; exit 3"))

    def test_a_step_that_never_ends_fails_even_if_it_prints(self):
        status, shown = watch("--step", "while sleep 0.2; do echo retrying; done", SILENCE="1")
        self.assertEqual(1, status)
        self.assertIn("has not finished in 1 seconds", shown)

    def test_a_background_job_keeps_its_status_unless_it_hangs(self):
        for job, limit, status in ("sleep 0.5; exit 3", "600", 3), ("sleep 900", "1", 137):
            script = f'({job}) & "$0" -B "$1" --process $!; wait $!'
            result = subprocess.run(["sh", "-c", script, sys.executable, watchdog.__file__], env=os.environ | {"SILENCE": limit},
                                    capture_output=True, timeout=600)
            self.assertEqual(status, result.returncode, job)

    def test_a_limit_that_is_no_number_of_seconds_is_refused_on_the_console(self):
        for limit in ("0", "15m", "inf"):
            status, shown, _ = build("true", SILENCE=limit)
            self.assertEqual(1, status)
            self.assertIn(f'SILENCE is "{limit}"', shown)

    def test_java_is_told_from_the_shell_that_starts_it_even_in_a_folder_with_a_blank(self):
        self.assertEqual(Path("/my jdk-17/bin/java"), watchdog.Process(1, 0, "/my jdk-17/bin/java -cp /src/java Main").java())
        self.assertIsNone(watchdog.Process(1, 0, "/bin/sh -c cd /src && /jdk/bin/java -jar tests.jar").java())

    def test_the_children_of_a_build_end_with_it(self):
        with subprocess.Popen(["sh", "-c", "sh -c 'echo started; exec sleep 900' & wait"], stdout=subprocess.PIPE) as maven:
            maven.stdout.readline()
            processes = watchdog.process_tree(maven.pid)
            watchdog.kill(processes)
            # Returns only when no process has the pipe open.
            maven.communicate(timeout=600)
        self.assertEqual([0, 1], [each.depth for each in processes])
