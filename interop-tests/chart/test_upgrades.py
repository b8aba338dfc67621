# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Releases of earlier charts. They run the image in target/image/ferrohsm-COMMIT.tar if there is one, and today's otherwise."""
import unittest

from charts import CHART, FIRST_RELEASE, LAST_RELEASE, PROJECT, STABLE_RELEASE, parent_chart, released_chart
from kube import SHOP, Release, folder, load_image
from machine import PATIENCE, say, until
from servers import Postgres

PLACE = "/mnt/backups/hsm"
VOLUME = {"extraVolumes": [{"name": "place", "persistentVolumeClaim": {"claimName": "backups"}}],
          "extraVolumeMounts": [{"name": "place", "mountPath": "/mnt/backups", "containers": ["daemon"]}]}


class Upgrades(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.old = released_chart(cls.commit, folder())
        cls.image = {}
        archive = PROJECT / f"target/image/ferrohsm-{cls.commit}.tar"
        if archive.exists():
            load_image(archive, f"localhost/ferrohsm:{cls.commit}")
            cls.image = {"image": {"tag": cls.commit}}
        else:
            say(f"The chart of {cls.commit} runs today's image, because there is no {archive}.\n")

    def install(self, chart):
        hsm = Release(SHOP)
        self.addCleanup(hsm.close)
        hsm.chart = chart
        hsm.deploy(self.image)
        return hsm, hsm.client().sign(), self.kept(hsm)

    def kept(self, hsm):
        return [hsm.secret("hsm-seal"), hsm.secret("hsm-pins"), hsm.get("configmap", "hsm-ca")["data"],
                hsm.kubectl("get", "pvc", "-o", "jsonpath={..metadata.uid}")]


class FirstChart(Upgrades):
    commit = FIRST_RELEASE

    def test_a_release_upgrades_and_rolls_back_with_its_secrets_and_its_volume(self):
        hsm, signature, before = self.install(self.old)
        hsm.chart = CHART
        self.assertIn("set fullnameOverride to hsm.", hsm.refusal({"fullnameOverride": "other"}))
        if self.image:
            self.assertIn("does not fit this image", hsm.refusal({"fullnameOverride": "other"}, self.image))
        hsm.deploy({"keys": {"shop-new": {"type": "ed25519"}}}, options=["--reuse-values"])
        hsm.client().use("shop-new", "sign", data="aGVsbG8=")
        self.assertTrue(hsm.client().verifies(signature))
        # An image of release 1 refuses the migrated store.
        if not self.image:
            hsm.helm("rollback", "hsm", "1", "--wait")
            self.assertTrue(hsm.client().verifies(signature))
        self.assertEqual(before, self.kept(hsm))

    def test_a_subchart_keeps_its_names_and_is_refused_where_it_cannot_look_them_up(self):
        hsm, signature, before = self.install(parent_chart(folder(), child=self.old))
        hsm.chart = parent_chart(folder())
        # What Argo CD runs first: the hooks, rendered without a cluster.
        hooks = hsm.helm("template", "hsm", hsm.chart, *hsm.options(), "--show-only=charts/ferrohsm/templates/hooks.yaml")
        hsm.kubectl("apply", "-f", "-", "--selector=app.kubernetes.io/component in (hooks, check)", text=hooks)
        hsm.kubectl("wait", "--for=condition=Failed", "job/hsm-ferrohsm-check", f"--timeout={PATIENCE}s")
        self.assertIn("set fullnameOverride to hsm.", hsm.kubectl("logs", "job/hsm-ferrohsm-check"))

        for _ in ("without the pods' record", "with it"):
            hsm.deploy()
            self.assertEqual("hsm-ferrohsm-name", hsm.status()["name-record"])
        self.assertTrue(hsm.client().verifies(signature))
        self.assertEqual(before, self.kept(hsm))


class LastChart(Upgrades):
    commit = LAST_RELEASE

    def test_an_upgrade_keeps_the_keys_and_a_new_folder_for_backups_gets_them(self):
        hsm, signature, before = self.install(self.old)
        hsm.chart = CHART
        hsm.deploy(options=["--reuse-values"])
        self.assertTrue(hsm.client().verifies(signature))
        self.assertEqual(before, self.kept(hsm))

        backups = hsm.claim("backups")
        hsm.deploy(VOLUME, {"backup": {"to": [PLACE]}, "keys": {"shop-new": {"type": "aes:256"}}})
        ciphertext = hsm.client().use("shop-new", "encrypt", plaintext="aGVsbG8=")["ciphertext"]
        hsm.execute("daemon", "ferrohsm", "audit", "verify")

        other = hsm.successor(SHOP, VOLUME, {"restore": {"place": PLACE}})
        self.addCleanup(other.close)
        other.claim("backups", backups)
        other.deploy()
        self.assertTrue(other.client().verifies(signature))
        self.assertEqual("aGVsbG8=", other.client().use("shop-new", "decrypt", ciphertext=ciphertext)["plaintext"])

    def test_pods_on_postgres_stop_once_for_a_new_format_and_otherwise_roll(self):
        database = Postgres()
        self.addCleanup(database.close)
        hsm = Release(SHOP, {"replicas": 2, "backup": {"schedule": "0 2 1 1 *", "claim": "backups"}}, pods=2)
        self.addCleanup(hsm.close)
        backups = hsm.claim("backups")
        hsm.values.append(database.values_for(hsm))
        hsm.chart = self.old
        hsm.deploy(self.image)
        signature = hsm.client().sign()
        hsm.chart = CHART
        if self.image:
            self.migrate(hsm, backups)
        else:
            self.assertGreater(hsm.client().sign_during(hsm.deploy), 10)
        self.assertEqual([True] * 2, [hsm.client(pod=pod).verifies(signature) for pod in ("hsm-0", "hsm-1")])
        hsm.execute("daemon", "ferrohsm", "audit", "verify")

    def migrate(self, hsm, backups):
        """Follows the manual, after an upgrade that skips its steps has left the old pods at work."""
        hsm.refusal()
        self.assertIn("scale the StatefulSet hsm to 0", hsm.kubectl("logs", "job/hsm-migrate"))
        hsm.client().sign()

        hsm.back_up("before")
        [file] = backups.glob("*.backup")
        hsm.kubectl("scale", "statefulset", "hsm", "--replicas=0")
        until(lambda: not hsm.get("pod", "hsm-0") and not hsm.get("pod", "hsm-1"), what="the pods' end")
        hsm.deploy({"migrate": {"backup": {"claim": "backups", "file": file.name}}})


class FirstStableChart(LastChart):
    commit = STABLE_RELEASE
