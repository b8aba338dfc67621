# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Brings up to date what tests need: classes, the C libraries, and the packaged product."""
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path

from . import maven
from .maven import BUILD, Module, files, fingerprint, is_current

TOOLS = BUILD / "tools"
NOT_PRODUCT = ("test-loop", "interop-tests", "benchmarks")
SHORT_RUN = ("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=160m", "-XX:+UseSerialGC", "-Xms512m", "-XX:-UsePerfData")


def jdk() -> Path:
    return Path(os.environ["JAVA_HOME"])


def joined(paths: Iterable[Path]) -> str:
    return os.pathsep.join(map(str, paths))


def make_native(*targets: str) -> None:
    maven.watched("make", "-s", "-j", str(os.cpu_count()), "-C", "pkcs11-native", *targets)


class Build:
    def __init__(self) -> None:
        self.modules = maven.prepare()
        self.source_sets = [(module, scope) for module in self.modules.values() for scope in ("main", "test")]
        self.tool_libraries = self.modules["test-loop"].dependencies("main")
        self.compile_tools()

    def compile_tools(self) -> None:
        """Compiles the programs of the module test-loop if they have changed.

        All classes of the project then count as out of date. They also do after an edit in src/jdk-signatures, which javac
        reads but the incremental compiler does not.
        """
        sources = files("test-loop/src/main/java/**/*.java")
        stamp, expected = TOOLS / "stamp", fingerprint(sources + files("test-loop/pom.xml", "*/src/jdk-signatures/**/*"))
        if not is_current(stamp, expected):
            for state in files(f"*/{BUILD}/*.state"):
                state.unlink()
            shutil.rmtree(TOOLS, ignore_errors=True)
            subprocess.run([jdk() / "bin/javac", "-proc:none", "-d", TOOLS, "-cp", joined(self.tool_libraries), *sources], check=True)
            stamp.write_text(expected)

    def run_tool(self, name: str, *arguments: Path) -> None:
        class_path = joined([TOOLS, *self.tool_libraries])
        subprocess.run([jdk() / "bin/java", *SHORT_RUN, "-cp", class_path, f"org.ferrohsm.loop.{name}", *arguments], check=True)

    def library(self, name: str) -> Path:
        return next(jar for jar in self.tool_libraries if jar.name.startswith(name))

    def compile(self, tested: Iterable[str]) -> None:
        """Compiles the tests of these modules, and all that they depend on."""
        needed = {self.modules[name].classes("test") for name in tested}
        for module, scope in reversed(self.source_sets):
            if module.classes(scope) in needed:
                needed.update(module.dependencies(scope))
        self.run_tool("IncrementalCompiler",
                      *(source_set(module, scope) for module, scope in self.source_sets if module.classes(scope) in needed))

    def run_error_prone(self, changed: list[Path]) -> None:
        """Checks the Java files among these with Error Prone and NullAway. The classes must be up to date."""
        jvm_options = [f"-J{word}" for word in Path(".mvn/jvm.config").read_text(encoding="utf-8").split()]
        plugins = joined(self.modules["test-loop"].dependencies("test"))
        for module, scope in self.source_sets:
            if sources := [file for file in changed if file.is_relative_to(module.source_roots(scope)[0])
                           and file.suffix == ".java" and file.is_file()]:
                class_path = joined([module.classes(scope), *module.dependencies(scope)])
                with tempfile.TemporaryDirectory() as output:
                    subprocess.run([jdk() / "bin/javac", *jvm_options, *module.compiler_options(), "-Xlint:-path", "-proc:none",
                                    "-processorpath", plugins, "-cp", class_path, "-d", output, *sources], check=True)

    def package(self) -> None:
        """Lays out dist/ for the integration tests. The next `make dist` puts its own jars back."""
        stamp, expected = BUILD / "packaged", fingerprint(files(f"*/{BUILD}/classes.state", "*/src/main/module/*", f"{BUILD}/prepared"))
        if not is_current(stamp, expected + str(files(f"*/{BUILD}/*.jar"))):
            print("Maven packages the product", flush=True)
            shutil.rmtree(BUILD / "java", ignore_errors=True)
            for jar in files(f"*/{BUILD}/*.jar"):
                jar.unlink()
            before = set(maven.outputs())
            maven.run("-Dmaven.test.skip", "-pl", os.environ["PRODUCT"].replace(" ", ","), "package")
            # Two modules nest jars among their classes. Tests would load those after the next edit.
            for nested in set(maven.outputs()) - before:
                nested.unlink()
            stamp.write_text(expected + str(files(f"*/{BUILD}/*.jar")))
        maven.watched("scripts/dist.sh", str(Path("dist").absolute()), str(BUILD))


def source_set(module: Module, scope: str) -> Path:
    """Writes the file that describes these sources to the Java class SourceSet."""
    file = module.build / f"{scope}.sources"
    lines = [f"{module.name}/src/{scope}", str(module.classes(scope)), joined(module.source_roots(scope)),
             joined(module.dependencies(scope)), *(option for option in module.compiler_options() if not option.startswith("-Xplugin:"))]
    file.write_text("\n".join(lines), encoding="utf-8")
    return file
