# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Finds the project's test classes."""
import difflib
import re
import sys
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path


@dataclass(frozen=True)
class Test:
    """A test class, with a pattern for the methods to run."""
    file: Path
    methods: str = "*"

    @property
    def module(self) -> str:
        return self.file.parts[0]

    @property
    def name(self) -> str:
        return ".".join(self.file.with_suffix("").parts[4:])

    @property
    def is_integration(self) -> bool:
        return self.file.stem.endswith("IT")


def all_tests() -> list[Test]:
    files = sorted(file for file in Path().glob("*/src/test/java/**/*.java") if file.stem.endswith(("Test", "IT")) and file.is_file())
    return [Test(file) for file in files if not re.search(rf"abstract class {file.stem}\b", file.read_text("utf-8", "replace"))]


def named(word: str) -> list[Test]:
    """Returns the tests for CLASS or CLASS#METHOD. The class is a file's path or the end of a full name, and a star matches any text."""
    name, _, methods = word.partition("#")
    tests = all_tests()
    pattern = "*." + name.removesuffix(".java")
    found = [test for test in tests if fnmatchcase("." + test.name, pattern) or test.file.absolute() == Path(name).absolute()]
    if not found:
        similar = difflib.get_close_matches(name, {test.file.stem for test in tests})
        sys.exit(f"No test class is called {name}." + (f" Similar names: {', '.join(similar)}." if similar else ""))
    return [replace(test, methods=methods or "*") for test in found]
