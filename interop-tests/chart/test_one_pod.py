# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The default install: one pod with SQLite. The tests share it, and each leaves it ready."""
import json
import re
import unittest

from charts import CHART, run
from kube import IMAGE, SHOP, Release, folder
from machine import until

BACKUPS = {"backup": {"schedule": "0 0 29 2 *", "claim": "backups", "keep": 1}}


class OnePod(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.hsm = Release(SHOP, BACKUPS)
        cls.addClassCleanup(cls.hsm.close)
        cls.backups = cls.hsm.claim("backups")
        cls.hsm.deploy()

    def sign_in_pod(self, account):
        environment = {"FERROHSM_CREDENTIAL_FILE": "/run/hsm/token", "FERROHSM_CA_FILE": "/run/hsm/ca.crt"}
        self.hsm.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": account}, "spec": {
            "serviceAccountName": account, "restartPolicy": "Never",
            "securityContext": {"runAsNonRoot": True, "runAsUser": 1000, "seccompProfile": {"type": "RuntimeDefault"}},
            "containers": [{
                "name": "sign", "image": IMAGE,
                "args": f"key sign shop-login --in /etc/passwd --out /tmp/signature --server https://hsm.{self.hsm.name}.svc:8443".split(),
                "env": [{"name": name, "value": value} for name, value in environment.items()],
                "volumeMounts": [{"name": "hsm", "mountPath": "/run/hsm"}],
                "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}}],
            "volumes": [{"name": "hsm", "projected": {"sources": [
                {"serviceAccountToken": {"path": "token", "audience": "ferrohsm"}}, {"configMap": {"name": "hsm-ca"}}]}}]}})
        return self.hsm.finished(account)

    def secrets(self):
        return [*self.hsm.secret("hsm-pins").values(), *self.hsm.secret("hsm-seal").values()]

    def test_a_pod_signs_with_its_service_account_and_another_is_refused(self):
        code, log = self.sign_in_pod("api")
        self.assertEqual(0, code, log)
        code, log = self.sign_in_pod("stranger")
        self.assertNotEqual(0, code, log)
        self.assertEqual(401, self.hsm.client("stranger").call("/api/v1/whoami")[0])

    def test_helm_and_the_logs_have_no_pin_seal_or_credential(self):
        credentials = re.findall(r"fhs\w+", " ".join(self.hsm.secret("hsm-clients").values()))
        self.assertEqual(2, len(credentials))
        tls_key = self.hsm.secret("hsm-authority")["tls.key"].splitlines()[1]
        shown = self.hsm.helm("get", "all", "hsm") + self.hsm.logs() + self.hsm.kubectl("get", "configmaps,events,pods", "-o", "yaml")
        self.assertIn("Created the store", shown)
        self.assertEqual([], [secret for secret in (*self.secrets(), *credentials, tls_key) if secret in shown])

    def test_the_commands_in_the_notes_save_the_seal_the_pins_and_new_shares(self):
        safe = folder()
        commands = re.findall(r"^ +((?:kubectl|for) .*)", self.hsm.helm("get", "notes", "hsm"), re.MULTILINE)
        run("bash", "-e", "-o", "pipefail", "-c", 'cd "$0"\n' + "\n".join(commands), safe)
        saved = {file.name: file.read_text() for file in safe.iterdir()}
        self.assertLessEqual({**self.hsm.secret("hsm-pins"), **self.hsm.secret("hsm-seal")}.items(), saved.items())
        self.assertEqual(3, len({text for name, text in saved.items() if name.startswith("share-") and text}))

    def test_the_service_has_no_seal_pin_or_token_for_kubernetes(self):
        visible = self.hsm.files_of("service")
        self.assertIn("BEGIN PRIVATE KEY", visible)
        token = self.hsm.execute("setup", "cat", "/run/kubernetes/token")
        self.assertEqual([], [secret for secret in (*self.secrets(), token, "SQLite format") if secret in visible])
        self.assertEqual("1001\n", self.hsm.execute("service", "id", "-u"))
        self.assertIn("officer", self.hsm.execute("service", "ferrohsm", "backup", "create", "/tmp/backup", check=False).stderr)

    def test_the_backup_of_the_cron_job_is_restored_in_another_namespace(self):
        ciphertext = self.hsm.client().use("shop-data", "encrypt", plaintext="aGVsbG8=")["ciphertext"]
        for job in ("first", "second"):
            self.hsm.back_up(job)
        [backup] = self.backups.iterdir()

        other = Release(SHOP, {"restore": {"claim": "backups", "file": backup.name}})
        self.addCleanup(other.close)
        other.claim("backups", self.backups)
        self.assertIn("hsm-seal, for the seal, does not exist", other.refusal())
        for name in ("hsm-seal", "hsm-pins"):
            other.put_secret(name, self.hsm.secret(name))
        other.deploy()
        self.assertEqual("aGVsbG8=", other.client().use("shop-data", "decrypt", ciphertext=ciphertext)["plaintext"])

    def test_the_key_outlives_an_upgrade_a_rollback_and_an_uninstall(self):
        signature = self.hsm.client().sign()
        self.hsm.deploy({"keys": {"shop-new": {"type": "ed25519"}}, "config": {"serve.rate": 1000}})
        self.hsm.client().use("shop-new", "sign", data="aGVsbG8=")
        self.assertTrue(self.hsm.client().verifies(signature))
        self.hsm.helm("rollback", "hsm", "--wait")
        self.assertTrue(self.hsm.client().verifies(signature))
        self.hsm.helm("uninstall", "hsm", "--wait")
        until(lambda: not self.hsm.get("pod", "hsm-0"), what="the pod's end")
        self.hsm.deploy()
        client = self.hsm.client()
        self.assertTrue(client.verifies(signature) and client.verifies(client.sign()))
        self.assertEqual(["main"], self.hsm.tokens())

    def test_without_the_pins_a_change_waits_and_the_pod_stays_ready(self):
        pins = self.hsm.secret("hsm-pins")
        self.hsm.kubectl("delete", "secret", "hsm-pins")
        self.hsm.deploy({"keys": {"shop-later": {"type": "ed25519"}}})
        self.assertIn("to apply keys.shop-later", self.hsm.status()["report"])
        self.hsm.client().sign()
        self.hsm.put_secret("hsm-pins", pins)
        until(lambda: self.hsm.status()["state"] == "applied", what="the change")
        self.hsm.client().use("shop-later", "sign", data="aGVsbG8=")

    def test_wrong_values_are_refused_before_the_pod_is_touched(self):
        before = self.hsm.get("pod", "hsm-0")["metadata"]["uid"]
        self.assertIn("hsm-typo, for tls.secret, does not exist", self.hsm.refusal({"tls": {"secret": "hsm-typo"}}))
        self.assertIn("serve.rat", self.hsm.refusal({"config": {"serve.rat": 5}}))
        self.assertRegex(self.hsm.refusal({"keys": {"odd": {"type": "ec:P-255"}}}), "keys.odd.type: .*ec:P-255.* is not supported")
        self.assertRegex(self.hsm.refusal({"policy": json.dumps({"ferrohsm-policy": 3, "verison": 1})}), r"version\W+is missing")
        self.assertEqual(before, self.hsm.get("pod", "hsm-0")["metadata"]["uid"])
        self.hsm.deploy()

    def test_the_api_server_accepts_every_object_of_its_own_kinds(self):
        values = ("ingress.enabled=true,url=https://hsm.example.org,networkPolicy.from[0].podSelector.matchLabels.app=gate,replicas=3,"
                  "networkPolicy.egress[0].ports[0].port=5432,postgres.hosts={db},postgres.secret=db,postgres.ownerSecret=owner,"
                  "postgres.caSecret=ca,monitoring.dashboard=true,remote.enabled=true,tls.caNamespaces={default}")
        objects = self.hsm.helm("template", "other", CHART, "--set", values)
        self.assertIn("ingress.networking.k8s.io/other created", run("kubectl", "create", "--dry-run=server", "-f", "-", text=objects))
