# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""central.py on a small repository with the project's own POMs. `make packaging` also signs."""
import hashlib
import json
import shutil
import tempfile
import unittest
import zipfile
from pathlib import Path
from xml.etree import ElementTree

import central

ROOT = Path(__file__).resolve().parents[1]
OWNER = {"PROJECT_URL": "https://example.org/hsm?a&b", "DEVELOPERS": r"Zoë & Co\1, Inc. <z@example.org>; B <b@example.org>"}


class CentralTest(unittest.TestCase):
    def setUp(self) -> None:
        self.staging = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, source in ("parent", "pom.xml"), ("bom", "ferrohsm-bom/pom.xml"), ("test", "ferrohsm-test/pom.xml"):
            shutil.copy(ROOT / source, self.staging / f"{name}-1.pom")
        self.jar("test-1.jar", "META-INF/LICENSE", "nested.jar")
        self.jar("test-1-sources.jar", "META-INF/LICENSE")
        self.jar("test-1-javadoc.jar", "index.html")
        self.sbom("nested.jar")

    def jar(self, name: str, *entries: str) -> None:
        with zipfile.ZipFile(self.staging / name, "w") as jar:
            for entry in entries:
                jar.writestr(entry, entry)

    def sbom(self, *names: str) -> None:
        listed = [{"group": "other", "name": name, "hashes": [{"content": hashlib.sha256(name.encode()).hexdigest()}]} for name in names]
        (self.staging / "test-1-cyclonedx.json").write_text(json.dumps({"components": listed}))

    def prepare(self, given: dict[str, str]) -> str:
        for file in central.artifacts(self.staging):
            for algorithm in central.CHECKSUMS:
                central.beside(file, algorithm).write_text(central.checksum(file, algorithm))
        return central.prepare(self.staging, self.staging / "out", given)

    def test_without_inputs_it_names_each_and_invents_none(self) -> None:
        said = self.prepare({})
        for name in central.INPUTS:
            self.assertIn(name, said)
        self.assertNotRegex((self.staging / "bom-1.pom").read_text(), "<scm|<developer|ferrohsm.project.url")
        self.assertFalse((self.staging / "out").exists())

    def test_the_parent_and_the_bom_get_the_inputs_as_text(self) -> None:
        self.assertNotIn("DEVELOPERS", self.prepare(OWNER))
        for name in "parent", "bom":
            project = ElementTree.parse(self.staging / f"{name}-1.pom").getroot()
            self.assertEqual(OWNER["PROJECT_URL"], project.findtext("{*}scm/{*}url"))
            self.assertEqual([r"Zoë & Co\1, Inc.", "B"], [each.text for each in project.findall("{*}developers/{*}developer/{*}name")])

    def test_malformed_inputs_are_refused(self) -> None:
        for name, value in ("PROJECT_URL", "example.org"), ("SOURCE_URL", "https://u:p@example.org"), ("DEVELOPERS", "A <a@b>, B <b@b>"):
            with self.assertRaisesRegex(central.Refusal, name):
                self.prepare({name: value})

    def test_each_broken_rule_is_named(self) -> None:
        pom = self.staging / "test-1.pom"
        pom.write_text(pom.read_text().replace("<name>FerroHSM test tokens", "<name>"))
        self.jar("test-1.jar", "nested.jar")
        self.sbom("sqlite")
        (self.staging / "test-1-javadoc.jar").unlink()
        with self.assertRaises(central.Refusal) as refusal:
            self.prepare({})
        for problem in "no name", "no META-INF/LICENSE", "lists sqlite", "does not list nested.jar", "javadoc.jar is missing":
            self.assertIn(problem, str(refusal.exception))
