# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A real registry for container images, on 127.0.0.1."""
import hashlib
import http.client
import io
import json
import os
import subprocess
import tarfile
from contextlib import closing
from email.message import Message
from urllib.parse import urlsplit

from service import Service, free_port

OCI = "application/vnd.oci.image"


def start(service: Service) -> str:
    """Returns its address. It stops with the service."""
    address = f"127.0.0.1:{free_port()}"
    settings = {"version": "0.1", "storage": {"inmemory": {}}, "http": {"addr": address}}
    (service.folder / "registry.yml").write_text(json.dumps(settings))
    with (service.folder / "log").open("ab") as log:
        service.processes.append(subprocess.Popen(["docker-registry", "serve", "registry.yml"], cwd=service.folder, stdout=log, stderr=log))
    service.wait_until_started(lambda: bool(_call(address, "GET", "/v2/")))
    return address


def push(address: str, repository: str) -> str:
    """Builds an image with one random file, and returns NAME@sha256:DIGEST. The digest is computed here, as an approver would."""
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as archive:
        archive.addfile(tarfile.TarInfo(os.urandom(8).hex()))
    config = {"architecture": "amd64", "os": "linux", "rootfs": {"type": "layers", "diff_ids": [_digest(layer.getvalue())]}}

    def upload(kind: str, blob: bytes) -> dict[str, object]:
        place = urlsplit(_call(address, "POST", f"/v2/{repository}/blobs/uploads/")["Location"])
        _call(address, "PUT", f"{place.path}?{place.query}&digest={_digest(blob)}", blob)
        return {"mediaType": f"{OCI}.{kind}", "digest": _digest(blob), "size": len(blob)}

    manifest = json.dumps({"schemaVersion": 2, "mediaType": f"{OCI}.manifest.v1+json",
                           "config": upload("config.v1+json", json.dumps(config).encode()),
                           "layers": [upload("layer.v1.tar", layer.getvalue())]}).encode()
    _call(address, "PUT", f"/v2/{repository}/manifests/1.2.0", manifest, f"{OCI}.manifest.v1+json")
    return f"{address}/{repository}@{_digest(manifest)}"


def _digest(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def _call(address: str, method: str, path: str, body: bytes = b"", kind: str = "application/octet-stream") -> Message:
    with closing(http.client.HTTPConnection(address, timeout=90)) as connection:
        connection.request(method, path, body, {"Content-Type": kind})
        answer = connection.getresponse()
        if answer.status >= 300:
            raise RuntimeError(f"the registry answered {method} {path} with {answer.status}: {answer.read()!r}")
        return answer.headers
