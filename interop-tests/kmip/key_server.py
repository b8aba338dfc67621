# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A machine whose service listens for KMIP, and the clients that are enrolled there."""

import ssl
import subprocess
from typing import Any

from database import Database
from kmip.pie.client import ProxyKmipClient
from machine import SO, Machine, free_port, stop
from ttlv import Connection

HOLDER = "kmip,create,fetch,edit,destroy"
USER = "kmip,create,edit,encrypt,decrypt"


class KeyServer(Machine):
    def __init__(self, *settings: str) -> None:
        super().__init__(*settings)
        self.env.setdefault("FERROHSM_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
        self.port = free_port()

    def open(self, *options: str) -> None:
        """Starts the service, which starts its own daemon. Clients keep its port."""
        self.service = self.serve("https", "--listen-kmip", f"127.0.0.1:{self.port}", *options)

    def shut(self) -> None:
        stop(self.service)

    def move_to_postgresql(self) -> None:
        database = self.enter_context(Database()).create()
        self.sh(f"ferrohsm store migrate --grant node --store '{database.url('owner')}'; ferrohsm store copy '{database.url()}'")
        self.env["FERROHSM_STORE"] = database.url()

    def open_node(self, name: str) -> None:
        """A service and a daemon with a name and a folder of their own. Nodes share the store, the seal and the service's files."""
        self.write(f"{name}.conf", self.read("ferrohsm.conf") + f"\nnode = {name}\nnode.folder = {self.home}/{name}\n")
        self.open("--config", f"{name}.conf")

    def enrol(self, name: str, rights: str = HOLDER) -> None:
        self.sh(f"ferrohsm client add {name} --owner olga --allow {rights} --keys '{name}/*' {SO}")
        self.sh(f"ferrohsm client kmip {name} --out {name} {SO}")

    def files(self, name: str) -> tuple[str, str, str]:
        """A client's certificate, its key, and the certificate that it trusts."""
        return f"{self.home}/{name}/client.pem", f"{self.home}/{name}/client-key.pem", f"{self.home}/{name}/ca.pem"

    def context(self, name: str) -> ssl.SSLContext:
        certificate, key, authority = self.files(name)
        context = ssl.create_default_context(cafile=authority)
        context.load_cert_chain(certificate, key)
        return context

    def connect(self, name: str, minor: int = 4, **header: Any) -> Connection:
        connection = Connection(self.context(name), self.port, minor, **header)
        self.callback(connection.close)
        return connection

    def pykmip(self, name: str) -> Any:
        certificate, key, authority = self.files(name)
        self.write("pykmip.conf", "[client]\n")
        return ProxyKmipClient(
            hostname="127.0.0.1", port=self.port, cert=certificate, key=key, ca=authority, config_file=f"{self.home}/pykmip.conf"
        )

    def pipe(self, data: bytes, *command: str) -> bytes:
        done = subprocess.run(command, input=data, capture_output=True, env=self.env, timeout=120, check=False)
        assert done.returncode == 0, done.stderr.decode()
        return done.stdout
