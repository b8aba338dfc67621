# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Chooses the tests for a change, from the coverage that `make coverage` has recorded and from the names in the sources."""
import os
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterable
from itertools import chain, zip_longest
from pathlib import Path
from typing import NamedTuple

from .catalog import Test, all_tests

BASES = ("origin/main", "main")
COVERING_TESTS = Path("test-loop/covering-tests.tsv")
TEST_SECONDS = Path("test-loop/test-seconds.tsv")
# The estimates for a class without a recorded time, and for packaging the product before the first integration test.
QUICK_SECONDS, SLOW_SECONDS, PACKAGING_SECONDS = 3, 20, 80
# What the record cannot show: tests that read files, and integration tests. Both columns are regular expressions for paths.
RULES = {
    r".*\.md$": r".*/(Links|InstallLines)Test\.java",
    r"[^/]+/src/dist/|scripts/(dist|class-lists|unsign|trim-sqlite)\.sh": r".*/(Launcher|Pkcs11Seal|NativeLibraries)IT\.java",
    r"scripts/sbom\.py|deploy/debian/copyright\.sh": r".*/NativeLibrariesIT\.java",
    r"pkcs11-bridge/src/main/": r".*/(Calls|Daemon|PrivateDaemon)IT\.java",
    r"ferrohsm-(embedded|test)/src/main/|[^/]+/src/main/module/": r".*/Java\w+IT\.java",
    r"pkcs11-native/src/softhsm2/": r".*/DropInIT\.java",
    r"pkcs11-native/src/remote/": r".*/relay/\w+IT\.java",
    r"pkcs11-native/(src/|Makefile)": r".*/(Calls|Batches|PrivateDaemon)IT\.java",
    r"pkcs11-native/pq/": r"hsm-crypto/",
    r"pkcs11-native/(spec/|generator/|[a-z]+\.def)": r"hsm-values/|pkcs11-wire/",
    r"pom\.xml|\.mvn/": r".*Test\.java",
}
# The tests of the project's structure. They run for these files too, but say nothing of what a file does.
STRUCTURE_RULES = {
    r"[^/]+/src/main/(java|module)/": r".*/architecture/\w+Test\.java",
    r"[^/]+/src/test/java/": r".*/ThreatModelTest\.java",
}


class Selection(NamedTuple):
    chosen: list[Test]
    # The tests that cover the change, but do not fit into the time.
    left_out: list[Test]
    # The changed files for which no test is known.
    uncovered: list[Path]


def git(*arguments: str) -> str | None:
    result = subprocess.run(["git", *arguments], capture_output=True, check=False)
    return os.fsdecode(result.stdout) if result.returncode == 0 else None


def changed_files(base: str | None) -> list[Path]:
    """Lists the files that differ from the merge base: committed, uncommitted and untracked. A moved file counts in both places."""
    bases = (base,) if base else BASES
    for candidate in bases:
        if commit := git("merge-base", "HEAD", candidate):
            changed = git("diff", "-z", "--name-only", "--no-renames", commit.strip())
            untracked = git("ls-files", "-z", "--others", "--exclude-standard")
            if changed is not None and untracked is not None:
                return [Path(name) for name in (changed + untracked).split("\0") if name]
    sys.exit(f"git finds no merge base with {' or '.join(bases)}: name a branch or commit with BASE=...")


def table(file: Path) -> dict[str, str]:
    rows = (line.partition("\t") for line in file.read_text(encoding="utf-8").splitlines())
    return {key: value for key, _, value in rows}


def in_turns(lists: Iterable[list[Test]]) -> list[Test]:
    """Takes the first test of each list, then the second of each, and so on, without repeats."""
    return list(dict.fromkeys(test for turn in zip_longest(*lists) for test in turn if test))


def package(file: Path) -> tuple[str, ...]:
    return file.parts[4:-1]


