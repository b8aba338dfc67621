# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Somebody's projects and store, outside the checkout. PUBLISHED is the Maven repository; JAVA_HOME and SECOND_JAVA_HOME are JDKs."""
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
COMMAND = ROOT / "dist/bin/ferrohsm"
JDKS = [Path(home) for name in ("JAVA_HOME", "SECOND_JAVA_HOME") if (home := os.environ.get(name))]
DOWNLOADS = Path(os.environ.get("LOCAL", ROOT / "target/downloads"))
PIN = "24681357"
QUICK = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")

# Maven never downloads a release again once it is in the cache.
shutil.rmtree(DOWNLOADS / "org/ferrohsm", ignore_errors=True)


def scratch() -> Path:
    return Path(unittest.enterModuleContext(tempfile.TemporaryDirectory()))


def words(text: str) -> str:
    return " ".join(text.split())


def blocks(page: str, language: str) -> list[str]:
    """The examples of a page in docs/use."""
    return re.findall(rf"(?ms)^```{language}\b.*?\n(.*?)^```", (ROOT / "docs/use" / page).read_text(encoding="utf-8"))


class Machine:
    """A home with a real store, whose token has the certified key "api" and the key "invoices"."""

    def __init__(self) -> None:
        self.home = scratch()
        self.data = self.home / "data"
        (self.home / "run").mkdir(mode=0o700)
        config = self.home / "ferrohsm.conf"
        config.write_text("pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\npin.argon2.lanes = 1\n")
        self.environment = {
            "PATH": f"{COMMAND.parent}:{os.environ['PATH']}", "LC_ALL": "C.UTF-8", "JAVA_HOME": str(JDKS[0]), "HOME": str(self.home),
            "XDG_CONFIG_HOME": str(self.data), "XDG_DATA_HOME": str(self.data), "XDG_RUNTIME_DIR": str(self.home / "run"),
            "FERROHSM_CONF": str(config), "FERROHSM_SOCKET": str(self.home / "run/daemon.sock"), "PIN": PIN, "SO_PIN": "97531864"}
        self.ferrohsm("""token init --label shop --so-pin env:SO_PIN --pin env:PIN
            key generate --type ec:p256 --label ca --pin env:PIN
            cert self-sign ca --ca --subject ca --out ca.pem --pin env:PIN
            key generate --type ec:p256 --label api --pin env:PIN
            cert sign ca --for api --subject localhost --name localhost --pin env:PIN
            key generate --type ec:p256 --label invoices --pin env:PIN""")

    def run(self, *command: str | Path, check: bool = True, text: str = "", **variables: str) -> str:
        result = subprocess.run(command, env=self.environment | variables, cwd=self.home, input=text, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True, timeout=900, check=False)
        if check and result.returncode != 0:
            raise AssertionError(f"{command} ended with {result.returncode}:\n{result.stdout[-6000:]}")
        return result.stdout

    def ferrohsm(self, commands: str) -> str:
        return self.run(COMMAND, "shell", "-", text=commands + "\n", FERROHSM_MODE="embedded")

    def maven(self, project: Path, *arguments: str) -> str:
        version = re.findall("<version>(.*)</version>", (ROOT / "ferrohsm-bom/pom.xml").read_text(encoding="utf-8"))[0]
        return self.run("mvn", "-B", "-ntp", "-f", project, f"-Dmaven.repo.local={DOWNLOADS}", f"-Dferrohsm.version={version}",
                        f"-Dferrohsm.repository={os.environ['PUBLISHED']}", *arguments, MAVEN_OPTS=" ".join(QUICK))

    def java_security(self, jdk: Path, argument: str = "") -> str:
        """The option that adds the provider to a JDK's list."""
        count = len(re.findall(r"(?m)^security\.provider\.", (jdk / "conf/security/java.security").read_text(encoding="utf-8")))
        file = self.home / "java.security"
        file.write_text(f"security.provider.{count + 1}=FerroHSM {argument}\n")
        return f"-Djava.security.properties={file}"
