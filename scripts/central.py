#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""central.py STAGING OUT: completes and signs the Maven repository in the folder STAGING, and checks it by Maven Central's rules.

The owner's inputs are variables: PROJECT_URL, SOURCE_URL, DEVELOPERS, OPENPGP_KEY and SIGNING_PIN (see CONTRIBUTING.md). With all
that Central needs, OUT gets the bundle to upload. Without, the repository serves everywhere else, and the output says what is missing.
"""
import base64
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

COMMAND = Path(__file__).resolve().parents[1] / "dist/bin/ferrohsm"
CHECKSUMS = ("md5", "sha1")
INPUTS = {
    "PROJECT_URL": "the project's address",
    "DEVELOPERS": "its developers, as 'NAME <ADDRESS>; NAME <ADDRESS>'",
    "OPENPGP_KEY": "the label of a key with an OpenPGP certificate, which signs the files",
}
OWNERS_PART = re.compile(r"  <!-- The owner gives .*?</developers>\n", re.DOTALL)


class Refusal(Exception):
    """Says why nothing can be published."""


def owners_part(given: Mapping[str, str]) -> str:
    """The elements of a POM that only the owner knows, as far as they are given."""
    project = given.get("PROJECT_URL", "")
    source = given.get("SOURCE_URL") or project
    for name, address in ("PROJECT_URL", project), ("SOURCE_URL", source):
        if address and not re.fullmatch(r"https?://[^\s/@$]+(/[^\s$]*)?", address):
            raise Refusal(f"{name} must be an address that begins with https://, without a user name or password")
    lines = [f"<url>{escape(project)}</url>"] if project else []
    if source:
        lines += ['<scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">',
                  f"  <connection>scm:git:{escape(source)}</connection>", f"  <url>{escape(source)}</url>", "</scm>"]
    developers = []
    for entry in filter(str.strip, given.get("DEVELOPERS", "").split(";")):
        if not (found := re.fullmatch(r"\s*([^<>\s][^<>]*?)\s*<([^<>\s@]+@[^<>\s@]+)>\s*", entry)):
            raise Refusal(f'DEVELOPERS has "{entry.strip()}": write each as NAME <ADDRESS>, with semicolons between them')
        developers.append(f"  <developer><name>{escape(found[1])}</name><email>{escape(found[2])}</email></developer>")
    if developers:
        lines += ["<developers>", *developers, "</developers>"]
    return "".join(f"  {line}\n" for line in lines)


def artifacts(staging: Path) -> list[Path]:
    """The files that need checksums and a signature."""
    return sorted(file for file in staging.rglob("*")
                  if file.is_file() and file.suffix[1:] not in ("asc", *CHECKSUMS) and not file.name.startswith("maven-metadata"))


def beside(file: Path, extension: str) -> Path:
    return file.with_name(f"{file.name}.{extension}")


def checksum(file: Path, algorithm: str) -> str:
    return hashlib.new(algorithm, file.read_bytes()).hexdigest()


def complete(staging: Path, part: str) -> None:
    """Maven publishes a POM as it is written, without the values of its properties."""
    for pom in staging.rglob("*.pom"):
        pom.write_text(OWNERS_PART.sub(lambda _: part, pom.read_text(encoding="utf-8")), encoding="utf-8")
        for algorithm in CHECKSUMS:
            beside(pom, algorithm).write_text(checksum(pom, algorithm), encoding="ascii")


def pom_problems(pom: Path, required: list[str]) -> Iterator[str]:
    project = ElementTree.parse(pom).getroot()

    def text(path: str) -> str:
        return (project.findtext("/".join("{*}" + step for step in path.split("/"))) or "").strip()

    inherited = [] if text("parent/artifactId") else ["licenses/license/name", "licenses/license/url", *required]
    for path in "name", "description", *inherited:
        if not text(path) or "${" in text(path):
            yield f"{pom.name} has no {path}"
    if text("packaging") != "pom":
        for ending in ".jar", "-sources.jar", "-javadoc.jar", "-cyclonedx.json":
            if not pom.with_name(pom.stem + ending).exists():
                yield f"{pom.stem}{ending} is missing"


def jar_problems(jar: Path) -> Iterator[str]:
    with zipfile.ZipFile(jar) as content:
        if not jar.name.endswith("-javadoc.jar") and "META-INF/LICENSE" not in content.namelist():
            yield f"{jar.name} has no META-INF/LICENSE"
        nested = {hashlib.sha256(content.read(name)).hexdigest(): name for name in content.namelist() if name.endswith(".jar")}
    sbom = jar.with_name(jar.stem + "-cyclonedx.json")
    if not nested or not sbom.exists():
        return
    # Such a jar brings no other library. So its SBOM lists those that it contains, and the optional ones with their dependencies.
    listed = json.loads(sbom.read_text(encoding="utf-8"))
    needs = {each["ref"]: each.get("dependsOn", []) for each in listed.get("dependencies", [])}
    optional = [each["bom-ref"] for each in listed["components"] if each.get("scope") == "optional"]
    for reference in optional:
        optional.extend(needs.pop(reference, []))
    for component in listed["components"]:
        is_nested = any(nested.pop(digest["content"], None) for digest in component.get("hashes", []))
        if not is_nested and component["group"] != "org.ferrohsm" and component.get("bom-ref") not in optional:
            yield f"{sbom.name} lists {component['name']}, which {jar.name} does not contain"
    for name in nested.values():
        yield f"{sbom.name} does not list {name}"


def problems(staging: Path, required: list[str]) -> Iterator[str]:
    """What breaks a rule. A POM without a parent must also have the elements in `required`."""
    for file in artifacts(staging):
        for algorithm in CHECKSUMS:
            if not beside(file, algorithm).exists() or beside(file, algorithm).read_text(encoding="ascii") != checksum(file, algorithm):
                yield f"{file.name} has no right {algorithm} checksum"
        if file.suffix == ".pom":
            yield from pom_problems(file, required)
        elif file.suffix == ".jar":
            yield from jar_problems(file)


def sign(files: list[Path], key: str, pin: str) -> str:
    """Signs all files with one approval, has GnuPG verify the signatures, and returns the key's certificate."""
    if not shutil.which("gpgv"):
        raise Refusal("gpgv, which verifies the signatures, is missing: install GnuPG")
    options = [key, "--format", "openpgp", "--wait", *(["--pin", pin] if pin else [])]
    certificate = subprocess.run([COMMAND, "key", "export", *options], stdout=subprocess.PIPE, text=True, check=True).stdout
    subprocess.run([str(COMMAND), "key", "sign", *options, "--files", *map(str, files)], stdout=subprocess.DEVNULL, check=True)
    with tempfile.TemporaryDirectory() as home:
        keyring = Path(home, "key.gpg")
        keyring.write_bytes(base64.b64decode(re.split(r"\n[=-]", certificate.split("\n\n", 1)[1])[0]))
        for file in files:
            verdict = subprocess.run(["gpgv", "--homedir", home, "--keyring", keyring, beside(file, "asc"), file],
                                     capture_output=True, text=True, check=False)
            if verdict.returncode != 0:
                raise Refusal(f"the signature of {file.name} does not verify: {verdict.stderr}")
    return certificate


