# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What the chart renders, and what it refuses. `make lint` runs this, with Helm's path in HELM. It needs no cluster."""
import json
import os
import unittest

import yaml
from charts import CHART, EXAMPLES, run

POSTGRES = {"hosts": ["db-rw"], "secret": "db", "ownerSecret": "db-owner", "caSecret": "db-ca"}
EVERYTHING = {
    "replicas": 3, "postgres": POSTGRES, "url": "https://hsm.example.org", "remote": {"enabled": True},
    "seal": {"type": "aws", "key": "arn:aws:kms:eu-central-1:1:key/k", "role": "arn:aws:iam::1:role/hsm"},
    "audit": {"anchors": ["s3:https://s3.example.org/log"], "s3": {"role": "arn:aws:iam::1:role/log"}},
    "tls": {"issuerRef": {"kind": "ClusterIssuer", "name": "internal"}, "names": ["192.0.2.1"], "caNamespaces": ["shop"]},
    "clients": {"shop": {"serviceAccount": "shop/api", "owners": ["alice"], "allow": ["sign"], "keys": ["shop-*"]}},
    "webhooks": {"team": {"format": "slack", "secret": "slack"}}, "ingress": {"enabled": True},
    "networkPolicy": {"from": [{"ipBlock": {"cidr": "192.0.2.0/24"}}], "egress": [{"ports": [{"port": 5432}]}]},
    "monitoring": {"enabled": True, "dashboard": True, "labels": {"release": "prometheus"}},
    "backup": {"to": ["s3:https://s3.example.org/backups"], "schedule": "0 2 * * *", "claim": "backups"},
    "config": {"serve.rate": 1000000},
    "policy": '{"text": "a: b # {{ c }}\\n"}', "modules": {"pay.wasm": "AGFzbQEAAAA="},
}


def template(values, *options, chart=CHART, check=True):
    return run(os.environ.get("HELM", "helm"), "template", "hsm", chart, "-n", "keys", "-f", "-", *options,
               text=json.dumps(values), check=check)


def render(values, *options, chart=CHART):
    """The objects by kind and name."""
    objects = yaml.safe_load_all(template(values, *options, chart=chart))
    return {(each["kind"], each["metadata"]["name"]): each for each in objects if each}


def volumes_by_container(objects):
    pod = objects["StatefulSet", "hsm"]["spec"]["template"]["spec"]
    return {each["name"]: {mount["name"] for mount in each["volumeMounts"]} for each in pod["initContainers"] + pod["containers"]}


