# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What can be checked of deploy/attested without an enclave."""
import json
import unittest

from machine import free_port, listens, stop, until
from parts import HERE, SHARES, Guardian, Node

RECIPE = HERE.parents[1] / "deploy/attested"


class Recipe(unittest.TestCase):
    def test_the_enclave_s_program_compiles_and_says_how_to_call_it(self):
        node = Node(self)
        node.run(f"cc -std=c23 -O2 -Wall -Wextra -Wconversion -Werror -o attest '{RECIPE}/nsm-attest.c'")
        node.run("./attest", 2, "--user-data FILE --public-key FILE")
        node.run("head -c 1025 /dev/zero >long && ./attest --user-data long --public-key long", 1, "at most 1024 bytes")

    def test_an_image_is_refused_unless_it_pins_its_store_and_holds_no_secret(self):
        node, check = Node(self), f"'{RECIPE}/check.sh' site"
        node.run(f"cp -r '{RECIPE}/example' site && touch site/database-ca.pem && {check}", 1, "seal.root")
        node.run(f"sed -i 's/FINGERPRINT/{'a' * 64}/' site/ferrohsm.conf && {check} && mv site good")
        for change, reason in [
                ("sed -i 's/^seal.allow = /&aws /' site/ferrohsm.conf", "seal.allow"),
                ("sed -i 's/&sslrootcert=[^&]*//' site/ferrohsm.conf", "sslrootcert"),
                ("sed -i 's/&sslrootcert/\\&sslmode=require&/' site/ferrohsm.conf", "sslmode"),
                ("echo 'seal.root =' >>site/ferrohsm.conf", "seal.root"),
                ("echo 'in /run/ferrohsm/daemon.sock' >>site/routes.conf", "routes.conf"),
                ("touch site/seals/aws.credentials", "aws.credentials")]:
            node.run(f"rm -rf site && cp -r good site && {change} && {check}", 1, reason)

    def test_a_site_without_a_log_a_name_or_an_anchor_gets_a_warning(self):
        node, check = Node(self), f"'{RECIPE}/check.sh' site"
        node.run(f"cp -r '{RECIPE}/example' site && sed -i 's/FINGERPRINT/{'a' * 64}/' site/ferrohsm.conf")
        self.assertEqual("", node.run(f"{check} 2>&1"))
        for line, warning in [("log ", "why it is sealed"), ("secret node.name", "one name"), ("audit.anchors", "rewound")]:
            node.run(f"sed -i '/^{line}/d' site/*.conf && {check}", says=warning)

    def test_a_sealed_node_tells_its_host_why_and_no_secret(self):
        """Loopback TCP stands for vsock, and the host begins to listen after the enclave has started."""
        guardian, node, port = Guardian(self), Node(self), free_port()
        node.simulate_nitro()
        node.measure("pcrs", {0: "ab" * 48})
        guardian.introduce(node)
        node.create_store()
        node.run(f"ferrohsm seal add guard --elsewhere {SHARES}")
        guardian.introduce(node, evidence="nitro-enclave", evidence_program="attest")
        node.write("enclave", f"""
            ferrohsm daemon & daemon=$!
            until [ -S daemon.sock ]; do sleep 1; done
            touch started
            setsid '{RECIPE}/status.sh' & status=$!
            until [ -e end ]; do sleep 1; done
            kill "$daemon" "-$status"; wait; exit 7""")
        enclave = node.launch(f"'{RECIPE}/log.sh' TCP:127.0.0.1:{port} sh enclave", (node.home / "started").exists)
        self.addCleanup(node.write, "end", "")
        host = node.launch(f"socat -u TCP-LISTEN:{port},bind=127.0.0.1,fork,reuseaddr -", lambda: listens(port), "host.log")

        until(lambda: "seal status: guard" in node.read("host.log"))
        node.write("end", "")
        self.assertEqual(7, enclave.wait(120))
        stop(host)
        log = node.read("host.log")
        self.assertRegex(log, "(?s)ferrohsm: the daemon is sealed.*seal status: guard .*FAILED .*evidence.*ending with status 7")
        for secret in [guardian.token, *(" ".join(node.read(share).split()[-6:]) for share in "abcd")]:
            self.assertNotIn(secret, log)

    def test_the_kms_policy_denies_decrypting_without_the_image_s_pcr(self):
        statements = json.loads((RECIPE / "kms-policy.json").read_text())["Statement"]
        denied = {action: each.get("Condition") for each in statements if each["Effect"] == "Deny" for action in each["Action"]}
        self.assertEqual({"kms:Decrypt": {"StringNotEqualsIgnoreCase": {"kms:RecipientAttestation:PCR0": ["PCR0"]}},
                          "kms:ReEncrypt*": None, "kms:CreateGrant": None}, denied)
