# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Requests for approval, votes on them and what a log tells of both, as docs/spec/approval.md lays it down. For verify.py,
which stands beside it.
"""
import base64
import hashlib
import json
import pathlib
import re
import subprocess
import tempfile
import urllib.parse
import uuid

from auditlog import NotCanonical, Reader, check, decode, fields, openssl_verifies

REQUEST_FIELDS = {
    1: (int, None, False), 2: (bytes, 16, False), 3: (bytes, 32, False), 4: (bytes, 16, False), 5: (str, None, False),
    6: (bytes, 16, True), 7: (int, None, True), 8: (int, None, True), 9: (bytes, 32, True), 10: (bytes, 32, True),
    11: (str, None, False), 12: (str, None, True), 13: (str, None, True), 14: (str, None, True), 15: (int, None, False),
    16: (bytes, 32, False), 17: (dict, None, False), 18: (int, None, False), 19: (int, None, False),
    20: (int, None, False), 21: (int, None, False), 22: (dict, None, True), 23: (int, None, True),
    24: (int, None, True), 25: (str, None, True), 26: (str, None, True),
}
# Version 2 adds the caller. Version 3 has the same fields, and accepts passkeys.
REQUEST_FIELDS_2 = REQUEST_FIELDS | {27: (dict, None, False)}
# Versions 4 and 5 are 2 and 3 with a separate quorum of the administration.
REQUEST_FIELDS_4 = REQUEST_FIELDS_2 | {28: (dict, None, False)}
VOTE_FIELDS = {
    1: (int, None, False), 2: (bytes, 32, False), 3: (int, None, False), 4: (bytes, 32, False), 5: (int, None, False),
    6: (bytes, 64, False),
}
VOTE_FIELDS_2 = VOTE_FIELDS | dict.fromkeys((4, 6, 7, 8), (bytes, None, False))
# Versions 3 and 4 are 1 and 2 with a comment.
COMMENT = {9: (str, None, False)}
PASSKEY_FIELDS = {1: (bytes, None, False), 2: (str, None, False), 3: (bytes, None, False), 4: (int, None, False)}
ED25519_KEY_LENGTH = 44


def digest(purpose, data):
    return hashlib.sha256(purpose + b"\0" + data).digest()


def part(data, value, keep):
    """The map of some fields of a canonical map, made of the very bytes that they have in it."""
    reader, kept = Reader(data), []
    reader.take(1 if len(value) < 24 else 2)
    for key in value:
        start = reader.at
        reader.value(1)
        reader.value(1)
        if key in keep:
            kept.append(data[start:reader.at])
    return bytes([0xa0 + len(kept)]) + b"".join(kept)


def armoured(path, what, versions):
    """The version and the bytes of a file that `ferrohsm approval export` or `sign` has written."""
    match = re.fullmatch(f"ferrohsm-approval-{what} ([{versions}]) [0-9a-f-]{{36}}\n([A-Za-z0-9+/]+={{0,2}})\n", open(path).read())
    if not match or len(match[2]) % 4:
        raise NotCanonical("no " + what)
    return int(match[1]), base64.b64decode(match[2])


def policy_digest(side: dict) -> bytes:
    return digest(b"ferrohsm-policy-v1", side["text"].encode() if "text" in side else base64.b64decode(side["base64"]))


def is_about(request: dict, text: bytes | None) -> bool:
    """Whether a request is about the text that came with it (docs/spec/apply.md, "Approval")."""
    if text is None:
        return request[5] != "CHANGE"
    if request.get(9) == digest(b"ferrohsm-approval-files-v1", b""):
        return request[10] == digest(b"ferrohsm-approval-files-v1", text)
    try:
        change = json.loads(text)
        canonical = json.dumps(change, ensure_ascii=False, separators=(",", ":"), sort_keys=True).encode()
        if text != canonical or change["ferrohsm-change"] not in (1, 2):
            return False
        if request[5] == "CHANGE":
            return request[10] == digest(b"ferrohsm-change-v1", text)
        (item,) = change["items"]
        digests = policy_digest(item["after"]), policy_digest(item.get("before", item["after"]))
        return (request[5], item["kind"]) == ("POLICY", "policy") and (request[10], request[16]) == digests
    except (ValueError, LookupError, TypeError, AttributeError):
        return False


class Request:
    def __init__(self, path):
        version, data = armoured(path, "request", "123")
        text = None
        if version >= 2:
            end = 4 + int.from_bytes(data[:4], "big")
            data, text = data[4:end], data[end:]
        value = fields(data, REQUEST_FIELDS, REQUEST_FIELDS_2, REQUEST_FIELDS_2, REQUEST_FIELDS_4, REQUEST_FIELDS_4)
        self.data, self.has_its_text = value.get(10), is_about(value, text)
        self.id = str(uuid.UUID(bytes=value[2]))
        self.digest = digest(b"ferrohsm-approval-request-v1", data)
        self.subject = digest(b"ferrohsm-approval-subject-v1", part(data, value, range(4, 12)))


def passkey_signed(key, vote):
    with tempfile.TemporaryDirectory() as folder:
        for name, content in ("key", key), ("message", vote[7] + hashlib.sha256(vote[8]).digest()), ("signature", vote[6]):
            pathlib.Path(folder, name).write_bytes(content)
        command = "openssl pkeyutl -verify -pubin -keyform DER -inkey key -rawin -in message -sigfile signature"
        hashing = [] if len(key) == ED25519_KEY_LENGTH else ["-digest", "sha256"]
        return subprocess.run(command.split() + hashing, cwd=folder, capture_output=True).returncode == 0


def is_for_vote(origin, vote):
    """Whether a verified user made the assertion for this vote, on the passkey's own page."""
    purpose = b"ferrohsm-approval-vote-v3" if 9 in vote else b"ferrohsm-approval-vote-v2"
    challenge = digest(purpose, vote[2] + bytes([vote[3]]) + vote[5].to_bytes(8, "big") + vote.get(9, "").encode())
    expected = {"type": "webauthn.get", "challenge": base64.urlsafe_b64encode(challenge).decode().rstrip("="), "origin": origin}
    try:
        client = json.loads(vote[8])
        return (expected.items() <= client.items() and not client.get("crossOrigin") and vote[7][32] & 5 == 5
                and vote[7][:32] == hashlib.sha256(urllib.parse.urlsplit(origin).hostname.encode()).digest())
    except (ValueError, AttributeError, IndexError):
        return False


