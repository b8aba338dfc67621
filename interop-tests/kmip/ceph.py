# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A Ceph cluster in memory on 127.0.0.1, whose gateway encrypts objects with keys from a KMIP server."""

import base64
import email.utils
import hmac
import uuid
from typing import Any

import requests
from key_server import KeyServer
from machine import free_port, listens, need, stop, until

# It has no manager, which is where Ceph's telemetry runs.
SETTINGS = """[global]
fsid = {fsid}
mon host = v2:127.0.0.1:{monitor}
public addr = 127.0.0.1
cluster addr = 127.0.0.1
auth cluster required = none
auth service required = none
auth client required = none
ms mon client mode = crc
run dir = {home}
admin socket =
crash dir = {home}
log file = {home}/ceph-$name.log
mon cluster log file = {home}/ceph-cluster.log
mon data = {home}/mon
mon data avail crit = 0
osd data = {home}/osd
osd objectstore = memstore
osd pool default size = 1
osd pool default pg num = 1
osd pool default pgp num = 1
osd pool default pg autoscale mode = off
osd crush chooseleaf type = 0
rgw data = {home}
rgw frontends = beast endpoint=127.0.0.1:{gateway}
rgw thread pool size = 8
rgw crypt require ssl = false
rgw crypt s3 kms backend = kmip
rgw crypt kmip addr = 127.0.0.1:{kmip}
rgw crypt kmip client cert = {files[0]}
rgw crypt kmip client key = {files[1]}
rgw crypt kmip ca path = {files[2]}
rgw crypt kmip username = ignored
rgw crypt kmip password = ignored
"""


class Ceph:
    def __init__(self, server: KeyServer, client: str) -> None:
        need("ceph-mon", "ceph-osd", "radosgw", "radosgw-admin", "monmaptool", "ceph")
        self.server, self.port = server, free_port()
        fsid, osd, monitor = uuid.uuid4(), uuid.uuid4(), free_port()
        server.env["CEPH_CONF"] = f"{server.home}/ceph.conf"
        server.write(
            "ceph.conf",
            SETTINGS.format(fsid=fsid, monitor=monitor, home=server.home, gateway=self.port, kmip=server.port, files=server.files(client)),
        )
        server.sh(f"monmaptool --create --fsid {fsid} --addv a '[v2:127.0.0.1:{monitor}]' monmap")
        server.sh("mkdir mon osd; ceph-mon --mkfs -i a --monmap monmap")
        server.launch("ceph-mon -f -i a", lambda: listens(monitor), "mon.log")
        server.sh(f"timeout 120 ceph osd new {osd}; timeout 120 ceph-osd --mkfs -i 0 --osd-uuid {osd}")
        server.launch("ceph-osd -f -i 0", lambda: True, "osd.log")
        server.sh("timeout 300 radosgw-admin user create --uid demo --display-name demo --access-key demo --secret-key secret")
        self.start_gateway()
        self.s3("PUT", "/bucket")

    def start_gateway(self) -> None:
        self.gateway = self.server.launch("radosgw -f", lambda: listens(self.port), "gateway.log")
        until(lambda: self.s3("GET", "/", check=False).ok, 120, "Ceph's gateway")

    def stop_gateway(self) -> None:
        stop(self.gateway)

    def s3(self, method: str, path: str, data: bytes = b"", key: str = "", check: bool = True) -> Any:
        """A request with a signature of version 2."""
        date = email.utils.formatdate(usegmt=True)
        headers = {"x-amz-server-side-encryption": "aws:kms", "x-amz-server-side-encryption-aws-kms-key-id": key} if key else {}
        signed = "\n".join([method, "", "", date, *(f"{name}:{value}" for name, value in headers.items()), path])
        headers |= {"Date": date, "Authorization": "AWS demo:" + base64.b64encode(hmac.digest(b"secret", signed.encode(), "sha1")).decode()}
        with requests.Session() as session:
            session.trust_env = False
            response = session.request(method, f"http://127.0.0.1:{self.port}{path}", data=data, headers=headers, timeout=60)
        assert response.ok or not check, response.text + self.server.read("ceph-client.admin.log")[-3000:]
        return response
