# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The store's volume is lost just after a client has made a key. As root, the service also gets another user id."""

import os
import shutil
import unittest

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from key_server import KeyServer
from kmip.core import enums
from machine import SO, stop

OLD, NEW = (61991, 61992) if os.geteuid() == 0 else (os.geteuid(), os.geteuid())
NONCE = bytes(12)


class NewMachine(unittest.TestCase):
    def start(self, server, user):
        """Starts the daemon, and the service under its own user."""
        server.sh(f"mkdir -p -m 700 service; chown -R {user} service")
        daemon = server.daemon()
        server.service = server.serve("https", "--listen-kmip", f"127.0.0.1:{server.port}", user=user)
        return daemon

    def test_an_untouched_client_reads_its_data_after_a_restore_from_the_place(self):
        server = self.enterContext(
            KeyServer("serve.folder = {home}/service", "daemon.socket = {home}/daemon.sock", f"daemon.allow = {OLD} {NEW}")
        )
        server.certificate = str(server.home / "service/tls.crt")
        server.write("ferrohsm.conf", server.read("ferrohsm.conf") + f"backup.to = {server.home}/place\n")
        server.sh("chmod 755 .; chmod 644 ferrohsm.conf; mkdir -m 700 place safe")
        server.env["FERROHSM_MODE"] = "daemon"
        daemon = self.start(server, OLD)
        server.enrol("db")
        server.sh("cp service/tls.crt service/tls.key .config/ferrohsm/seal.key safe")

        with server.pykmip("db") as client:
            key = client.create(enums.CryptographicAlgorithm.AES, 256, name="master")
            data = AESGCM(client.get(key).value).encrypt(NONCE, b"the table", None)
        daemon.kill()
        daemon.wait(60)
        stop(server.service)
        for folder in ("service", ".config"):
            shutil.rmtree(server.home / folder)
        server.sh("rm -rf store.db* daemon.sock")

        server.sh("install -D -m 600 safe/seal.key .config/ferrohsm/seal.key; mkdir -m 700 service; cp -p safe/tls.* service")
        server.run("ferrohsm backup restore place", says=f"credentials of db work only for a service under uid:{OLD}")
        self.start(server, NEW)
        server.sh(f"ferrohsm client reissue {SO}")

        with server.pykmip("db") as client:
            self.assertEqual(AESGCM(client.get(key).value).decrypt(NONCE, data, None), b"the table")
