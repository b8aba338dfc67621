#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
"""sbom.py BOM TREE: prints the CycloneDX SBOM of a release, from Maven's BOM and the tree that is shipped.

Keeps the libraries that are really in the tree, adds its Java runtime and what lib/native-libraries.tsv lists, and fails if a jar is
not accounted for. A jar that the build has changed has its own hash, and the published jar as its ancestor.
"""
import hashlib
import json
import platform
import re
import sys
from pathlib import Path
from urllib.parse import quote

bom = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
tree = Path(sys.argv[2])
jars = {hashlib.sha256(jar.read_bytes()).hexdigest(): jar.name for jar in sorted(tree.glob("lib/java/**/*.jar"))}
# The jars that the build changes: the start of the file's name, the Maven artifact, and what is removed.
CHANGED = (("sqlite-jdbc-", "sqlite-jdbc", "the native libraries for other platforms"),
           ("accp.jar", "AmazonCorrettoCryptoProvider", "its signature and its native library"),
           ("bcprov.jar", "bcprov-jdk18on", "its signature"))

ours = [each for each in bom["components"] if each["group"] == "org.ferrohsm"]
# The trees for Windows and macOS have only some of them.
if not (tree / "lib/libferrohsm-pkcs11.so").exists():
    ours = [each for each in ours if each["name"] not in ("pkcs11-bridge", "pkcs11-helper", "rest-sidecar")]
for module in ours:
    # These would describe Maven's intermediate files.
    module.pop("hashes", None)
# Maven knows only ACCP's jars for Linux.
for digest, name in jars.items():
    if macos := re.fullmatch(r"(AmazonCorrettoCryptoProvider)-.*-(osx-.*)\.jar", name):
        linux = json.dumps(next(each for each in bom["components"] if each["name"] == macos[1]))
        hashes = [{"alg": "SHA-256", "content": digest}]
        bom["components"].append(json.loads(re.sub(r"linux-\w+_64", macos[2], linux)) | {"hashes": hashes})
        bom["dependencies"].append({"ref": bom["components"][-1]["bom-ref"]})
libraries = [each for each in bom["components"] if any(jars.pop(digest["content"], None) for digest in each.get("hashes", []))]
copies = []
for start, artifact, removed in CHANGED:
    for digest in [digest for digest, name in jars.items() if name.startswith(start)]:
        # A copy is made of the jar beside it, if there is one: Maven knows ACCP for several platforms.
        original = next(each for each in libraries + bom["components"] if each["name"] == artifact)
        changed = original | {"hashes": [{"alg": "SHA-256", "content": digest}], "pedigree": {
            "ancestors": [{key: value for key, value in original.items() if key != "bom-ref"}],
            "notes": f"{jars.pop(digest)} is the published jar without {removed}."}}
        if original in libraries:
            changed["bom-ref"] += "#unsigned"
            copies.append(changed["bom-ref"])
        libraries.append(changed)
unknown = [name for name in jars.values() if not name.startswith(("ferrohsm-", *(module["name"] for module in ours)))]
if unknown:
    sys.exit("These jars are shipped but missing from the SBOM: " + ", ".join(unknown))

bundled = []
if (release := tree / "runtime/release").exists():
    version = re.search(r'JAVA_VERSION="(.*)"', release.read_text(encoding="utf-8"))[1]
    purl = "pkg:generic/openjdk@" + version
    bundled.append({"type": "platform", "bom-ref": purl, "name": "OpenJDK", "version": version, "purl": purl,
                    "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}]})
# Each native library's reference, and that of the jar which brings it or of the product.
product = bom["metadata"]["component"]["bom-ref"]
natives = {}
for line in (tree / "lib/native-libraries.tsv").read_text(encoding="utf-8").splitlines():
    if line.startswith("#"):
        continue
    file, artifact, name, version, licence, purl, _, use = line.split("\t")
    if not any(tree.glob(f"lib/native/*{file}*")):
        continue
    purl += version
    if version == "-":
        tls = dict(line.split("=", 1) for line in (tree / "lib/native/libferrohsm-tls.properties").read_text(encoding="utf-8").splitlines())
        version = tls.get("source", tls["openssl"])
        vendor = platform.freedesktop_os_release()["ID"]
        purl = f"pkg:deb/{vendor}/openssl@{quote(version, safe='')}?arch=source" if "source" in tls else f"pkg:generic/openssl@{version}"
    # Two files may have the same library, and references must be unique.
    ref = f"lib{file.removesuffix('.so')}:{name.lower()}"
    natives[ref] = next((each["bom-ref"] for each in libraries if each["name"] == artifact), product)
    bundled.append({"type": "library", "bom-ref": ref, "name": name.lower(), "version": version, "purl": purl,
                    "description": f"{name} {use}", "licenses": [{"expression": licence}]})
bom["components"] = ours + libraries + bundled

shipped = {each["bom-ref"] for each in bom["components"]}
graph = {each["ref"]: sorted(shipped.intersection(each.get("dependsOn", []))) for each in bom["dependencies"] if each["ref"] in shipped}
graph[product] = [each["bom-ref"] for each in ours + bundled if each["bom-ref"] not in natives] + copies
for ref, user in natives.items():
    graph.setdefault(user, []).append(ref)
bom["dependencies"] = [{"ref": ref, "dependsOn": graph[ref]} for ref in sorted(graph)]
bom["metadata"].pop("timestamp", None)
print(json.dumps(bom, indent=2, sort_keys=True))