class Selector:
    def __init__(self) -> None:
        self.texts = {file: file.read_text("utf-8", "replace") for file in sorted(Path().glob("*/src/*/java/**/*.java")) if file.is_file()}
        self.recorded_seconds = table(TEST_SECONDS)
        self.tests = sorted(all_tests(), key=self.seconds)
        self.unrecorded = [test for test in self.tests if test.name not in self.recorded_seconds and not test.is_integration]
        by_name: dict[str, list[Test]] = {}
        for test in self.tests:
            by_name.setdefault(test.file.stem, []).append(test)
        self.recorded = {Path(file).parts: [test for name in names.split() for test in by_name.get(name, [])]
                         for file, names in table(COVERING_TESTS).items()}

    def seconds(self, test: Test) -> float:
        return float(self.recorded_seconds.get(test.name, SLOW_SECONDS if self.is_slow(test) else QUICK_SECONDS))

    def is_slow(self, test: Test) -> bool:
        return test.is_integration or '\n@Tag("slow")' in self.texts[test.file]

    def select(self, changed: list[Path], also: set[str], seconds: float) -> Selection:
        """Chooses the changed tests and the quick ones of the modules in `also`, and then others, best first, while the time lasts."""
        chosen = [test for test in self.tests if test.file in changed or (test.module in also and not self.is_slow(test))]
        by_file = {file: self.covering(file) for file in changed}
        covering = in_turns(tests + self.matching(STRUCTURE_RULES, file) for file, tests in by_file.items())
        for test in chain(covering, in_turns(map(self.nearby, changed))):
            if test not in chosen and self.total_seconds([*chosen, test]) <= seconds:
                chosen.append(test)
        return Selection(chosen, [test for test in covering if test not in chosen], [file for file in changed if not by_file[file]])

    def total_seconds(self, tests: list[Test]) -> float:
        return sum(map(self.seconds, tests)) + (PACKAGING_SECONDS if any(test.is_integration for test in tests) else 0)

    def covering(self, file: Path) -> list[Test]:
        """Returns the tests that execute or read a file, best first."""
        by_rule = self.matching(RULES, file)
        if file.parts[1:4] == ("src", "main", "java"):
            own = [test for test in self.tests if test.file.stem == f"{file.stem}Test"]
            # An interface or a new class has no recorded tests, so those of its users stand in.
            return own + (self.recorded.get(file.parts[4:]) or self.reaching({file})) + by_rule
        if file.parts[1:4] == ("src", "test", "java"):
            return self.reaching({file}) + by_rule
        if file.name == "pom.xml":
            return self.in_module(file) + by_rule
        return by_rule + (self.reaching(self.naming(file.name + '"')) or self.in_module(file))

    def nearby(self, file: Path) -> list[Test]:
        """Returns further tests for a product class: those beside it, those of its package and its users, and new ones."""
        if file.parts[1:4] != ("src", "main", "java"):
            return []
        of_package = Counter(test for other, tests in self.recorded.items() if other[:-1] == package(file) for test in tests)
        lists = [[test for test in self.tests if package(test.file) == package(file)], [test for test, _ in of_package.most_common()],
                 self.reaching(self.users(file)), self.unrecorded]
        return [test for test in in_turns(lists) if not test.is_integration]

    def matching(self, rules: dict[str, str], file: Path) -> list[Test]:
        return [test for files, tests in rules.items() if re.match(files, file.as_posix())
                for test in self.tests if re.match(tests, test.file.as_posix())]

    def in_module(self, file: Path) -> list[Test]:
        return [test for test in self.tests if test.module == file.parts[0] and file.parts[1] in ("src", "pom.xml")]

    def reaching(self, sources: set[Path]) -> list[Test]:
        """Follows the users of these Java files until it reaches tests, or files with recorded tests. The nearest come first."""
        found: list[Test] = []
        seen: set[Path] = set()
        while sources:
            seen |= sources
            tests = [test for test in self.tests if test.file in sources]
            found += in_turns([tests, *(self.recorded.get(file.parts[4:], []) for file in sorted(sources))])
            sources = {user for file in sources if not self.recorded.get(file.parts[4:]) for user in self.users(file)} - seen
        return found

    def users(self, file: Path) -> set[Path]:
        """Returns the Java files that name this one's class and can see it: they are in its package, or have its full name."""
        full_name = ".".join([*package(file), file.stem])
        return {user for user in self.naming(file.stem) if package(user) == package(file) or full_name in self.texts[user]}

    def naming(self, name: str) -> set[Path]:
        word = re.compile(rf"(?<![\w-]){re.escape(name)}(?!\w)")
        return {file for file, text in self.texts.items() if name in text and word.search(text)}
