# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Schemathesis against openapi.yaml, with and without a credential."""
from machine import SO, Machine

with Machine() as machine:
    url = machine.serve("http").url
    token = machine.client("app", "--allow sign,verify,encrypt,decrypt,rewrap,wrap,unwrap,introspect,create,review,audit,monitor --keys 'demo*' --issuers login")
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    machine.http(token).post(url + "/api/v1/keys", json={"label": "demo", "type": "ec:P-256"}).raise_for_status()
    # A schema cannot say which ciphertexts are authentic, or which algorithms fit a key: that is 422. A request that fits the schema is never 400.
    (machine.home / "schemathesis.toml").write_text("""
        checks.positive_data_acceptance.expected-statuses = ["2xx", "401", "403", "404", "409", "422"]
        parameters = {"path.label" = "demo", "path.name" = "login", "query.seconds" = 0}""")
    run = f"schemathesis run {url}/openapi.yaml --seed 1 --phases examples,coverage,fuzzing --checks all"
    print(machine.sh(f"{run} --max-examples 30 --header 'Authorization: Bearer {token}'")[-400:])
    print(machine.sh(f"{run} --max-examples 5")[-400:])
