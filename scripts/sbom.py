#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
"""sbom.py BOM TREE: prints the CycloneDX SBOM of a release, from Maven's BOM and the tree that is shipped.

Keeps the libraries that are really in the tree, adds its Java runtime, OpenSSL and AWS-LC, and fails if a jar is not accounted for.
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
jars = {hashlib.sha256(jar.read_bytes()).hexdigest(): jar.name for jar in tree.glob("lib/java/*.jar")}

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
unknown = [name for name in jars.values() if not name.startswith(("ferrohsm-", *(module["name"] for module in ours)))]
if unknown:
    sys.exit("These jars are shipped but missing from the SBOM: " + ", ".join(unknown))

bundled = []
if (release := tree / "runtime/release").exists():
    version = re.search(r'JAVA_VERSION="(.*)"', release.read_text(encoding="utf-8"))[1]
    purl = "pkg:generic/openjdk@" + version
    bundled.append({"type": "platform", "bom-ref": purl, "name": "OpenJDK", "version": version, "purl": purl,
                    "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}]})
if (properties := tree / "lib/native/libferrohsm-tls.properties").exists():
    tls = dict(line.split("=", 1) for line in properties.read_text(encoding="utf-8").splitlines())
    version = tls.get("source", tls["openssl"])
    vendor = platform.freedesktop_os_release()["ID"]
    purl = f"pkg:deb/{vendor}/openssl@{quote(version, safe='')}?arch=source" if "source" in tls else f"pkg:generic/openssl@{version}"
    bundled.append({"type": "library", "bom-ref": purl, "name": "openssl", "version": version, "purl": purl,
                    "description": f"OpenSSL {tls['openssl']}, linked into the PKCS#11 network client", "licenses": [{"license": {"id": "Apache-2.0"}}]})
if (properties := tree / "lib/native/libferrohsm-pq.properties").exists():
    versions = dict(line.split("=", 1) for line in properties.read_text(encoding="utf-8").splitlines())
    for name, purl, part, licences in (("aws-lc", "pkg:github/aws/aws-lc@v", "ML-KEM, ML-DSA and hash functions", "Apache-2.0 AND ISC"),
                                       ("openssl", "pkg:generic/openssl@", "SLH-DSA", "Apache-2.0")):
        # The network client may have the same OpenSSL, and references must be unique.
        bundled.append({"type": "library", "bom-ref": f"libferrohsm-pq:{name}", "name": name, "version": versions[name], "purl": purl + versions[name],
                        "description": f"Only its {part}, linked into libferrohsm-pq.so", "licenses": [{"expression": licences}]})
bom["components"] = ours + libraries + bundled

product = bom["metadata"]["component"]["bom-ref"]
shipped = {each["bom-ref"] for each in bom["components"]}
graph = {each["ref"]: sorted(shipped.intersection(each.get("dependsOn", []))) for each in bom["dependencies"] if each["ref"] in shipped}
graph[product] = [each["bom-ref"] for each in ours + bundled]
bom["dependencies"] = [{"ref": ref, "dependsOn": graph[ref]} for ref in sorted(graph)]
bom["metadata"].pop("timestamp", None)
print(json.dumps(bom, indent=2, sort_keys=True))