def bundle(staging: Path, target: Path) -> None:
    with zipfile.ZipFile(target, "w") as archive:
        for artifact in artifacts(staging):
            for file in artifact, *(beside(artifact, extension) for extension in ("asc", *CHECKSUMS)):
                archive.writestr(zipfile.ZipInfo(file.relative_to(staging).as_posix()), file.read_bytes())


def prepare(staging: Path, out: Path, given: Mapping[str, str]) -> str:
    """Returns what to tell the owner."""
    complete(staging, owners_part(given))
    missing = [f"{name}, {meaning}" for name, meaning in INPUTS.items() if not given.get(name, "").strip()]
    if any(staging.rglob("*-SNAPSHOT")):
        missing.append("a version that is no SNAPSHOT")
    required = [] if missing else ["url", "scm/url", "scm/connection", "developers/developer/name"]
    if found := list(problems(staging, required)):
        raise Refusal("these files break Maven Central's rules:\n- " + "\n- ".join(found))
    if key := given.get("OPENPGP_KEY", "").strip():
        certificate = sign(artifacts(staging), key, given.get("SIGNING_PIN", ""))
        out.mkdir(parents=True, exist_ok=True)
        (out / "signing-key.asc").write_text(certificate, encoding="utf-8")
    if missing:
        return "There is no bundle for Maven Central, which also needs:\n- " + "\n- ".join(missing)
    bundle(staging, out / "bundle.zip")
    return f"{out}/bundle.zip is ready for Maven Central. Send {out}/signing-key.asc to a key server before you upload it."


if __name__ == "__main__":
    try:
        print(prepare(Path(sys.argv[1]), Path(sys.argv[2]), os.environ))
    except Refusal as refusal:
        sys.exit(f"Nothing was published: {refusal}")
    except subprocess.CalledProcessError:
        sys.exit("Nothing was published: the key in OPENPGP_KEY has not signed, for the reason above")
