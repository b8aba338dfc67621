# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The daily maintenance, with an anchor and a place for backups in S3."""
import re
import time
import unittest

from kube import SHOP, Release
from machine import PATIENCE, until
from servers import Moto

# The time from a pod's start to its first maintenance.
FIRST_SECONDS = 600
KEY = {"s3.key": "access-key-id = test\nsecret-access-key = test\n"}


class Maintenance(unittest.TestCase):
    def test_a_pod_archives_the_log_by_itself_and_the_bucket_restores_its_keys(self):
        s3 = Moto("http", 5002)
        self.addCleanup(s3.close)
        s3.call("s3", "PUT", "/audit", headers={"x-amz-bucket-object-lock-enabled": "true"})
        s3.call("s3", "PUT", "/backups")
        place = f"s3:{s3.address}/backups/hsm"
        values = {"backup": {"to": [place]}, "audit": {"anchors": [f"s3:{s3.address}/audit"], "s3": {"secret": "s3"}}}
        hsm = Release(SHOP, values, {"config": {"audit.archive.records": 10}})
        self.addCleanup(hsm.close)
        hsm.put_secret("s3", KEY)
        hsm.deploy()
        signature = hsm.client().sign()

        def log():
            return hsm.kubectl("logs", "hsm-0", "-c", "setup")

        # Asking the API for all that time would only cost processor time.
        time.sleep(FIRST_SECONDS - 60)
        until(lambda: re.search("Maintenance(, archive copies| has failed)", log()), 60 + PATIENCE, "maintenance", hsm.logs)
        self.assertRegex(log(), "(?s)log: Verified .*anchors: Every anchor has .*archive: Moved records 0 to "
                                ".*backups: The newest backup in every place was restored .*archive copies: Every place has every archive")
        self.assertIn(".audit</Key>", s3.call("s3", "GET", "/backups"))
        hsm.client().sign()
        self.assertEqual({0}, {container["restartCount"] for container in hsm.containers().values()})

        other = hsm.successor(SHOP, values, {"restore": {"place": place}})
        self.addCleanup(other.close)
        other.put_secret("s3", KEY)
        other.deploy()
        self.assertTrue(other.client().verifies(signature))
        # The restored store backs up to the same place, or this key could not be used.
        other.deploy({"restore": {"place": ""}, "keys": {"shop-new": {"type": "ed25519"}}})
        other.client().use("shop-new", "sign", data="aGVsbG8=")
