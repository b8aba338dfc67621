# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What needs no cluster: the chart, alone and as a part of others, releases of an earlier one, and running Helm."""
import io
import json
import shutil
import subprocess
import tarfile
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
CHART = PROJECT / "deploy/helm/ferrohsm"
EXAMPLES = PROJECT / "deploy/helm/examples"
# The first release with a chart.
FIRST_RELEASE = "d413a0dd"
# 1.0.0
STABLE_RELEASE = "1d3fc514"
# 1.2.0
LAST_RELEASE = "6a0e2dc58"


def run(*command, text=None, check=True):
    """Returns standard output or, without `check`, the whole result."""
    result = subprocess.run([str(word) for word in command], input=text or "", capture_output=True, text=True, check=False)
    if check and result.returncode != 0:
        raise AssertionError(f"{' '.join(map(str, command))} ended with {result.returncode}:\n{result.stdout}{result.stderr}")
    return result.stdout if check else result


def released_chart(commit: str, place: Path) -> Path:
    """It comes from git, so a shallow clone does not have it."""
    archive = subprocess.run(["git", "-c", f"safe.directory={PROJECT}", "-C", PROJECT, "archive", f"{commit}:deploy/helm"],
                             stdout=subprocess.PIPE, check=True).stdout
    with tarfile.open(fileobj=io.BytesIO(archive)) as files:
        files.extractall(place)
    return place / "ferrohsm"


def parent_chart(place: Path, *objects: object, child: Path = CHART, aliases: tuple[str, ...] = ("ferrohsm",)) -> Path:
    """A chart with these objects of its own, and with the child under each alias."""
    shutil.copytree(child, place / "charts/ferrohsm")
    dependencies = [{"name": "ferrohsm", "version": "*", "alias": alias, "condition": f"{alias}.enabled"} for alias in aliases]
    (place / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": "shop", "version": "1.0.0", "dependencies": dependencies}))
    (place / "templates").mkdir()
    for number, each in enumerate(objects):
        (place / f"templates/{number}.yaml").write_text(json.dumps(each))
    return place
