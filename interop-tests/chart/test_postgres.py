# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Three pods on PostgreSQL."""
import unittest

from kube import SHOP, Release
from machine import until
from servers import Postgres

PODS = ["hsm-0", "hsm-1", "hsm-2"]


class ThreePods(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.database = Postgres()
        cls.addClassCleanup(cls.database.close)
        cls.hsm = Release(SHOP, {"replicas": 3}, pods=3)
        cls.addClassCleanup(cls.hsm.close)
        cls.hsm.values.append(cls.database.values_for(cls.hsm))
        cls.hsm.deploy()

    def test_pods_that_start_at_once_share_one_token(self):
        self.assertEqual(["main"], self.hsm.tokens())
        signature = self.hsm.client().sign()
        self.assertEqual([True] * 3, [self.hsm.client(pod=pod).verifies(signature) for pod in PODS])

    def test_only_the_daemon_has_a_password_and_it_is_not_the_owners(self):
        passwords = self.database.passwords
        for container, expected in {"daemon": ["hsm-db"], "service": [], "setup": []}.items():
            visible = self.hsm.files_of(container)
            self.assertEqual(expected, [name for name in passwords if passwords[name] in visible], container)

    def test_a_rolling_upgrade_costs_a_signing_client_no_error(self):
        before = {self.hsm.get("pod", pod)["metadata"]["uid"] for pod in PODS}
        self.assertGreater(self.hsm.client().sign_during(lambda: self.hsm.deploy({"config": {"serve.rate": 1000}})), 10)
        self.assertEqual(set(), before & {self.hsm.get("pod", pod)["metadata"]["uid"] for pod in PODS})


class LostNamespace(unittest.TestCase):
    def test_a_new_namespace_has_the_keys_of_the_database_that_is_left(self):
        database = Postgres()
        self.addCleanup(database.close)
        old = Release(SHOP)
        self.addCleanup(old.close)
        old.deploy(database.values_for(old))
        signature = old.client().sign()
        new = old.successor(SHOP)
        self.addCleanup(new.close)
        new.deploy(database.values_for(new))
        self.assertTrue(new.client().verifies(signature))


class NewPassword(unittest.TestCase):
    def test_an_upgrade_gives_the_role_the_password_in_its_secret_or_fails(self):
        database = Postgres()
        self.addCleanup(database.close)
        hsm = Release(SHOP)
        self.addCleanup(hsm.close)
        hsm.values.append(database.values_for(hsm))
        hsm.deploy()
        signature = hsm.client().sign()

        hsm.put_secret("hsm-db", {"password": "the-second"})
        hsm.deploy()
        until(lambda: hsm.execute("daemon", "cat", "/run/database/password") == "the-second", what="the pod's copy of the Secret")
        database.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = 'ferrohsm'")
        client = hsm.client()
        until(lambda: client.call("/api/v1/keys/shop-login/sign", {"data": "aGVsbG8="})[0] == 200, what="new connections", details=hsm.logs)
        self.assertTrue(client.verifies(signature))
        self.assertEqual(0, hsm.containers()["daemon"]["restartCount"])

        database.sql("ALTER ROLE ferrohsm_owner NOCREATEROLE")
        hsm.put_secret("hsm-db", {"password": "the-third"})
        self.assertIn("The role ferrohsm cannot log in with the password", hsm.refusal())
