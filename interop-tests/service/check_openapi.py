# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Schemathesis against both versions of the OpenAPI document, one with a credential and one without."""
from machine import SO, Machine

with Machine() as machine:
    url = machine.serve("http").url
    token = machine.client("app", "--allow sign,verify,encrypt,decrypt,rewrap,wrap,unwrap,introspect,create,rotate,edit,review,audit,monitor --keys 'demo*' --issuers login")
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    machine.http(token).post(url + "/api/v1/keys", json={"label": "demo", "type": "ec:P-256"}).raise_for_status()
    # A schema cannot say which ciphertexts are authentic, or which algorithms fit a key: that is 422. A request that fits the schema is never 400.
    (machine.home / "schemathesis.toml").write_text("""
        checks.positive_data_acceptance.expected-statuses = ["2xx", "401", "403", "404", "409", "412", "422"]
        checks.missing_required_header.expected-statuses = ["401", "428"]
        checks.negative_data_rejection.expected-statuses = ["4xx"]
        parameters = {"path.label" = "demo", "path.name" = "login", "query.seconds" = 0}""")
    (machine.home / "hooks.py").write_text("import schemathesis\nschemathesis.serializer.alias('application/x-pem-file', 'text/plain')")
    machine.env["SCHEMATHESIS_HOOKS"] = "hooks"
    run = f"schemathesis run --seed 1 --phases examples,coverage,fuzzing --checks all"
    print(machine.sh(f"{run} {url}/openapi.yaml --max-examples 30 --header 'Authorization: Bearer {token}'")[-400:])
    print(machine.sh(f"{run} {url}/openapi-3.1.yaml --max-examples 5")[-400:])
