# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What a KMIP client cannot do, and what operators see of it."""

import re
import signal
import unittest

from key_server import HOLDER, KeyServer
from kmip.core import enums
from kmip.core.enums import ResultReason
from ttlv import Refused, fields, named


class Rules(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(KeyServer("serve.timeout = 10"))

    def refusal(self, reason, call, *arguments, **named_fields):
        with self.assertRaises(Refused) as caught:
            call(*arguments, **named_fields)
        self.assertEqual(caught.exception.reason, reason, caught.exception)
        return str(caught.exception)

    def test_a_client_with_every_right_fetches_only_its_own_held_keys(self):
        server = self.server
        server.open()
        server.enrol("greedy", HOLDER + ",sign,verify,encrypt,decrypt,rewrap,wrap,unwrap,rotate,suspend,derive,decapsulate,remote")
        server.enrol("other")
        server.sh("ferrohsm key generate --type aes-256 --label greedy/inside --pin env:PIN")
        greedy, theirs = server.connect("greedy"), server.connect("other").create(named("theirs"))
        (inside,) = greedy.locate(named("inside"))
        self.refusal(ResultReason.PERMISSION_DENIED, greedy.get, inside)
        self.refusal(ResultReason.ITEM_NOT_FOUND, greedy.get, theirs)
        self.refusal(ResultReason.ITEM_NOT_FOUND, greedy.attribute, theirs, "State")
        self.refusal(ResultReason.ITEM_NOT_FOUND, greedy.call, "DESTROY", UniqueIdentifier=theirs)
        self.assertEqual(greedy.locate(named("theirs")) + greedy.locate(named("../other/theirs")), [])
        self.assertNotIn(theirs, greedy.locate())

    def test_a_suspended_key_is_found_but_not_fetched_and_the_log_names_every_get(self):
        server = self.server
        server.open()
        server.enrol("db")
        client = server.connect("db")
        key = client.create(named("master"))
        (value,) = {client.get(key) for _ in range(3)}
        server.sh("ferrohsm key suspend db/master --pin env:PIN")
        self.refusal(ResultReason.PERMISSION_DENIED, client.get, key)
        self.assertEqual(client.locate(named("master")), [key])
        server.sh("ferrohsm key resume db/master --pin env:PIN")
        self.assertEqual(client.get(key), value)
        records = [
            line for line in server.sh("ferrohsm audit show --operation KEY_FETCH --format records").splitlines() if "KEY_FETCH" in line
        ]
        self.assertEqual(sum(" ok " in record and "client:db" in record for record in records), 4, records)

    def test_under_a_rule_destroy_loses_nothing_until_people_approve(self):
        server = self.server
        server.open()
        server.enrol("db")
        server.govern(keys={"labels": ["db/*"]}, operations=["destroy"], approvals=[{"group": "release", "count": 1}])
        client = server.connect("db")
        key = client.create(named("master"))
        value = client.get(key)
        client.call("ACTIVATE", UniqueIdentifier=key)
        client.call("REVOKE", UniqueIdentifier=key, RevocationReason=fields(RevocationReasonCode=enums.RevocationReasonCode.SUPERSEDED))
        (message,) = {self.refusal(ResultReason.PERMISSION_DENIED, client.call, "DESTROY", UniqueIdentifier=key) for _ in range(2)}
        self.assertEqual((client.locate(named("master")), client.get(key)), ([key], value))
        request = re.search(r"/#/requests/([0-9a-f-]{36})", message)[1]
        server.sh(f"ferrohsm approval approve {request} --key officer.key --passphrase env:PASSPHRASE --yes")
        client.call("DESTROY", UniqueIdentifier=key)
        self.assertEqual(client.locate(named("master")), [])
        server.approved("ferrohsm key restore db/master --pin env:PIN")
        self.assertEqual(client.get(key), value)

    def test_a_daemon_that_hangs_or_has_gone_never_makes_a_key_look_missing(self):
        server = self.server
        daemon = server.daemon()
        server.open("--socket", server.socket)
        server.enrol("db")
        client = server.connect("db")
        key = client.create(named("master"))
        daemon.send_signal(signal.SIGSTOP)
        try:
            self.refusal(ResultReason.GENERAL_FAILURE, client.locate, named("master"))
        finally:
            daemon.kill()
        daemon.wait()
        for connection in (lambda: client, lambda: server.connect("db")):
            self.refusal(ResultReason.GENERAL_FAILURE, connection().get, key)
            self.refusal(ResultReason.GENERAL_FAILURE, connection().locate, named("master"))
            self.refusal(ResultReason.GENERAL_FAILURE, connection().call, "DISCOVER_VERSIONS")
        server.socket.unlink()
        server.daemon()
        self.assertEqual(client.locate(named("master")), [key])
