# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Seals in key services."""
import json
import unittest

import boto3
import shamir_mnemonic

import doubles
import specification
from doubles import post
from machine import MODULE, BareMachine, free_port, listens, stop, until


class Aws(unittest.TestCase):
    def setUp(self):
        self.http = free_port()
        self.machine = BareMachine(self, f"seal.allow = aws shares:2\nserve.listen = http://127.0.0.1:{self.http}\n")
        self.moto = self.machine.serve("moto_server -H 127.0.0.1 -p {port}")

    def client(self, service):
        return boto3.client(service, "eu-central-1", endpoint_url=self.moto, aws_access_key_id="test", aws_secret_access_key="test")

    def new_kms_key(self):
        iam = self.client("iam")
        iam.create_user(UserName="hsm")
        iam.put_user_policy(UserName="hsm", PolicyName="seal", PolicyDocument=json.dumps({
            "Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["kms:Encrypt", "kms:Decrypt"], "Resource": "*"}]}))
        self.machine.write("aws", "[default]\naws_access_key_id = other\n[hsm]\naws_access_key_id = {AccessKeyId}\n"
                           "aws_secret_access_key = {SecretAccessKey}\n".format(**iam.create_access_key(UserName="hsm")["AccessKey"]))
        arn = self.client("kms").create_key()["KeyMetadata"]["Arn"]
        self.machine.configure("kms", type="aws", address=self.moto, key=arn, credentials_file="aws", profile="hsm")
        # From here on, moto checks signatures and permissions.
        post(f"{self.moto}/moto-api/reset-auth", b"0")

    def delete_kms_key(self):
        """In moto, a key that is only scheduled for deletion still decrypts."""
        post(f"{self.moto}/moto-api/reset-auth", b"inf")
        post(f"{self.moto}/moto-api/reset", {})

    def test_two_shares_open_a_store_whose_kms_key_is_gone_and_the_root_key_is_rotated_while_a_client_signs(self):
        machine, run = self.machine, self.machine.run
        self.new_kms_key()
        run("ferrohsm seal init kms")
        daemon = machine.daemon()
        machine.make_key("ec:P-256", "signer")
        run("ferrohsm seal add paper --threshold 2 --share a --share b --share c")
        run("ferrohsm backup create backup")
        seal_key = shamir_mnemonic.combine_mnemonics([machine.read("a"), machine.read("b")])
        self.assertTrue(specification.opens(specification.entry_in(machine.home / "backup"), "paper", seal_key))
        self.assertEqual([], list(machine.home.rglob("seal.key")))
        run("sed -i 's/secret_access_key = /&x/' aws; ferrohsm seal status", 15, "403")

        self.delete_kms_key()
        run("ferrohsm doctor", 15, "lost-seal.md")
        stop(daemon)
        daemon = machine.daemon()
        run("ferrohsm token list", 13, "the daemon is sealed")
        machine.launch("ferrohsm serve", lambda: listens(self.http) and "sealed" in machine.read("serve.log"), "serve.log")
        run(f"curl -s --fail-with-body http://127.0.0.1:{self.http}/health/ready", 22, "503")
        signer = machine.signer("sealed")
        run("ferrohsm seal unseal --secret file:c", says="1 of the 2")
        run("ferrohsm seal status", 13, "1 of the 2")
        run("ferrohsm seal unseal --secret file:a", says="is unsealed")
        until(lambda: "signing" in machine.read("signer.log") or signer.poll() is not None)

        run("ferrohsm seal rotate-root --yes --secret file:a --secret file:b", 8, "the seal kms cannot take")
        self.new_kms_key()
        run("ferrohsm seal rotate kms")
        run("ferrohsm seal rotate paper --threshold 2 --share d --share e --share f")
        run("ferrohsm seal remove kms --yes --secret file:a --secret file:b", 10, "rotated or removed")
        run("ferrohsm seal rotate-root --yes --secret file:d --secret file:f")
        run("ferrohsm seal status", says="has root key 2")
        machine.stop_signer(signer)
        until(lambda: "ready again" in machine.read("serve.log"))
        run("ferrohsm audit show --operation UNSEAL --output json", says="paper: shares 3=uid:")
        stop(daemon)
        run("ferrohsm key list --pin env:PIN", says="signer")
        run("ferrohsm audit verify")

    def test_a_web_identity_opens_the_store_of_a_private_daemon_that_has_only_the_platforms_variables(self):
        machine = BareMachine(self)
        arn = self.client("kms").create_key()["KeyMetadata"]["Arn"]
        machine.write("jwt", "a.b.c\n")
        machine.env["FERROHSM_STORE"] = f"sqlite:{machine.home}/store.db"
        machine.write("ferrohsm.conf", machine.read("ferrohsm.conf").replace("daemon.socket = ~/daemon.sock", "daemon.linger-seconds = 1"))
        machine.configure("kms", type="aws", address=self.moto, key=arn, identity="web-identity", identity_address=self.moto)
        machine.run("ferrohsm seal init kms", 2, "no variable AWS_ROLE_ARN")
        machine.env.update(AWS_ROLE_ARN="arn:aws:iam::123456789012:role/hsm", AWS_WEB_IDENTITY_TOKEN_FILE=str(machine.home / "jwt"))
        machine.run("ferrohsm seal init kms && ferrohsm token init --label opened --so-pin env:SO_PIN --pin env:PIN")
        machine.run(f"pkcs11-tool --module {MODULE} --list-slots", says="opened")


class Others(unittest.TestCase):
    def test_gcp_opens_the_store_only_with_the_key_that_sealed_it(self):
        machine = BareMachine(self)
        emulator = machine.serve("drongo server --host 127.0.0.1 --port {port}")
        rings = "projects/p/locations/global/keyRings"
        key = f"{rings}/r/cryptoKeys/seal"
        post(f"{emulator}/v1/{rings}?keyRingId=r", {})
        post(f"{emulator}/v1/{rings}/r/cryptoKeys?cryptoKeyId=seal", {"purpose": "ENCRYPT_DECRYPT"})
        google = doubles.GoogleFrontEnd(emulator)
        machine.write("account.json", google.credentials())
        machine.configure("kms", type="gcp", address=doubles.serve(self, google), key=key, credentials_file="account.json")
        machine.run("ferrohsm seal init kms")
        machine.run("ferrohsm seal rotate kms")
        post(f"{emulator}/v1/{rings}/r/cryptoKeys?cryptoKeyId=other", {"purpose": "ENCRYPT_DECRYPT"})
        machine.run("sed -i s,cryptoKeys/seal,cryptoKeys/other, kms.conf; ferrohsm seal status", 13, "refused")

    def test_azure_needs_the_version_that_wrapped_until_the_seal_is_rotated(self):
        machine, azure = BareMachine(self), doubles.Azure()
        address = doubles.serve(self, azure)
        vault = dict(type="azure", address=address, authority=address, key="seal", tenant="contoso", client_id="hsm")
        machine.configure("kms", **vault, client_secret_file="secret")
        first = azure.rotate()
        machine.run("echo wrong >secret; ferrohsm seal init kms", 13, "invalid_client")
        machine.run("echo 'a+b&c=d' >secret; ferrohsm seal init kms")
        azure.rotate()
        machine.configure("kms", **vault, federated_token_file="secret")
        machine.run("ferrohsm seal rotate kms")
        del azure.versions[first]
        machine.run("ferrohsm seal status")
        azure.versions.clear()
        machine.run("ferrohsm seal status", 13, "not found")

    def test_transit_in_vault_needs_the_version_that_wrapped_until_the_seal_is_rotated(self):
        machine = BareMachine(self)
        address = machine.serve("vault server -dev -dev-no-store-token -dev-root-token-id=root -dev-listen-address=127.0.0.1:{port}")
        until(lambda: "Development mode should NOT" in machine.read("server.log"))

        def vault(path, **body):
            return json.loads(post(f"{address}/v1/{path}", body, {"X-Vault-Token": "root"}) or "{}")

        vault("sys/mounts/transit", type="transit")
        vault("transit/keys/seal")
        vault("sys/policy/hsm", policy="".join(f'path "transit/{use}/seal" {{ capabilities = ["update"] }}\n' for use in ("encrypt", "decrypt")))
        token = vault("auth/token/create", policies=["hsm"], period="1h")["auth"]["client_token"]
        machine.write("token", token + "\n")
        machine.configure("kms", type="transit", address=address, key="seal", token_file="token")
        machine.run("ferrohsm seal init kms")
        vault("transit/keys/seal/rotate")
        vault("transit/keys/seal/config", min_decryption_version=2)
        machine.run("ferrohsm seal status", 13, "too old")
        vault("transit/keys/seal/config", min_decryption_version=1)
        machine.run("ferrohsm seal rotate kms")
        vault("transit/keys/seal/config", min_decryption_version=2)
        machine.run("ferrohsm seal status")

        machine.write("proxy.token", token)
        port = free_port()
        machine.write("proxy.json", json.dumps({
            "vault": {"address": address}, "api_proxy": {"use_auto_auth_token": True},
            "auto_auth": {"method": [{"type": "token_file", "config": {"token_file_path": str(machine.home / "proxy.token")}}]},
            "listener": [{"tcp": {"address": f"127.0.0.1:{port}", "tls_disable": True, "require_request_header": True}}]}))
        machine.launch("vault proxy -config proxy.json", lambda: "authentication successful" in machine.read("proxy.log"), "proxy.log")
        machine.configure("kms", type="transit", address=f"http://127.0.0.1:{port}", key="seal", identity="agent")
        machine.run("ferrohsm seal status")
        machine.configure("kms", type="transit", address=address, key="seal", token_file="token")
        vault("auth/token/revoke", token=token)
        machine.run("ferrohsm seal status", 13, "403")

    def test_transit_in_another_ferrohsm_unseals_a_waiting_daemon_when_it_comes_back(self):
        port = free_port()
        machine, peer = BareMachine(self), BareMachine(self, f"serve.listen = https://127.0.0.1:{port}\nserve.folder = ~/service\n")
        peer.daemon()
        peer.make_key("aes:256", "seal")
        peer.run("ferrohsm client add hsm --owner ann --allow encrypt,decrypt --keys seal --so-pin env:SO_PIN")
        machine.write("token", peer.run("ferrohsm client token hsm --so-pin env:SO_PIN"))
        service = peer.launch("ferrohsm serve", lambda: listens(port))
        peer.run("ferrohsm seal rotate-root --yes")
        transit = dict(type="transit", address=f"https://127.0.0.1:{port}", key="seal", token_file="token")
        machine.configure("kms", **transit)
        machine.run("ferrohsm seal init kms", 13, "certif")
        machine.configure("kms", **transit, ca_file=peer.home / "service/tls.crt")
        machine.run("ferrohsm seal init kms")
        stop(service)
        machine.daemon()
        machine.run("ferrohsm seal status", 13, "cannot be reached")
        peer.launch("ferrohsm serve", lambda: listens(port))
        until(lambda: "is unsealed" in machine.read("daemon.log"))
        machine.run("ferrohsm seal rotate kms")
