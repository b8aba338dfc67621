# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Actions are pinned, Dependabot misses no manifest, and the release's scripts refuse what they must. No workflow is run."""
import hashlib
import re
import subprocess
import tempfile
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
ECOSYSTEMS = {
    "pom.xml": "maven", "build.gradle*": "gradle", "go.mod": "gomod", "package.json": "npm", "Cargo.toml": "cargo",
    "requirements*.txt": "pip", "pyproject.toml": "pip", "*.csproj": "nuget", "*.tf": "terraform", "Chart.yaml": "helm",
    "Containerfile": "docker", "Dockerfile": "docker", "action.y*ml": "github-actions",
}
LEFT_OUT = {
    "admin-cli/src/test/go/verify/go.mod": "It has no dependencies.",
    "deploy/attested/Containerfile": "Its base is Debian 12, for which the packages are built.",
    "deploy/helm/ferrohsm/Chart.yaml": "It has no dependencies.",
    "interop-tests/consumer/*pom.xml": "They stand for users' projects, with some old versions on purpose.",
    "interop-tests/frameworks/*pom.xml": "They try the provider beside old libraries on purpose.",
    "interop-tests/service/spring-vault/pom.xml": "The check that uses it chooses the version.",
    "sdk/dotnet/*.csproj": "They use no packages.",
}


def manifests():
    files = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")
    return {file: (ecosystem, (ROOT / file).parent)
            for pattern, ecosystem in ECOSYSTEMS.items() for file in files if fnmatchcase(file.rpartition("/")[2], pattern)}


def with_modules(folder):
    yield folder
    for module in re.findall(r"<module>([\w./-]+)</module>", (folder / "pom.xml").read_text()):
        yield from with_modules(folder / module)


def covered():
    config = (ROOT / ".github/dependabot.yml").read_text()
    for ecosystem, names in re.findall(r"(?m)^  - package-ecosystem: (\S+)\n    directories: \[(.*)]", config):
        for name in names.split(", "):
            folder = ROOT / name.lstrip("/")
            yield from ((ecosystem, each) for each in (with_modules(folder) if ecosystem == "maven" else [folder]))


class DependenciesTest(unittest.TestCase):
    def test_each_action_is_ours_or_has_a_full_hash_and_its_version(self):
        uses = [(file, action) for file in [ROOT / "action.yml", *ROOT.glob(".github/**/*.y*ml")]
                for action in re.findall(r"(?m)^[^#\n]*\buses:\s*(.*)", file.read_text())]
        self.assertTrue(uses)
        for file, action in uses:
            self.assertRegex(action, r"^(\./\S+|[\w./-]+@[0-9a-f]{40}  # v\d+\.\d+\.\d+)$", file)

    def test_each_manifest_is_either_updated_or_left_out_for_a_reason(self):
        updated = set(covered())
        for file, place in manifests().items():
            left_out = any(fnmatchcase(file, pattern) for pattern in LEFT_OUT)
            self.assertNotEqual(place in updated, left_out, f"{file} must be in exactly one of .github/dependabot.yml and LEFT_OUT")

    def test_both_lists_name_only_manifests_that_exist(self):
        found = manifests()
        self.assertEqual(set(), set(covered()) - set(found.values()))
        self.assertEqual([], [pattern for pattern in LEFT_OUT if not any(fnmatchcase(file, pattern) for file in found)])


class ReleaseTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def expect(self, refusal, script, *arguments):
        run = subprocess.run([ROOT / ".github" / script, *arguments], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(1 if refusal else 0, run.returncode, run.stderr)
        self.assertIn(refusal, run.stdout + run.stderr)

    def release(self, *names):
        for name in names:
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(name)
        sums = "".join(f"{hashlib.sha256(name.encode()).hexdigest()}  {name}\n" for name in names)
        (self.folder / "SHA256SUMS").write_text(sums)
        return sums

    def test_a_tag_needs_the_poms_version_and_a_section_of_the_changelog(self):
        (self.folder / "CHANGELOG.md").write_text("## 2.0.0\n")
        for version, tag, refusal in [("2.0.0", "v2.0.0", ""), ("2.0.0", "v2.0.1", "pom.xml has"), ("2.0.1", "v2.0.1", "no section"),
                                      ("2.0.0-SNAPSHOT", "v2.0.0-SNAPSHOT", "is a snapshot")]:
            (self.folder / "pom.xml").write_text(f"  <version>{version}</version>\n")
            self.expect(refusal, "check-tag.sh", tag)

    def test_assets_are_listed_without_their_folders(self):
        sums = self.release("a.deb", "optional/b.deb")
        self.expect("", "assets.sh", ".", "assets")
        self.assertEqual(sums.replace("optional/", ""), (self.folder / "assets/SHA256SUMS").read_text())

    def test_two_assets_of_one_name_are_refused(self):
        self.release("a.deb", "optional/a.deb")
        self.expect("Two files", "assets.sh", ".", "assets")

    def test_a_changed_asset_is_refused(self):
        self.release("a.deb")
        (self.folder / "a.deb").write_text("changed")
        self.expect("a.deb", "assets.sh", ".", "assets")
