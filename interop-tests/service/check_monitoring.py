# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Checks the metrics and alert rules with promtool, and runs the dashboard's queries in a Prometheus that scrapes the service."""
import json
import re
import subprocess

from machine import EVERYTHING, PROJECT, SO, Machine, free_port, need, until

FILES = PROJECT / "deploy/monitoring"


def traffic():
    http.post(service.url + "/api/v1/keys/demo/sign", json={"data": ""}).raise_for_status()
    signed = http.post(service.url + "/api/v1/issuers/login/tokens", json={}).json()["token"]
    http.post(service.url + "/api/v1/issuers/login/verify", json={"token": signed}).raise_for_status()


def numbers(query):
    traffic()
    series = machine.http().get(f"http://{address}/api/v1/query", params={"query": query}).json()["data"]["result"]
    return [round(float(each["value"][1]), 3) for each in series if each["value"][1] != "NaN"]


need("prometheus", "promtool")
with Machine("audit.anchors = file:{home}/anchor") as machine:
    print(machine.sh(f"cd '{FILES}'; promtool check rules alerts.yaml; promtool test rules alerts-test.yaml"))
    rules = (FILES / "alerts.yaml").read_text()
    assert set(re.findall(r"alert: (\w+)", rules)) == set(re.findall(r"alertname=\"(\w+)", (FILES / "alerts-test.yaml").read_text()))

    service = machine.serve("https")
    token = machine.client("prometheus", EVERYTHING + " --issuers login")
    machine.sh(f"ferrohsm issuer create login --url https://id.example --audience api {SO}")
    http = machine.http(token)
    http.post(service.url + "/api/v1/keys", json={"label": "demo", "type": "ed25519"}).raise_for_status()
    machine.sh("ferrohsm cert self-sign demo --ca --subject Demo --pin env:PIN && ferrohsm cert crl demo --pin env:PIN")
    traffic()
    metrics = machine.http(token).get(service.url + "/metrics").text
    subprocess.run(["promtool", "check", "metrics"], input=metrics, text=True, check=True)
    # A key file does not expire, backup.to is not set, and this token has neither co-signers nor a quorum.
    absent = set(re.findall(r"ferrohsm_\w+", rules)) - set(re.findall(r"ferrohsm_\w+", metrics))
    assert absent == {"ferrohsm_seal_credential_expiry_seconds", "ferrohsm_cosigner_up", "ferrohsm_protection_gap",
                      "ferrohsm_backup_place_up", "ferrohsm_backup_place_beside_store"}, absent

    (machine.home / "prometheus.yaml").write_text(json.dumps({"scrape_configs": [{
        "job_name": "ferrohsm", "scrape_interval": "1s", "scheme": "https", "tls_config": {"ca_file": machine.certificate},
        "authorization": {"credentials": token}, "static_configs": [{"targets": [f"127.0.0.1:{service.port}"]}]}]}))
    address = f"127.0.0.1:{free_port()}"
    machine.start("prometheus", "--config.file=prometheus.yaml", "--storage.tsdb.path=data", f"--web.listen-address={address}", "--log.level=error")
    until(lambda: machine.http().get(f"http://{address}/api/v1/query?query=ferrohsm_ready==1").json()["data"]["result"])
    for panel in json.loads((FILES / "dashboard.json").read_text())["panels"]:
        query = panel["targets"][0]["expr"].replace("$__rate_interval", "1m")
        series = until(lambda: numbers(query), 120)
        print(f"{panel['title']}: {series}")
