# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""How a build that hangs is noticed and ended. Shell scripts stand in for Maven."""
import contextlib
import io
import itertools
import os
import subprocess
import tempfile
import unittest
from collections import Counter
from pathlib import Path
from unittest import mock

import watchdog

PROGRESS = Path(__file__).with_name("test-progress.sh")


def follow(lines):
    """Each line takes 10 to 20 seconds of a limit of 100. Returns whether the build ended, and the classes still running."""
    running = Counter()
    with (mock.patch("watchdog.time.monotonic", side_effect=itertools.count(step=10)),
          mock.patch("watchdog.select.select", return_value=([0], [], [])),
          mock.patch("watchdog.os.read", side_effect=[*lines, b""]),
          contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO()))):
        return watchdog.follow(0, 100, running), list(+running)


def build(script, **variables):
    with tempfile.TemporaryDirectory() as folder:
        log = Path(folder, "log")
        result = subprocess.run([PROGRESS, log, "sh", "-c", script], env=os.environ | variables, capture_output=True, timeout=600)
        return result.returncode, result.stdout.decode(errors="replace"), log.read_bytes()


class WatchdogTest(unittest.TestCase):
    def test_a_long_build_goes_on_while_maven_speaks(self):
        self.assertEqual((True, []), follow([b"[INFO] Compiling\n"] * 50))

    def test_what_a_hanging_test_prints_is_no_progress(self):
        start = [b"[INFO] Running a.Ends\n[INFO] Runn", b"ing a.Hangs\n", b"no end of line[INFO] Tests run: 1, 2 s -- in a.Ends\n"]
        self.assertEqual((False, ["a.Hangs"]), follow(start + [b"retrying \xff\n"] * 50))

    def test_the_status_and_every_byte_of_a_build_are_passed_on(self):
        status, _, log = build(r"printf 'one \377\n'; echo two >&2; exit 3")
        self.assertEqual((3, b"one \xff\ntwo\nmaven ended with 3\n"), (status, log))

    def test_a_silent_build_fails_and_says_why(self):
        status, shown, _ = build("exec sleep 900", SILENCE="1")
        self.assertEqual(1, status)
        self.assertIn("Maven has said nothing for 1 seconds", shown)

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
            with mock.patch("watchdog.GRACE_SECONDS", 0):
                watchdog.kill(processes)
            # Returns only when no process has the pipe open.
            maven.communicate(timeout=600)
        self.assertEqual([0, 1], [each.depth for each in processes])
