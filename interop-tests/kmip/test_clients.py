# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Real clients: PyKMIP, MongoDB's field encryption, OpenBao's seal and Ceph's gateway."""

import os
import unittest
from unittest import mock

import bson
from ceph import Ceph
from key_server import USER, KeyServer
from kmip.core import enums
from kmip.pie import objects
from kmip.pie.exceptions import KmipOperationFailure
from machine import PROJECT, say
from pymongo.encryption_options import AutoEncryptionOpts
from pymongo.synchronous.encryption import _EncryptionIO
from pymongocrypt.mongocrypt import MongoCryptOptions
from pymongocrypt.synchronous.explicit_encrypter import ExplicitEncrypter
from ttlv import attribute, named

SECRET = b"the only copy of the customers' table"


class KeyVault(_EncryptionIO):
    """PyMongo's own KMIP connection, with a list in the place of MongoDB's collection of data keys."""

    def __init__(self, options, documents):
        super().__init__(None, mock.Mock(), None, options)
        self.documents = documents

    def insert_data_key(self, data_key):
        self.documents.append(data_key)
        return bson.decode(data_key)["_id"]

    def fetch_keys(self, _filter):
        return self.documents


def mongodb(server, name, master_key):
    providers, documents = {"kmip": {"endpoint": f"localhost:{server.port}"}}, []

    def new_program():
        tls = {"kmip": {"tlsCAFile": f"{server.home}/{name}/ca.pem", "tlsCertificateKeyFile": f"{server.home}/{name}/client-and-key.pem"}}
        vault = KeyVault(AutoEncryptionOpts(providers, "keys.vault", kms_tls_options=tls), documents)
        return ExplicitEncrypter(vault, MongoCryptOptions(providers))

    data_key = new_program().create_data_key("kmip", master_key)
    field = new_program().encrypt(bson.encode({"v": SECRET}), "AEAD_AES_256_CBC_HMAC_SHA_512-Random", key_id=data_key)
    return lambda: bson.decode(new_program().decrypt(field))["v"]


def openbao(server, key, algorithm):
    certificate, private_key, authority = server.files("bao")
    settings = [
        f"endpoint=localhost:{server.port}",
        f"kms_key_id={key}",
        f"encrypt_alg={algorithm}",
        f"client_cert={certificate}",
        f"client_key={private_key}",
        f"ca_cert={authority}",
    ]
    program = f"{PROJECT}/target/kmip/openbao"
    sealed = server.pipe(SECRET, program, "seal", *settings)
    return lambda: server.pipe(sealed, program, "unseal", *settings)


class RealClients(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(KeyServer())
        self.server.open()

    def test_three_commands_take_a_new_store_to_pykmip_which_runs_truenas_s_sequence(self):
        self.server.enrol("nas")
        with self.server.pykmip("nas") as client:
            value = os.urandom(32)
            key = client.register(objects.SymmetricKey(enums.CryptographicAlgorithm.AES, 256, value, name="disk"))
            self.assertEqual(client.get(key).value, value)
            self.assertIn("State", client.get_attribute_list(key))
            self.assertIn("Name", [each.attribute_name.value for each in client.get_attributes(key)[1]])
            for passphrase in (b"the first passphrase", b"the second"):
                secret = client.register(objects.SecretData(passphrase, enums.SecretDataType.PASSWORD, name="tank"))
                client.activate(secret)
                self.assertEqual(client.get(secret).value, passphrase)
                client.revoke(enums.RevocationReasonCode.CESSATION_OF_OPERATION, secret)
                client.destroy(secret)
                self.assertRaises(KmipOperationFailure, client.get, secret)

    def test_mongodb_and_openbao_get_their_data_back(self):
        server = self.server
        server.enrol("mongo")
        server.enrol("delegated", USER)
        server.enrol("bao", "kmip,create,encrypt,decrypt")
        with server.pykmip("bao") as client:
            uses = [enums.CryptographicUsageMask.ENCRYPT, enums.CryptographicUsageMask.DECRYPT]
            aes = client.create(enums.CryptographicAlgorithm.AES, 256, name="seal")
            public, private = client.create_key_pair(
                enums.CryptographicAlgorithm.RSA, 2048, public_usage_mask=uses[:1], private_usage_mask=uses[1:]
            )
            for key in (aes, public, private):
                client.activate(key)
        server.sh("ferrohsm key generate --type aes-256 --label bao/generated --pin env:PIN")
        (generated,) = server.connect("bao").locate(named("generated"))
        self.survive(
            {
                "OpenBao, a generated key": openbao(server, generated, "AES_GCM"),
                "MongoDB": mongodb(server, "mongo", {}),
                "MongoDB, delegated": mongodb(server, "delegated", {"delegated": True}),
                "OpenBao, AES_GCM": openbao(server, aes, "AES_GCM"),
                **{
                    f"OpenBao, {name}": openbao(server, private, name) for name in ("RSA_OAEP_SHA256", "RSA_OAEP_SHA384", "RSA_OAEP_SHA512")
                },
            }
        )

    def test_ceph_gets_its_data_back(self):
        server = self.server
        server.enrol("rgw")
        server.connect("rgw").create(named("bucket-key"), attribute("Object Group", "ceph"))
        ceph = Ceph(server, "rgw")
        ceph.s3("PUT", "/bucket/table", SECRET, "bucket-key")

        def read():
            ceph.stop_gateway()
            ceph.start_gateway()
            return ceph.s3("GET", "/bucket/table").content

        self.survive({"Ceph": read})
        server.sh("ferrohsm key suspend rgw/bucket-key --pin env:PIN")
        self.assertFalse(ceph.s3("GET", "/bucket/table", check=False).ok)

    def survive(self, readers):
        """Each reader starts its client anew, so none has a key in its cache."""
        server = self.server

        def read_all(when):
            for name, read in readers.items():
                self.assertEqual(read(), SECRET, f"{name} {when}")
            say(f"{'; '.join(readers)}: read {when}")

        server.shut()
        server.open()
        read_all("after a restart")

        server.shut()
        server.move_to_postgresql()
        for node in ("first", "second"):
            server.open_node(node)
            read_all(f"from the {node} node on PostgreSQL")
            server.shut()

        server.sh("ferrohsm backup create all.backup")
        server.env["FERROHSM_STORE"] = f"sqlite:{server.home}/restored.db"
        server.sh("ferrohsm backup restore all.backup")
        server.open()
        read_all("from a restored backup")
