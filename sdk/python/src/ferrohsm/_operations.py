# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The calls that manage keys, requests and JWTs."""
import base64
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any, Literal
from urllib.parse import quote

from . import _models as models
from ._effects import Answer, Flow
from ._models import ApprovalRequest, Explanation, Identity, Jwt, JwtCheck, KeyInfo, typed
from ._session import Session
from .errors import InvalidArgument, UnexpectedAnswer

StateChange = Literal["suspend", "resume", "retire", "trash", "restore"]


def key_path(label: str, route: str = "") -> str:
    if not isinstance(label, str) or not label:
        raise InvalidArgument("a key's label must be a string that is not empty")
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", label):
        label = "~" + base64.urlsafe_b64encode(label.encode()).decode().rstrip("=")
    return f"keys/{label}/{route}" if route else f"keys/{label}"


def done(answer: Answer) -> None:
    """Anything but a 204, such as a proxy's sign-in page, does not mean that the change was made."""
    if answer.status != 204:
        raise UnexpectedAnswer(f"the answer has status {answer.status} instead of 204. Check the address, and any proxy in front of it",
                               status_code=answer.status, effect="unknown")


def _segment(name: str) -> str:
    if not name.strip("."):
        raise InvalidArgument(f"{name!r} is not a name or an id")
    return quote(name, safe="")


def _tags(tags: Iterable[str] | None) -> list[str] | None:
    if isinstance(tags, str):
        raise InvalidArgument(f"tags must be a list, such as [{tags!r}]")
    return None if tags is None else list(tags)


def _if_match(etag: str | None) -> dict[str, str | None]:
    if etag is not None and not re.fullmatch(r"[!-~]+", etag):
        raise InvalidArgument("if_match must be the etag of a KeyInfo")
    return {"If-Match": etag}


def whoami(session: Session) -> Flow[Identity]:
    return (yield from session.call("GET", "whoami")).json(models.identity)


def page[T](session: Session, path: str, query: Mapping[str, Any], read: Callable[[Any], T]) -> Flow[tuple[list[T], str | None]]:
    def items(json: Any) -> tuple[list[T], str | None]:
        cursor = json.get("next") or None
        if cursor and cursor == query.get("cursor"):
            raise ValueError("the list would never end")
        return [read(item) for item in typed(json["items"], list)], cursor

    return (yield from session.call("GET", path, query=query)).json(items)


def key_info(session: Session, label: str) -> Flow[KeyInfo]:
    return (yield from session.call("GET", key_path(label))).json(models.key_info)


def find_key(session: Session, id: str) -> Flow[KeyInfo | None]:
    keys, _ = yield from page(session, "keys", {"id": id}, models.key_info)
    return next((key for key in keys if any(version.id == id.lower() for version in key.versions)), None)


def create_key(session: Session, label: str, type: str, usage: str | Iterable[str] | None, tags: Iterable[str] | None) -> Flow[KeyInfo]:
    body = {"label": label, "type": type, "usage": usage if usage is None or isinstance(usage, str) else list(usage), "tags": _tags(tags)}
    return (yield from session.call("POST", "keys", body)).json(models.key_info)


def rotate(session: Session, label: str, if_match: str | None) -> Flow[KeyInfo]:
    return (yield from session.call("POST", key_path(label, "rotate"), headers=_if_match(if_match))).json(models.key_info)


def edit_key(session: Session, label: str, new_label: str | None, tags: Iterable[str] | None, if_match: str | None) -> Flow[None]:
    done((yield from session.call("PATCH", key_path(label), {"label": new_label, "tags": _tags(tags)}, headers=_if_match(if_match))))


def change_state(session: Session, label: str, action: StateChange, version: int | None, reason: str | None,
                 if_match: str | None) -> Flow[None]:
    body = {"action": action, "version": version, "reason": reason}
    done((yield from session.call("POST", key_path(label, "state"), body, headers=_if_match(if_match))))


def suspend(session: Session, label: str, reason: str | None) -> Flow[KeyInfo]:
    return (yield from session.call("POST", key_path(label, "suspend"), {"reason": reason})).json(models.key_info)


def destroy(session: Session, label: str, version: int, id: str | None, if_match: str | None) -> Flow[None]:
    done((yield from session.call("DELETE", key_path(label), query={"version": version, "id": id}, headers=_if_match(if_match or "*"))))


def request(session: Session, id: str) -> Flow[ApprovalRequest]:
    return (yield from session.call("GET", f"requests/{_segment(id)}")).json(models.approval_request)


def withdraw(session: Session, id: str) -> Flow[ApprovalRequest]:
    return (yield from session.call("DELETE", f"requests/{_segment(id)}")).json(models.approval_request)


def explain(session: Session, label: str, operation: str, algorithm: str | None) -> Flow[Explanation]:
    answer = yield from session.call("POST", "policy/explain", {"key": label, "operation": operation, "algorithm": algorithm})
    return answer.json(lambda json: Explanation(typed(json["decision"], str), json["reason"], json.get("quorum")))


def issue_jwt(session: Session, issuer: str, subject: str | None, audience: str | None, lifetime: int | None,
              claims: Mapping[str, Any] | None) -> Flow[Jwt]:
    body = {"subject": subject, "audience": audience, "lifetime": lifetime, "claims": None if claims is None else dict(claims)}
    answer = yield from session.call("POST", f"issuers/{_segment(issuer)}/tokens", body)
    return answer.json(lambda json: Jwt(typed(json["token"], str), json["kid"], json["expiresIn"]))


def verify_jwt(session: Session, issuer: str, token: str, audience: str | None) -> Flow[JwtCheck]:
    answer = yield from session.call("POST", f"issuers/{_segment(issuer)}/verify", {"token": token, "audience": audience})
    return answer.json(lambda json: JwtCheck(typed(json["valid"], bool), json["verdict"], json.get("claims") or {}))
