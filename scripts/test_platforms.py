# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The page of platforms claims only what checks have shown."""
import tempfile
import unittest
from pathlib import Path

import platforms


class PageTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.kept = Path(folder.name)

    def label(self, part, **files):
        for name, text in files.items():
            (self.kept / f"{name.replace('_', '.')}.tsv").write_text(text)
        return platforms.label(self.kept, "windows", part)

    def test_the_page_is_what_the_kept_results_give(self):
        self.assertEqual(platforms.page(), platforms.PAGE.read_text(encoding="utf-8"), "run scripts/platforms.py")

    def test_a_part_whose_checks_were_all_skipped_has_never_run(self):
        results = "command\tsigns\tpassed\t\nnetwork\tsigns\tskipped\tno node\n"
        self.assertEqual("cross-compiled, never run", self.label("network", windows_wine=results))
        self.assertEqual("run under Wine", self.label("command"))

    def test_a_row_says_all_only_if_no_part_has_another_label(self):
        (self.kept / "arch.tsv").write_text("command\tsigns\tpassed\n")
        rows = platforms.table(self.kept).splitlines()
        self.assertIn("| Arch | the command | run on the platform |", rows)
        self.assertIn("| Fedora | all | cross-compiled, never run |", rows)
        self.assertIn("| macOS, Intel | all but the machine's daemon and service | cross-compiled, never run |", rows)

    def test_a_real_machine_counts_before_wine(self):
        results = "command\tsigns\tpassed\n"
        self.assertEqual("run on the platform", self.label("command", windows_wine=results, windows=results))

    def test_results_with_a_failure_are_refused(self):
        with self.assertRaisesRegex(ValueError, "failed: verifies"):
            self.label("command", windows="command\tsigns\tpassed\t\ncommand\tverifies\tfailed\tno\n")