class Rendering(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.all = render(EVERYTHING)

    def test_it_gives_the_same_bytes_twice_and_no_secret(self):
        self.assertEqual(template(EVERYTHING), template(EVERYTHING))
        self.assertNotIn("Secret", {kind for kind, _ in [*self.all, *render({})]})

    def test_the_service_has_no_volume_with_a_seal_a_password_or_an_identity(self):
        volumes = volumes_by_container(self.all)
        self.assertEqual({"config", "socket", "service", "service-tmp", "tls"}, volumes["service"])
        self.assertEqual({"init", "daemon"}, {name for name in volumes if volumes[name] & {"data", "seal", "database", "identity"}})
        self.assertEqual({"init", "setup"}, {name for name in volumes if "api" in volumes[name]})

    def test_only_the_hooks_know_of_the_owners_password(self):
        self.assertEqual({("Job", "hsm-migrate"), ("Role", "hsm-hooks")}, {
            key for key, each in self.all.items() if key[0] != "ConfigMap" and "db-owner" in json.dumps(each)})

    def test_every_right_is_limited_to_names(self):
        rules = [rule for (kind, _), each in self.all.items() if kind == "Role" for rule in each["rules"]]
        self.assertEqual([], [rule for rule in rules if not rule.get("resourceNames") or "delete" in rule["verbs"]])

    def test_texts_and_numbers_arrive_unchanged(self):
        plan = json.loads(self.all["ConfigMap", "hsm-plan"]["data"]["plan.json"])
        self.assertEqual(({"policy.json": EVERYTHING["policy"]}, ["pay.wasm"]), (plan["files"], plan["token"]["modules"]))
        self.assertIn("serve.rate = 1000000\n", self.all["ConfigMap", "hsm-config"]["data"]["service.conf"])

    def test_kmip_has_a_port_only_when_it_is_enabled(self):
        client = {"owners": ["dba"], "allow": ["kmip"], "keys": ["db1/*"], "kmip": ["db1.pem"]}
        values = {"clients": {"db1": client}, "files": {"db1.pem": "text"}}
        objects = render({**values, "kmip": {"enabled": True}})
        settings = {("ConfigMap", "hsm-config"), ("ConfigMap", "hsm-hooks")}
        self.assertEqual({("Service", "hsm"), ("StatefulSet", "hsm"), ("NetworkPolicy", "hsm"), *settings},
                         {key for key, each in objects.items() if " 5696" in json.dumps(each) or ":5696" in json.dumps(each)})
        self.assertEqual(client, json.loads(objects["ConfigMap", "hsm-plan"]["data"]["plan.json"])["token"]["clients"]["db1"])
        self.assertNotIn("kmip", template({"kmip": None}))
        self.assertIn("clients.db1.kmip needs kmip.enabled", str(template(values, check=False)))

    def test_the_network_policy_admits_the_release_its_clients_prometheus_and_named_peers(self):
        policy = self.all["NetworkPolicy", "hsm"]["spec"]
        [namespaces, peer] = policy["ingress"][0]["from"]
        self.assertEqual(["keys", "shop", "monitoring"], namespaces["namespaceSelector"]["matchExpressions"][0]["values"])
        self.assertEqual(EVERYTHING["networkPolicy"]["from"], [peer])
        self.assertEqual([53, 53, 5432], [port["port"] for rule in policy["egress"] for port in rule["ports"]])

    def test_cert_manager_gets_the_services_names_but_a_public_ca_does_not(self):
        certificate = self.all["Certificate", "hsm-tls"]["spec"]
        self.assertLessEqual({"hsm.example.org", "hsm.keys.svc", "hsm-nodes.keys.svc"}, set(certificate["dnsNames"]))
        self.assertEqual(["192.0.2.1"], certificate["ipAddresses"])
        acme = render({"url": "https://hsm.example.org", "tls": {"acme": {"email": "ops@example.org", "solvers": [{"dns01": {}}]}}})
        self.assertEqual(["hsm.example.org"], acme["Certificate", "hsm-tls"]["spec"]["dnsNames"])
        self.assertIn(("Issuer", acme["Certificate", "hsm-tls"]["spec"]["issuerRef"]["name"]), acme)

    def test_prometheus_scrapes_sealed_pods_too_as_the_job_that_the_rules_name(self):
        monitor, nodes = self.all["ServiceMonitor", "hsm-metrics"], self.all["Service", "hsm-nodes"]
        self.assertLessEqual(monitor["spec"]["selector"]["matchLabels"].items(), nodes["metadata"]["labels"].items())
        self.assertTrue(nodes["spec"]["publishNotReadyAddresses"])
        self.assertEqual("ferrohsm", monitor["spec"]["endpoints"][0]["relabelings"][0]["replacement"])
        self.assertEqual("prometheus", monitor["metadata"]["labels"]["release"])
        self.assertEqual(yaml.safe_load((CHART / "monitoring/alerts.yaml").read_text()), self.all["PrometheusRule", "hsm-metrics"]["spec"])

    def test_an_upgrade_restarts_no_pod_that_needs_shares(self):
        self.assertEqual("OnDelete", render({"seal": {"type": "shares"}})["StatefulSet", "hsm"]["spec"]["updateStrategy"]["type"])

    def test_each_seal_with_a_file_gives_its_token_to_the_daemon(self):
        for seal in ({"type": "gcp", "key": "k", "provider": "//iam.example/p"},
                     {"type": "azure", "key": "k", "address": "https://v.example", "tenant": "t", "clientId": "c"},
                     {"type": "transit", "key": "k", "address": "https://v.example", "secret": "vault"}):
            objects = render({"seal": seal})
            self.assertIn("/run/identity/seal-token", json.dumps(objects["ConfigMap", "hsm-config"]["data"]))
            self.assertIn("identity", volumes_by_container(objects)["daemon"])

    def test_the_examples_render(self):
        files = list(EXAMPLES.glob("*-values.yaml"))
        self.assertTrue(files)
        for file in files:
            self.assertIn(("StatefulSet", "hsm"), render({}, "-f", file))

    def test_a_mounted_folder_can_be_backed_up_to_and_restored_from(self):
        text = template({"backup": {"to": ["/mnt/nas/hsm"]}, "restore": {"place": "/mnt/nas/hsm"},
                         "extraVolumes": [{"name": "nas", "persistentVolumeClaim": {"claimName": "nas"}}],
                         "extraVolumeMounts": [{"name": "nas", "mountPath": "/mnt/nas", "containers": ["daemon"]}]})
        self.assertIn("backup.to = /mnt/nas/hsm", text)
        self.assertIn('"restore": "/mnt/nas/hsm"', text)

    def test_values_that_cannot_work_are_refused_with_the_cause(self):
        for values, cause in (
            ({"replicas": 2}, "several replicas cannot share SQLite"),
            ({"replica": 2}, "replica"),
            ({"clients": {"shop": {"owners": ["a"], "alow": ["sign"]}}}, "alow"),
            ({"postgres": {"secret": "db"}}, "set postgres.hosts"),
            ({"postgres": {**POSTGRES, "caSecret": ""}}, "cannot be verified"),
            ({"seal": {"key": "arn:aws:kms:eu-central-1:1:key/k"}}, "check seal.type"),
            ({"seal": {"type": "aws", "key": "k"}}, "needs seal.role"),
            ({"backup": {"schedule": "0 2 * * *"}}, "backup.claim"),
            ({"backup": {"to": ["/var/lib/ferrohsm/place"]}}, "in no volume of extraVolumeMounts"),
            ({"backup": {"to": ["s3:https://s3.example.org/backups"]}}, "audit.s3.role"),
            ({"config": {"store": "memory:"}}, "config cannot set store"),
            ({"service": {"type": "LoadBalancer"}}, "networkPolicy.from"),
        ):
            with self.subTest(cause):
                result = template(values, check=False)
                self.assertNotEqual(0, result.returncode)
                self.assertIn(cause, result.stderr)


if __name__ == "__main__":
    unittest.main()
