# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The table of long checks names only what exists, and the pages name only its targets. No check is run."""
import json
import os
import re
import subprocess
import tempfile
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
FIELDS = {"about", "needs", "packages", "run", "manual", "runner"}
# Variables that some rows need, or that select their other branch.
GIVEN = ["VECTORS=.", "CASES=.", "FROM=.", "SAMPLES=.", "ROUND=1", "STEPS=1"]


def make(*arguments, folder=ROOT):
    return subprocess.check_output(["make", "-s", "JDK=jdk", *arguments], cwd=folder, env={"PATH": os.environ["PATH"]}, text=True)


def targets(folder):
    return set(re.findall(r"(?m)^([a-z][\w-]*):", make("-pn", "--eval=nothing:", "nothing", folder=folder)))


def files(pattern):
    return [file for file in ROOT.glob(pattern) if not {"target", "dist", "node_modules"} & set(file.relative_to(ROOT).parts)]


class TableTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cells = set(re.findall(r"(?m)^([\w-]+)\.(\w+) *=", (ROOT / "interop-tests/checks.mk").read_text()))
        cls.rows = {row for row, _ in cls.cells}
        without_input = cls.rows - {"wycheproof", "conformance", "bench-builds", "bench-server"}
        cls.commands = make("-n", "-o", "dist", *cls.rows, *GIVEN) + make("-n", "-o", "dist", *without_input)
        cls.tests = list(ROOT.glob("*/src/test/java/**/*.java"))

    def found(self, pattern):
        found = set(re.findall(pattern, self.commands))
        self.assertTrue(found, pattern)
        return found

    def test_each_row_has_a_description_something_to_do_and_only_known_fields(self):
        for row in self.rows:
            fields = {field for name, field in self.cells if name == row}
            self.assertTrue("about" in fields and fields <= FIELDS and ("run" in fields or row == "service"), f"{row} has {fields}")

    def test_each_check_runs_every_night_or_says_why_not(self):
        nightly = {job["name"] for job in json.loads(make("nightly-matrix"))}
        self.assertEqual({row for row in self.rows if not row.startswith("bench-") and (row, "manual") not in self.cells}, nightly)

    def test_each_script_and_set_of_packages_exists(self):
        paths = self.found(r"(?<![\w.-])((?:scripts|interop-tests|benchmarks|sdk|deploy|admin-cli)/[\w./-]+)")
        self.assertEqual([], [path for path in paths if "target" not in Path(path).parts and not (ROOT / path).exists()])
        sets = set(" ".join(self.found(r"provision\.sh (.*)")).split())
        known = ",".join(re.findall(r"(?m)^([\w,-]+) ", (ROOT / ".ci/provision.sh").read_text())).split(",")
        self.assertEqual(set(), sets - set(known))
        for check in self.found(r"service/run\.sh (\w+)"):
            self.assertTrue((ROOT / f"interop-tests/service/check_{check}.py").exists(), check)

    def test_each_test_class_and_method_exists(self):
        for name in ",".join(self.found(r"junit\.sh \S+ '?([^'\s]+)")).split(","):
            classes, _, method = name.partition("#")
            source = "".join(file.read_text() for file in self.tests if fnmatchcase(file.stem, classes))
            methods = re.findall(r"(?m)^    (?:void|\w+<Dynamic\w+>) (\w+)\(", source)
            self.assertTrue(any(fnmatchcase(each, method or "*") for each in methods), f"no test is called {name}")

    def test_some_test_reads_each_property(self):
        source = "".join(file.read_text() for file in self.tests)
        ours = self.found(r"-D(?!test\.jvm|maven|mdep|artifact|outputDirectory)([\w.]+)=")
        self.assertEqual([], [name for name in ours if f'"{name}"' not in source])

    def test_each_target_and_benchmark_in_a_page_exists(self):
        everywhere, parts = targets(ROOT), re.findall(r"(?m)^    (\w+)\) ", (ROOT / "benchmarks/run.sh").read_text())
        for page in [*files("*.md"), *files("docs/**/*.md"), *files("*/README.md"), *files("sdk/*/README.md")]:
            text = page.read_text()
            named = set(" ".join(re.findall(r"(?m)(?:`|^|^sudo )make((?: [a-z][a-z0-9-]*)+)(?=`|$| [A-Z]+=| &&)", text)).split())
            unknown = named - everywhere
            if unknown and page.with_name("Makefile").exists():
                unknown -= targets(page.parent)
            unknown |= {what for what in re.findall(r"WHAT=([a-z0-9-]+)", text) if f"bench-{what}" not in self.rows and what not in parts}
            self.assertEqual(set(), unknown, page)


class SelectionTest(unittest.TestCase):
    def test_a_word_that_selects_no_python_test_fails_the_run(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "test_it.py").write_text(
                "import unittest\nclass It(unittest.TestCase):\n  def test_good(self): pass\n  def test_bad(self): self.fail()\n")
            for words, status in (["good"], 0), (["good", "bad"], 1), ([], 1), (["good", "absent"], 1):
                run = subprocess.run(["python3", "-B", ROOT / "interop-tests/run_tests.py", folder, *words], capture_output=True)
                self.assertEqual(status, run.returncode, words)
