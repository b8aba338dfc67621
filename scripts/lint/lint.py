#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""lint.py [FILE...]: runs each language's linter on every file that is not exempt, or on these files.

Fails if a linter objects, or if a file is in a language that has no linter here.
"""
import os
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

import linters
from languages import Language, language_of

HERE = Path(__file__).resolve().parent
BUILT = {"target", "node_modules", "__pycache__"}


def project_files() -> list[Path]:
    """What git tracks or would add. An unpacked archive has no git."""
    if Path(".git").exists():
        names = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"])
        files = {Path(os.fsdecode(name)) for name in names.split(b"\0") if name}
    else:
        files = {file for file in Path().rglob("*") if file.parts[0] != "dist" and BUILT.isdisjoint(file.parts)}
    return sorted(file for file in files if file.is_file())


def exempt_files() -> set[Path]:
    lines = (HERE / "exempt.txt").read_text(encoding="utf-8").splitlines()
    return {Path(line) for line in lines if line and not line.startswith("#")}


def main(arguments: list[str]) -> int:
    chosen = [Path(os.path.relpath(argument, HERE.parent.parent)) for argument in arguments]
    os.chdir(HERE.parent.parent)
    exempt = exempt_files()
    problems = [f"{file} does not exist" for file in chosen if not file.is_file()]
    problems += [f"{file} no longer exists: remove it from scripts/lint/exempt.txt" for file in sorted(exempt) if not file.exists()]
    by_language: dict[Language, list[Path]] = defaultdict(list)
    for file in chosen or project_files():
        if file.is_file() and file not in exempt:
            by_language[language_of(file)].append(file)
    problems += [
        f"{file} has no linter: add one in scripts/lint/linters.py or, if it is data, say so in scripts/lint/languages.py"
        for file in by_language[Language.UNKNOWN]
    ]
    for language, linter in linters.BY_LANGUAGE.items():
        if files := by_language[language]:
            passed = linter(files)
            print(f"{language.value}: {len(files)} checked", flush=True)
            if not passed:
                problems.append(f"{language.value} has problems: see above")
    for problem in problems:
        print("lint:", problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
