# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What `make check` selects, in a scratch repository."""
import contextlib
import subprocess
import tempfile
import unittest
from pathlib import Path

import check

MODULES = ["pkcs11-native", "hsm-values", "pkcs11-wire", "hsm-core", "admin-cli"]


def write(name, text="text"):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)


def git(line):
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
    subprocess.run(["git", *identity, *line.split()], check=True, capture_output=True)


class CheckTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def test_a_branch_has_its_own_changes_whether_or_not_they_are_committed(self):
        for name in ("moved", "edited", "theirs"):
            write(name, name)
        for line in ("init -b main", "add .", "commit -m base", "branch mine", "rm theirs", "commit -m theirs", "switch mine",
                     "mv moved there", "commit -m mine"):
            git(line)
        write("edited")
        write("new földer/untracked")
        self.assertCountEqual(["moved", "there", "edited", "new földer/untracked"], check.changed_files(None))
        with self.assertRaisesRegex(SystemExit, "no merge base with nowhere"):
            check.changed_files("nowhere")

    def test_a_file_selects_the_modules_that_are_built_from_it(self):
        for file, expected in {
            "admin-cli/src/main/java/Verb.java": ["admin-cli"],
            "pkcs11-native/spec/constants.csv": ["pkcs11-native", "hsm-values", "pkcs11-wire"],
            "pom.xml": MODULES,
            "README.md": [],
        }.items():
            self.assertCountEqual(expected, check.modules_of(file, MODULES), file)

    def test_a_class_is_slow_only_if_the_whole_class_is_tagged(self):
        write("m/src/test/java/a/SlowTest.java", '@Tag("slow")\nclass SlowTest {}')
        write("m/src/test/java/a/PartlyTest.java", 'class PartlyTest {\n    @Tag("slow")\n}')
        self.assertEqual((["a/PartlyTest.java"], ["a/SlowTest.java"]), check.test_classes(["m"]))
