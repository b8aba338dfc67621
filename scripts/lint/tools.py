# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Installs the linters in target/lint when they are first needed, and again when their versions change."""
import os
import shutil
import subprocess
import sys
from pathlib import Path

CONFIG = Path("scripts/lint")
FOLDER = Path("target/lint")
ACTIONLINT = "v1.7.12"
HELM = "4"
OPENTOFU = "1.11"
TFLINT = "0.62"


def provision(name: str) -> None:
    """Installs a set of Debian packages, which the distribution pins, and checks the toolchains that the set needs."""
    install(".ci/provision.sh", name)


def python(program: str) -> Path:
    # pip writes this path into each program. The linters' own tests reach the folder through a temporary link, so it is resolved.
    venv = FOLDER.resolve() / "venv"
    if not is_current(venv, "requirements.txt"):
        install(sys.executable, "-m", "venv", "--clear", venv)
        install(venv / "bin/pip", "install", "--quiet", "--disable-pip-version-check", "-r", CONFIG / "requirements.txt")
        shutil.copy(CONFIG / "requirements.txt", venv)
    return venv / "bin" / program


def node() -> Path:
    """The folder with node_modules and ESLint's configuration, which has to be beside them."""
    folder = FOLDER / "node"
    folder.mkdir(parents=True, exist_ok=True)
    provision("lint-node")
    if not is_current(folder / "node_modules", "package-lock.json"):
        for name in ("package.json", "package-lock.json"):
            shutil.copy(CONFIG / name, folder)
        install("npm", "ci", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error")
        shutil.copy(CONFIG / "package-lock.json", folder / "node_modules")
    shutil.copy(CONFIG / "eslint.config.mjs", folder)
    return folder


def actionlint() -> Path:
    folder = FOLDER / f"actionlint-{ACTIONLINT}"
    if not (folder / "actionlint").exists():
        provision("lint-go")
        os.environ["GOBIN"] = str(folder.resolve())
        install("go", "install", f"github.com/rhysd/actionlint/cmd/actionlint@{ACTIONLINT}")
    return folder / "actionlint"


def helm() -> Path:
    """Debian has no package of it, so this takes the machine's own, or else conda-forge's."""
    if own := shutil.which("helm"):
        return Path(own)
    folder = (FOLDER / f"helm-{HELM}").resolve()
    if not (folder / "bin/helm").exists():
        if not shutil.which("micromamba"):
            sys.exit("lint: the chart needs helm on the PATH, or micromamba to install it")
        install("micromamba", "create", "--quiet", "--yes", "--prefix", folder, "--override-channels", "-c", "conda-forge",
                f"kubernetes-helm={HELM}")
    return folder / "bin/helm"


def terraform() -> Path:
    """The folder with tofu and tflint. Debian has neither."""
    folder = FOLDER.resolve() / f"tofu-{OPENTOFU}-tflint-{TFLINT}"
    if not all((folder / "bin" / program).exists() for program in ("tofu", "tflint")):
        if not shutil.which("micromamba"):
            sys.exit("lint: install micromamba, which fetches the linters for Terraform")
        install("micromamba", "create", "--quiet", "--yes", "--prefix", folder, "--override-channels", "-c", "conda-forge",
                f"opentofu={OPENTOFU}", f"tflint={TFLINT}")
    os.environ |= {"CHECKPOINT_DISABLE": "1", "TFLINT_DISABLE_VERSION_CHECK": "1", "TF_CLI_CONFIG_FILE": os.devnull}
    return folder / "bin"


def is_current(folder: Path, pins: str) -> bool:
    return (folder / pins).exists() and (folder / pins).read_bytes() == (CONFIG / pins).read_bytes()


def install(*command: str | Path) -> None:
    if subprocess.run(command, stdin=subprocess.DEVNULL, check=False).returncode != 0:
        sys.exit(f"lint: cannot install a linter, because this command failed: {' '.join(map(str, command))}")
