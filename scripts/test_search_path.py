# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""no-search-path.sh refuses the libraries that search an absolute folder, and no others."""

import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parent / "no-search-path.sh"


def check(search_path: str, tags: str) -> subprocess.CompletedProcess[str]:
    with tempfile.TemporaryDirectory(" with a space") as folder:
        for name in ("bin", "lib"):
            Path(folder, name).mkdir()
        options = f"-Wl,--{tags}-new-dtags,-rpath,{search_path}"
        subprocess.run(["cc", "-shared", options, "-x", "c", "/dev/null", "-o", Path(folder, "lib/libone.so")], check=True)
        return subprocess.run([SCRIPT, folder], capture_output=True, text=True, check=False)


class SearchPathTest(unittest.TestCase):
    def test_an_absolute_folder_is_refused_in_both_tags(self) -> None:
        for search_path, tags in (("/home/a/gcc/lib", "disable"), ("$ORIGIN:/home/a/gcc/lib", "enable")):
            result = check(search_path, tags)
            self.assertEqual(1, result.returncode)
            self.assertIn("libone.so", result.stderr)

    def test_the_librarys_own_folder_is_allowed(self) -> None:
        result = check("$ORIGIN/../lib", "enable")
        self.assertEqual((0, ""), (result.returncode, result.stderr))