class Vote:
    VERDICTS = {1: "approve", 2: "deny", 3: "revoke"}

    def __init__(self, path):
        _, data = armoured(path, "vote", "1")
        value = fields(data, VOTE_FIELDS, VOTE_FIELDS_2, VOTE_FIELDS | COMMENT, VOTE_FIELDS_2 | COMMENT)
        self.request, self.verdict, self.key = value[2], self.VERDICTS.get(value[3]), value[4]
        if value[1] in (2, 4):
            passkey = decode(value[4])
            check(passkey, PASSKEY_FIELDS)
            self.key = hashlib.sha256(passkey[1]).digest()[:12]
            self.is_right = self.verdict is not None and passkey_signed(passkey[1], value) and is_for_vote(passkey[2], value)
            return
        signed = b"ferrohsm-approval-vote-v1\0" + part(data, value, (1, 2, 3, 4, 5, 9))
        self.is_right = self.verdict is not None and openssl_verifies(self.key, signed, value[6])


class Governance:
    """Whether what the log tells of approvals can have been."""
    STEPS = ("REQUEST", "APPROVE", "DENY", "REVOKE", "EXPIRE", "SUPERSEDE", "USE")

    def __init__(self):
        self.changes, self.requests, self.approved = {}, {}, {}
        # In a pruned log, requests can have been opened in records that are not there.
        self.pruned = False

    def objects(self, value):
        detail, token, digest = value.get(19, {}), value.get(12), value.get(16)
        gap = False
        if value[10] == "TOKEN_STATE":
            repeated = detail.get("last-change", 0)
            gap = repeated != self.changes.get(token, repeated if self.pruned else 0)
            self.changes[token] = repeated
        if isinstance(detail.get("governance"), int) and token is not None:
            gap = detail["governance"] != self.changes.get(token, 0) + 1
            self.changes[token] = detail["governance"]
        if gap or value[17] != "ok":
            return gap
        step = value[10][9:] if value[10].startswith("APPROVAL_") and value[10][9:] in self.STEPS else None
        if step is None:
            if digest is None:
                return False
            request = self.approved.get(digest)
            if request is None:
                return not self.pruned
            if request["state"] != "approved":
                # A new version that waits for a place is stored first. The rest of its change follows with the same words.
                return not (value[10] in ("OBJECT_CHANGE", "KEY_STATE", "OBJECT_DESTROY")
                            and "change" in detail and detail["change"] == request.get("change"))
            request["done"] = True
            if value[10] in ("KEY_GENERATE", "KEY_UNWRAP", "OBJECT_CREATE", "OBJECT_COPY"):
                request["change"] = detail.get("change")
            if value[10] == "CHANGE_APPLY":
                request["applied"] = value.get(15)
            return False
        return self.step(step, detail, (value.get(15), digest), value.get(8))

    def step(self, step, detail, digests, actor):
        identifier = detail.get("request")
        if step == "REQUEST":
            again = identifier in self.requests or None in digests
            needed = max(sum(map(int, re.findall("([0-9]{1,5}) of [^,]+", str(detail.get(name, "")))))
                         for name in ("quorum", "administration"))
            self.requests[identifier] = {
                "digests": digests, "needed": needed, "persons": {}, "state": "pending", "left": None, "done": False}
            return again
        request = self.requests.get(identifier)
        if request is None and self.pruned:
            return False
        turns = {"APPROVE": ("pending",), "DENY": ("pending",), "REVOKE": ("approved",), "USE": ("approved",)}
        if (request is None or digests != request["digests"]
                or request["state"] not in turns.get(step, ("pending", "approved"))):
            return True
        if step == "APPROVE":
            request["persons"][actor] = detail.get("person")
            request["state"] = "approved" if detail.get("state") == "approved" else "pending"
            self.approved[digests[1]] = request
            return (request["state"] == "approved" and "break-glass" not in detail
                    and len(set(request["persons"].values())) < request["needed"])
        if step == "USE":
            left = detail.get("uses-left")
            wrong = (not request["done"] or not isinstance(left, int)
                     or request["left"] is not None and left != request["left"] - 1)
            request.update(done=False, left=left, state="over" if left == 0 else "approved")
            return wrong
        request["state"] = "over"
        return False


