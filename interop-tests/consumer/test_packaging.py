# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Each section of docs/use/java-packaging.md but Spring Boot's, and the bundle for Maven Central."""
import shutil
import unittest
import zipfile
from pathlib import Path

from projects import HERE, JDKS, QUICK, ROOT, Machine, blocks, scratch, words

SIGNED = "verified: true"
MAIN = "consumer/consumer.Packaged"


class PackagingTest(unittest.TestCase):
    machine: Machine
    target: Path
    modules: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.machine = Machine()
        project = scratch()
        shutil.copy(HERE / "pom.xml", project)
        shutil.copytree(HERE / "src", project / "src")
        cls.machine.maven(project, "-Pshade", "package")
        cls.target = project / "target"
        cls.modules = f"{cls.target}/classes:{(cls.target / 'classpath').read_text()}"

    def java(self, home: Path, *arguments: str | Path) -> str:
        return self.machine.run(home / "bin/java", *QUICK, *arguments, check=False)

    def shaded(self, name: str, jdk: Path = JDKS[0]) -> str:
        return self.java(jdk, "-cp", self.target / f"{name}.jar", "consumer.Packaged")

    def linked(self, jdk: Path, modules: str) -> str:
        image = scratch() / "image"
        self.machine.run(jdk / "bin/jlink", "--module-path", self.modules, "--add-modules", modules, "--output", image)
        return self.java(image, "-m", MAIN)

    def test_the_module_path_works(self) -> None:
        for jdk in JDKS:
            self.assertIn(SIGNED, self.java(jdk, "-p", self.modules, "-m", MAIN))

    def test_jlink_works_with_the_modules_of_the_page(self) -> None:
        options = blocks("java-packaging.md", "text")[0].split()
        for jdk in JDKS:
            self.assertIn(SIGNED, self.linked(jdk, options[options.index("--add-modules") + 1].replace("app", "consumer")))

    def test_an_image_names_the_module_that_it_lacks(self) -> None:
        self.assertIn("--add-modules org.ferrohsm.loader", self.linked(JDKS[0], "consumer"))
        if 'JAVA_VERSION="17' in (JDKS[0] / "release").read_text():
            self.assertIn("--add-modules jdk.crypto.ec", self.linked(JDKS[0], "consumer,org.ferrohsm.loader"))

    def test_shade_works_plain_minimized_and_with_relocated_libraries(self) -> None:
        self.assertIn(words(blocks("java-packaging.md", "xml")[0]), words((HERE / "pom.xml").read_text()))
        for jdk in JDKS:
            for name in "plain", "minimized", "libraries-relocated":
                self.assertIn(SIGNED, self.shaded(name, jdk), name)

    def test_what_shade_has_broken_is_named(self) -> None:
        self.assertIn("includes ** of the artifacts org.ferrohsm:*", self.shaded("minimized-without-filter"))
        self.assertIn("exclude org.ferrohsm from the relocation", self.shaded("ferrohsm-relocated"))

    def test_what_another_tool_has_left_out_is_named(self) -> None:
        for left_out, message in ("META-INF/services/", "keep that folder"), ("META-INF/ferrohsm/sqlite", "META-INF/ferrohsm whole"):
            with zipfile.ZipFile(self.target / "plain.jar") as whole, zipfile.ZipFile(self.target / "part.jar", "w") as part:
                for name in whole.namelist():
                    if not name.startswith(left_out):
                        part.writestr(name, whole.read(name))
            self.assertIn(message, self.shaded("part"))


class CentralTest(unittest.TestCase):
    def test_a_key_in_a_token_signs_every_file_of_the_bundle(self) -> None:
        machine = Machine()
        machine.ferrohsm("""key generate --type ed25519 --label maven --pin env:PIN
            key export maven --format openpgp --user-id 'Example <release@example.org>' --pin env:PIN""")
        shutil.copytree(ROOT / "target/staging", machine.home / "staging", ignore=shutil.ignore_patterns("*.asc"))
        # The first run has removed the places for the owner's inputs.
        for name, source in ("ferrohsm", "pom.xml"), ("ferrohsm-bom", "ferrohsm-bom/pom.xml"):
            shutil.copy(ROOT / source, next(machine.home.glob(f"staging/org/ferrohsm/{name}/*/*.pom")))
        said = machine.run(ROOT / "scripts/central.py", "staging", "out", FERROHSM_MODE="embedded", OPENPGP_KEY="maven",
                           SIGNING_PIN="env:PIN", PROJECT_URL="https://example.org/hsm", DEVELOPERS="Example <release@example.org>")
        self.assertIn("is ready for Maven Central", said)
        with zipfile.ZipFile(machine.home / "out/bundle.zip") as bundle:
            names = set(bundle.namelist())
        for name in filter(lambda name: name.endswith((".jar", ".pom")), names):
            self.assertLessEqual({name + ".asc", name + ".md5", name + ".sha1"}, names)
