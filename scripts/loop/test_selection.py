# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What `make check` selects, in a scratch repository."""
import contextlib
import subprocess
import tempfile
import unittest
from pathlib import Path

from . import catalog, selection


def write(name, text="text"):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)


def git(line):
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
    subprocess.run(["git", *identity, *line.split()], check=True, capture_output=True)


def project():
    write("core/src/main/java/a/Votes.java", "class Votes implements Counting {}")
    write("core/src/main/java/a/Counting.java", "interface Counting {}")
    write("core/src/test/java/a/BesideTest.java", 'class BesideTest {\n    @Tag("slow")\n}')
    write("core/src/test/java/b/Fixture.java", 'class Fixture { String file = "golden/votes.txt"; }')
    write("core/src/test/java/b/BaseTest.java", "abstract class BaseTest { Fixture fixture; }")
    write("core/src/test/java/b/ApartTest.java", '\n@Tag("slow")\nclass ApartTest extends BaseTest {}')
    write("cli/src/test/java/c/FarTest.java")
    write("cli/src/test/java/c/LongTest.java")
    write(selection.COVERING_TESTS, "a/Votes.java\tFarTest DeletedTest LongTest\n")
    write(selection.TEST_SECONDS, "a.BesideTest\t1\nb.ApartTest\t9\nc.FarTest\t5\nc.LongTest\t50\n")


def select(*changed, also=(), seconds=100):
    chosen, left_out, uncovered = selection.Selector().select(list(map(Path, changed)), set(also), seconds)
    return [test.file.stem for test in chosen], [test.file.stem for test in left_out], list(map(str, uncovered))


class SelectionTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        project()

    def test_a_branch_has_its_own_changes_whether_or_not_they_are_committed(self):
        for name in ("moved", "edited", "theirs"):
            write(name, name)
        for line in ("init -b main", "add .", "commit -m base", "branch mine", "rm theirs", "commit -m theirs", "switch mine",
                     "mv moved there", "commit -m mine"):
            git(line)
        write("edited")
        write("new földer/untracked")
        self.assertCountEqual(["moved", "there", "edited", "new földer/untracked"], map(str, selection.changed_files(None)))
        with self.assertRaisesRegex(SystemExit, "no merge base with nowhere"):
            selection.changed_files("nowhere")

    def test_covering_tests_of_any_module_come_before_those_beside_the_code(self):
        self.assertEqual((["FarTest", "LongTest", "BesideTest"], [], []), select("core/src/main/java/a/Votes.java"))

    def test_a_covering_test_that_does_not_fit_is_named(self):
        self.assertEqual((["FarTest", "BesideTest"], ["LongTest"], []), select("core/src/main/java/a/Votes.java", seconds=10))

    def test_a_changed_test_runs_however_long_it_takes(self):
        self.assertEqual((["LongTest"], [], []), select("cli/src/test/java/c/LongTest.java", seconds=10))

    def test_a_class_without_recorded_tests_gets_those_of_its_users(self):
        self.assertEqual((["FarTest"], ["LongTest"], []), select("core/src/main/java/a/Counting.java", seconds=5))

    def test_a_test_that_is_newer_than_the_record_may_cover_any_class(self):
        write("cli/src/test/java/c/NewTest.java")
        self.assertIn("NewTest", select("core/src/main/java/a/Votes.java")[0])

    def test_a_fixture_and_a_resource_select_their_indirect_users(self):
        for file in "core/src/test/java/b/Fixture.java", "core/src/test/resources/golden/votes.txt":
            self.assertEqual((["ApartTest"], [], []), select(file))

    def test_a_file_selects_the_tests_of_the_modules_that_are_built_from_it(self):
        write("pkcs11-wire/src/test/java/w/WireTest.java")
        for file, expected in {
            "cli/src/main/resources/unnamed.txt": ["FarTest", "LongTest"],
            "pkcs11-native/spec/constants.csv": ["WireTest"],
            "pom.xml": ["ApartTest", "BesideTest", "FarTest", "LongTest", "WireTest"],
        }.items():
            self.assertCountEqual(expected, select(file)[0], file)

    def test_a_file_without_a_test_is_named(self):
        self.assertEqual(([], [], ["deploy/chart.yaml"]), select("deploy/chart.yaml"))
        write("core/src/test/java/architecture/LayersTest.java")
        write(orphan := "core/src/main/java/z/Orphan.java")
        self.assertEqual((["LayersTest"], [], [orphan]), select(orphan))

    def test_a_class_is_slow_only_if_the_whole_class_is_tagged(self):
        self.assertEqual(["BesideTest"], select(also=["core"])[0])

    def test_a_test_is_found_by_its_name_its_package_or_its_path(self):
        for word in "ApartTest", "b.ApartTest", "b.*", "ApartTest.java", "./core/src/test/java/b/ApartTest.java":
            self.assertEqual([("b.ApartTest", "x*")], [(test.name, test.methods) for test in catalog.named(word + "#x*")])
        with self.assertRaisesRegex(SystemExit, "No test class is called partTest. Similar names: ApartTest"):
            catalog.named("partTest")
