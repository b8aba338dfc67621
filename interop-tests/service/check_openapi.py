# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Schemathesis against openapi.yaml, with and without a credential."""
from machine import SO, Machine

with Machine() as machine:
    url = machine.serve("http").url
    token = machine.client("app", "--allow sign,verify,encrypt,decrypt,rewrap,create,review,audit,monitor --keys 'demo*' --issuers login")
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    machine.http(token).post(url + "/api/v1/keys", json={"label": "demo", "type": "ec:P-256"}).raise_for_status()
    (machine.home / "schemathesis.toml").write_text('[parameters]\n"path.label" = "demo"\n"path.name" = "login"\n')
    # A schema cannot say which ciphertexts are authentic, or which algorithms fit a key.
    run = f"schemathesis run {url}/openapi.yaml --seed 1 --phases examples,coverage,fuzzing --exclude-checks positive_data_acceptance"
    print(machine.sh(f"{run} --max-examples 60 --header 'Authorization: Bearer {token}'")[-400:])
    print(machine.sh(f"{run} --max-examples 5")[-400:])
