# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Schemathesis against both versions of the OpenAPI document, one with a credential and one without."""
from machine import SO, Machine

HOOKS = r'''
import re
import unicodedata

import schemathesis
from schemathesis.openapi.checks import RejectedPositiveData

schemathesis.serializer.alias("application/x-pem-file", "text/plain")


def breaks_rule_in_words(operation, body, detail):
    """Whether the refusal names a rule that the document gives only in words, and the request does break it."""
    if operation == "signFiles":
        names = [file["name"] for file in body["files"]]
        # uniqueItems compares whole items, not one of their fields.
        if detail.startswith("two files have the name"):
            return len(set(names)) < len(names)
        # maxLength counts characters, not bytes.
        return detail.startswith("a file's name must") and any(len(name.encode()) > 255 for name in names)
    if operation == "certifyOpenPgp" and detail.startswith("a user ID must"):
        # Patterns in OpenAPI 3.0 have no Unicode categories, and maxLength does not count UTF-16 code units.
        text = body["userId"]
        return (any(unicodedata.category(c) in ("Cc", "Cf", "Cs", "Zl", "Zp") or c in "\u034f\u115f\u1160\u3164\uffa0" for c in text)
                or text.isspace() or len(text.encode("utf-16-le")) > 400)
    if operation in ("createKey", "unwrap") and re.match("the key type .*must be one of", detail):
        # A type has aliases, any case and separators anywhere, so an enum would shut out names that work.
        # A name that the refusal itself offers must not be refused.
        return body["type"] not in re.findall(r"[\w-]+:[\w-]+|[\w-]+(?=,)", detail.split("one of ")[-1])
    return False


@schemathesis.hook
def filter_failure(context, failure, case, response):
    return not (isinstance(failure, RejectedPositiveData) and response.status_code == 400
                and breaks_rule_in_words(case.operation.definition.raw["operationId"], case.body, response.json()["detail"]))
'''

with Machine() as machine:
    url = machine.serve("http").url
    token = machine.client("app", "--allow sign,verify,encrypt,decrypt,rewrap,wrap,unwrap,introspect,create,rotate,edit,review,audit,monitor --keys 'demo*' --issuers login")
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    machine.http(token).post(url + "/api/v1/keys", json={"label": "demo", "type": "ec:P-256"}).raise_for_status()
    # A schema cannot say which ciphertexts are authentic, or which algorithms fit a key: that is 422.
    # A request that fits the schema is never 400, except for the rules in HOOKS.
    (machine.home / "schemathesis.toml").write_text("""
        checks.positive_data_acceptance.expected-statuses = ["2xx", "401", "403", "404", "409", "412", "422"]
        checks.missing_required_header.expected-statuses = ["401", "428"]
        checks.negative_data_rejection.expected-statuses = ["4xx"]
        parameters = {"path.label" = "demo", "path.name" = "login", "query.seconds" = 0}""")
    (machine.home / "hooks.py").write_text(HOOKS)
    machine.env["SCHEMATHESIS_HOOKS"] = "hooks"
    run = f"schemathesis run --seed 1 --phases examples,coverage,fuzzing --checks all"
    print(machine.sh(f"{run} {url}/openapi.yaml --max-examples 30 --header 'Authorization: Bearer {token}'")[-400:])
    print(machine.sh(f"{run} {url}/openapi-3.1.yaml --max-examples 5")[-400:])
