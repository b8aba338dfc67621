# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""What the service tells about keys, requests and the client. Fields that it adds later are ignored."""
import base64
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

_time = datetime.fromisoformat


def typed[T](value: object, kind: type[T]) -> T:
    if not isinstance(value, kind):
        raise TypeError(kind)
    return value


def encode(data: bytes | bytearray | memoryview) -> str:
    return base64.b64encode(data).decode()


def decode(text: object) -> bytes:
    return base64.b64decode(typed(text, str), validate=True)


def _texts(values: object) -> tuple[str, ...]:
    return tuple(typed(value, str) for value in typed(values, list))


@dataclass(frozen=True)
class Identity:
    """The client, the label of its token, and what it may do. `keys`, `issuers` and `subjects` are patterns."""

    name: str
    token: str
    expires: datetime
    owners: tuple[str, ...]
    rights: tuple[str, ...]
    keys: tuple[str, ...]
    issuers: tuple[str, ...]
    subjects: tuple[str, ...]


def identity(json: Any) -> Identity:
    lists = (_texts(json[name]) for name in ("owners", "rights", "keys", "issuers", "subjects"))
    return Identity(typed(json["name"], str), typed(json["token"], str), _time(json["expires"]), *lists)


@dataclass(frozen=True)
class KeyVersion:
    """One version of a key. Its `state` is planned, active, suspended, retired or compromised, and audit records name its `id`."""

    version: int
    id: str
    state: str
    created: datetime | None


@dataclass(frozen=True)
class KeyInfo:
    """A key with its versions, oldest first. Pass `etag` as `if_match` to change the key only if nobody else has."""

    label: str
    type: str
    usage: tuple[str, ...]
    tags: tuple[str, ...]
    versions: tuple[KeyVersion, ...]
    etag: str


def key_info(json: Any) -> KeyInfo:
    versions = tuple(KeyVersion(typed(item["version"], int), typed(item["id"], str), typed(item["state"], str),
                                _time(item["created"]) if item.get("created") else None) for item in json["versions"])
    if not versions:
        raise ValueError("no versions")
    return KeyInfo(typed(json["label"], str), typed(json["type"], str), _texts(json["usage"]), _texts(json["tags"]), versions,
                   typed(json["etag"], str))


@dataclass(frozen=True)
class Vote:
    """An approver's `verdict`: approve, deny or revoke."""

    approver: str
    verdict: str
    time: datetime


@dataclass(frozen=True)
class ApprovalRequest:
    """A request for approval.

    Attributes:
        state: pending, approved, consumed, denied, expired, revoked or superseded.
        quorum: Whose approval it needs, in words.
        until: When it expires, unless it is decided or used before.
    """

    id: str
    state: str
    operation: str
    key: str
    quorum: str
    votes: tuple[Vote, ...]
    opened: datetime
    until: datetime
    description: str
    purpose: str


def approval_request(json: Any) -> ApprovalRequest:
    votes = tuple(Vote(typed(vote["approver"], str), typed(vote["verdict"], str), _time(vote["time"])) for vote in json["votes"])
    return ApprovalRequest(typed(json["id"], str), typed(json["state"], str), json["operation"], json["key"], json["quorum"], votes,
                           _time(json["opened"]), _time(json["until"]), json.get("description", ""), json.get("purpose", ""))


@dataclass(frozen=True)
class Explanation:
    """What the policy would say. The `decision` is allowed, counted, needs-approval or denied, and `reason` names the rule."""

    decision: str
    reason: str
    quorum: str | None


@dataclass(frozen=True)
class Jwt:
    """A signed `token`, which is valid for `expires_in` seconds."""

    token: str = field(repr=False)
    kid: str
    expires_in: int


@dataclass(frozen=True)
class JwtCheck:
    """An issuer's `verdict` on a JWT, such as valid or expired. Only a valid one is true, and has `claims`."""

    valid: bool
    verdict: str
    claims: Mapping[str, Any] = field(repr=False)

    def __bool__(self) -> bool:
        return self.valid
