#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""check.py [--base COMMIT] [MODULE...]: compiles the modules that have changed, and these too, and runs their quick tests.

It builds in target/check of each module, so that `make test` never finds classes that Error Prone has not seen.
"""
import argparse
import os
import re
import subprocess
import sys
from pathlib import Path

BASES = ("origin/main", "main")
# Files that a module is built from or tested against, besides its src and its pom.
INPUTS = {
    r"pkcs11-native/(?!README)": ("pkcs11-native",),
    r"pkcs11-native/pq/": ("hsm-crypto",),
    r"pkcs11-native/(spec/|generator/|[a-z]+\.def)": ("hsm-values", "pkcs11-wire"),
    r"pkcs11-native/src/configkeys\.inc|docs/.*configuration\.md": ("hsm-values",),
}
EVERY_MODULE = r"pom\.xml|\.mvn/"
SLOW_CLASS = re.compile(r'^@Tag\("slow"\)', re.MULTILINE)


def git(*arguments: str) -> str | None:
    result = subprocess.run(["git", *arguments], capture_output=True, check=False)
    return os.fsdecode(result.stdout) if result.returncode == 0 else None


def changed_files(base: str | None) -> list[str]:
    """Since the merge base: committed, uncommitted and untracked. A moved file counts in both places."""
    bases = (base,) if base else BASES
    for candidate in bases:
        if commit := git("merge-base", "HEAD", candidate):
            changed = git("diff", "-z", "--name-only", "--no-renames", commit.strip())
            untracked = git("ls-files", "-z", "--others", "--exclude-standard")
            if changed is not None and untracked is not None:
                return [name for name in (changed + untracked).split("\0") if name]
    sys.exit(f"check: git finds no merge base with {' or '.join(bases)}: name a branch or commit with BASE=...")


def modules_of(file: str, modules: list[str]) -> set[str]:
    if re.match(EVERY_MODULE, file):
        return set(modules)
    own = {module for module in modules if file.startswith((f"{module}/src/", f"{module}/pom.xml"))}
    return own.union(*(readers for pattern, readers in INPUTS.items() if re.match(pattern, file)))


def test_classes(modules: list[str]) -> tuple[list[str], list[str]]:
    """The quick classes and the slow ones. Maven alone would also test the modules that these depend on."""
    quick: list[str] = []
    slow: list[str] = []
    for module in modules:
        root = Path(module, "src/test/java")
        for file in sorted(root.rglob("*Test.java")):
            is_slow = SLOW_CLASS.search(file.read_text(encoding="utf-8"))
            (slow if is_slow else quick).append(file.relative_to(root).as_posix())
    return quick, slow


def build_and_test(modules: list[str], classes: list[str]) -> int:
    # Tests in every module load these libraries.
    status = subprocess.call(["make", "-s", "-j", str(os.cpu_count()), "-C", "pkcs11-native", "all"])
    return status or subprocess.call([
        "scripts/test-progress.sh", "target/check.log", "mvn", "-B", "-ntp", "-T", "2", "-Pcheck,no-error-prone",
        "-Dspotless.check.skip", "-pl", ",".join(modules), "-am", "-Dtest=" + ",".join(classes or ["None"]),
        "-Dsurefire.failIfNoSpecifiedTests=false", "-DexcludedGroups=slow", "test"])


def main() -> int:
    os.chdir(Path(__file__).resolve().parent.parent)
    modules = re.findall(r"<module>([^<\s]+)</module>", Path("pom.xml").read_text(encoding="utf-8"))
    parser = argparse.ArgumentParser(prog="make check")
    parser.add_argument("--base")
    parser.add_argument("also", nargs="*")
    arguments = parser.parse_args()
    also = {name.rstrip("/") for word in arguments.also for name in word.split(",") if name}
    if unknown := also.difference(modules):
        sys.exit(f"check: there is no module {', '.join(sorted(unknown))}: choose from {', '.join(modules)}")

    touched = {file: modules_of(file, modules) for file in changed_files(arguments.base)}
    wanted = also.union(*touched.values())
    chosen = [module for module in modules if module in wanted]
    quick, slow = test_classes(chosen)
    status = 0
    if chosen:
        print(f"Checking {', '.join(chosen)}; Maven's output is in target/check.log", flush=True)
        status = build_and_test(chosen, quick)
    else:
        print("No module has changed, so nothing was tested. ALSO=MODULE adds one, and BASE=COMMIT looks further back.")

    print("Left out, and run by `make test`:")
    if slow:
        print("- slow classes:", ", ".join(Path(name).stem for name in slow))
    if others := [module for module in modules if module not in wanted and Path(module, "src/test").exists()]:
        print("- the tests of", ", ".join(others), "(ALSO=MODULE adds one)")
    if outside := [file for file, found in touched.items() if not found]:
        print("- changed files outside the modules:", ", ".join(outside[:5]) + (", ..." if outside[5:] else ""))
    print("- tests with real programs (*IT), the second JDK, Error Prone, the format check and `make lint`")
    if chosen:
        print("The check failed." if status else "The check passed.")
    return status


if __name__ == "__main__":
    sys.exit(main())
