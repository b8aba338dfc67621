# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Measures with JaCoCo which Java code each test class executes, in its own JVM and in all that it starts.

The product ignores JAVA_TOOL_OPTIONS, and many tests clear the environment. So the tests run on a copy of the JDK that has
the agent's options built in.
"""
import shutil
import subprocess
import tempfile
import zipfile
from pathlib import Path

from . import runner
from .build import NOT_PRODUCT, TOOLS, Build, jdk, source_set
from .catalog import Test
from .selection import COVERING_TESTS, TEST_SECONDS

FOLDER = Path("target/coverage")
AGENT = "org/ferrohsm/loop/CoverageAgent.class"


class MeasuringWorker(runner.Worker):
    """Has a JDK and a folder for data of its own, so that each process counts for the test class that started it."""

    def __init__(self, build: Build, folder: Path) -> None:
        super().__init__(build, folder / "jdk")
        self.data = folder / "data"
        self.data.mkdir(parents=True)
        # Some tests start the product under other accounts.
        self.data.chmod(0o1733)
        jacoco = shutil.copy(build.library("org.jacoco.agent"), folder)
        with zipfile.ZipFile(folder / "agent.jar", "w") as jar:
            jar.writestr("META-INF/MANIFEST.MF", "Premain-Class: org.ferrohsm.loop.CoverageAgent\n")
            jar.write(TOOLS / AGENT, AGENT)
        options = (f"'-javaagent:{jacoco}=output=none,sessionid=test,includes=org.ferrohsm.*,inclnolocationclasses=true' "
                   f"'-javaagent:{folder}/agent.jar={self.data}'")
        listed = subprocess.check_output([jdk() / "bin/java", "--list-modules"], text=True).split()
        modules = ",".join(name.partition("@")[0] for name in listed if ".incubator." not in name)
        subprocess.run([jdk() / "bin/jlink", "--add-modules", modules, f"--add-options={options}", "--output", self.java_home], check=True)

    def run(self, test: Test) -> runner.Result:
        result = super().run(test)
        kept = FOLDER / "data" / test.name
        kept.mkdir(parents=True, exist_ok=True)
        for file in list(self.data.glob("*.exec")):
            shutil.move(file, kept / f"{len(list(kept.iterdir()))}.exec")
        return result


def measure(build: Build, tests: list[Test], workers: int) -> list[runner.Result]:
    shutil.rmtree(FOLDER, ignore_errors=True)
    with tempfile.TemporaryDirectory(prefix="coverage-", ignore_cleanup_errors=True) as scratch:
        Path(scratch).chmod(0o755)
        results = runner.run(tests, [MeasuringWorker(build, Path(scratch, str(number))) for number in range(workers)])
    (FOLDER / TEST_SECONDS.name).write_text("".join(sorted(f"{each.test.name}\t{each.seconds:.1f}\n" for each in results)))
    product = [source_set(module, "main") for module in build.modules.values() if module.name not in NOT_PRODUCT]
    build.run_tool("CoverageReport", FOLDER, *product)
    print(f"Each line and branch is shown in {FOLDER}/html/index.html.")
    return results


def record(passed: bool) -> None:
    """Makes the last measurement the one by which `make check` chooses tests, unless a failed test has left it incomplete."""
    if not passed:
        print(f"`make check` keeps its old record. To use this incomplete one: cp {FOLDER}/*.tsv {COVERING_TESTS.parent}")
        return
    for file in COVERING_TESTS, TEST_SECONDS:
        shutil.copy(FOLDER / file.name, file)
    print(f"Updated {COVERING_TESTS} and {TEST_SECONDS} for `make check`: commit them.")
