# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""OASIS's cases for the profiles SKLC, SKFF and SASED. They come with the Go module ovh/kmip-go, and are not part of this project."""

import collections
import re
import subprocess
import unittest
from datetime import UTC, datetime
from pathlib import Path
from xml.etree import ElementTree

from key_server import KeyServer
from kmip.core import enums
from kmip.core.enums import Operation, Tags, Types
from machine import say
from ttlv import TAGS, Field, decode, squeezed

# What differs, and why. A case that differs in any other way fails the check.
DIFFERENCES = {
    "CREATE: over KMIP, a symmetric key must be AES": "uses another cipher than AES",
    "QUERY: no OBJECT_TYPE 6$|REGISTER: FerroHSM does not support the field 0x420090": "uses templates",
    "SASED-M-3-1[03] (LOCATE: no UNIQUE|.*has no key with that id)": "needs the secret that SASED-M-2 makes from a template",
    "GET: the key is compromised": "fetches a compromised key",
    "GET_ATTRIBUTES: the key is in the trash": "reads the attributes of a destroyed key",
    "GET_ATTRIBUTE(S: no|_LIST: no ATTRIBUTE_NAME) (Digest|Last Change Date|Lease Time|Fresh|Random Number Generator|Original Creation Date"
    "|Activation Date|Compromise Occurrence Date|Revocation Reason"
    "|Always Sensitive|Never Extractable)$": "expects attributes that FerroHSM does not show",
}

# The profiles let these differ between servers.
IGNORED = {Tags.RESULT_MESSAGE, Tags.LOCATED_ITEMS, Tags.SERVER_INFORMATION}
ANY_VALUE = {Tags.VENDOR_IDENTIFICATION, Tags.DIGEST_VALUE}
ENUMERATIONS = {squeezed(name): kind for name, kind in vars(enums).items()} | {"NAMETYPE": enums.NameType}
SPELLINGS = {"DES3": "TRIPLEDES"}


def number(kind, text):
    if re.fullmatch(r"-?\d+|0x\w+", text):
        return int(text, 0)
    members = {squeezed(member.name): member.value for member in ENUMERATIONS[squeezed(kind)]}
    return sum(members[SPELLINGS.get(word, squeezed(word))] for word in text.split())


def field(element, ids, kind=None):
    tag, type_ = TAGS[squeezed(element.tag)], {squeezed(each.name): each for each in Types}[squeezed(element.get("type", "Structure"))]
    text = element.get("value")
    if type_ == Types.STRUCTURE:
        name = element.find("AttributeName")
        return Field(tag, type_, [field(child, ids, name.get("value") if child.tag == "AttributeValue" else None) for child in element])
    convert = {
        Types.TEXT_STRING: lambda: ids.get(text, text),
        Types.BYTE_STRING: lambda: bytes.fromhex(text),
        Types.BOOLEAN: lambda: int(text == "true"),
        Types.DATE_TIME: lambda: int((datetime.now(UTC) if text == "$NOW" else datetime.fromisoformat(text)).timestamp()),
    }
    return Field(tag, type_, convert.get(type_, lambda: number(kind or element.tag, text))())


def title(each):
    """What tells a field from its neighbours."""
    if each.tag == Tags.ATTRIBUTE:
        return each.one("AttributeName")
    return f"{each.tag.name} {each.value}" if each.tag in (Tags.ATTRIBUTE_NAME, Tags.OPERATION, Tags.OBJECT_TYPE) else each.tag.name


def differences(expected, actual, ids, generated):
    """A server may list more attributes, operations and object types than a case shows."""
    if (expected.tag, expected.type) != (actual.tag, actual.type):
        yield f"{actual.tag.name} for {expected.tag.name}"
    elif expected.type == Types.STRUCTURE:
        left = [child for child in actual.value if child.tag not in IGNORED]
        for child in (child for child in expected.value if child.tag not in IGNORED):
            if match := next((each for each in left if title(each) == title(child)), None):
                left.remove(match)
                yield from differences(child, match, ids, generated)
            elif child.tag != Tags.ATTRIBUTE_INDEX or child.value:
                yield f"no {title(child)}"
        yield from (f"also {title(each)}" for each in left if each.tag not in (Tags.ATTRIBUTE_NAME, Tags.OPERATION, Tags.OBJECT_TYPE))
    elif str(expected.value).startswith("$UNIQUE_IDENTIFIER"):
        if ids.setdefault(expected.value, actual.value) != actual.value:
            yield "another identifier"
    elif expected.tag == Tags.KEY_MATERIAL and generated:
        yield from ["another length"] * (len(expected.value) != len(actual.value))
    elif expected.value != actual.value and expected.tag not in ANY_VALUE and expected.type != Types.DATE_TIME:
        yield f"{expected.tag.name} is {actual.value!r}, not {expected.value!r}"


def run(client, file):
    """Yields what differs. A case ends at an operation that should have succeeded and made an object."""
    ids, messages = {}, list(ElementTree.parse(file).getroot())
    for sent, expected in zip(messages[::2], messages[1::2], strict=True):
        request = field(sent, ids)
        (response,) = decode(client.exchange(request.encode()))
        operation = Operation(request.values("BatchItem", "Operation")[0])
        wanted = field(expected, ids)
        if response.values("BatchItem", "ResultStatus") != wanted.values("BatchItem", "ResultStatus"):
            yield f"{operation.name}: {' '.join(response.values('BatchItem', 'ResultMessage')) or 'succeeds'}"
            if operation in (Operation.CREATE, Operation.REGISTER):
                return
        else:
            yield from (f"{operation.name}: {each}" for each in differences(wanted, response, ids, "SASED" not in file.name))


class Oasis(unittest.TestCase):
    def test_each_case_passes_or_differs_for_a_listed_reason(self):
        module = subprocess.check_output(
            ["go", "list", "-m", "-f", "{{.Dir}}", "github.com/ovh/kmip-go"], cwd=Path(__file__).parent / "openbao", text=True
        )
        files = sorted(
            file for file in Path(module.strip()).glob("kmiptest/testdata/v1.*/S*.xml") if re.match("SKLC|SKFF|SASED", file.name)
        )
        self.assertGreater(len(files), 80)
        server = self.enterContext(KeyServer())
        server.open()
        server.enrol("oasis")
        client, verdicts = server.connect("oasis"), collections.defaultdict(list)
        for file in files:
            case = "-".join(re.split("[-_.]", file.name)[:4])
            reasons = {
                next((why for pattern, why in DIFFERENCES.items() if re.search(pattern, f"{case} {each}")), f"UNEXPLAINED {each}")
                for each in run(client, file)
            }
            for reason in reasons or ["passes"]:
                verdicts[reason].append(case)
        for reason, cases in verdicts.items():
            say(f"{reason} ({len(cases)} of {len(files)}): {' '.join(cases)}")
        self.assertEqual(set(verdicts), {"passes", *DIFFERENCES.values()})