def told_of(request, governance):
    history = governance.requests.get(request.id)
    if history is None or history["digests"] != (request.subject, request.digest):
        return "request " + request.id + " IS NOT the one that the log tells of"
    if not request.has_its_text:
        return "request " + request.id + " IS NOT about the text in its file"
    if history.get("applied", request.data) != request.data:
        return "request " + request.id + " IS NOT about the change that was applied with its approval"
    return "request %s is on record: %s; approved by %s%s" % (
        request.id, history["state"], ", ".join(sorted(history["persons"])) or "nobody",
        "; its change was applied" if "applied" in history else "")


def papers(request_files, vote_files, governance):
    """What can be said of requests and votes in files; whether all of it is good."""
    requests = [Request(path) for path in request_files]
    lines = [told_of(request, governance) for request in requests]
    for path in vote_files:
        vote = Vote(path)
        of = [request.id for request in requests if request.digest == vote.request]
        lines.append("%s: %s by the key %s, %s" % (
            path, vote.verdict, vote.key.hex(),
            "SIGNATURE WRONG" if not vote.is_right else "on request " + of[0] if of else "IS NOT on a request given"))
    print("\n".join(lines), end="\n" if lines else "")
    return not any(" IS NOT " in line or "SIGNATURE WRONG" in line for line in lines)
