# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""One call of the API: its headers, its repeats and its errors."""
import json
import random
import re
import secrets
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import quote, urlencode

from ._effects import Answer, Authenticate, Clock, Flow, Pause, Queue, Send, Waiting
from ._health import Health, Permit
from ._settings import Options
from .errors import CircuitOpen, ConnectionFailed, DeadlineExceeded, FerroHsmError, UnexpectedAnswer, _from_problem

VERSION = "1.2.0"
TRIES = 3
JITTER_SECONDS = 0.2
GATEWAY_FAILURES = (502, 503, 504)
# The service is healthy, and asks the client to slow down.
THROTTLED = ("rate-limited", "too-many-at-once", "too-many-uploads")


@dataclass(frozen=True)
class Session:
    health: Health
    clock: Clock
    options: Options

    def with_options(self, **changes: Any) -> Session:
        return replace(self, options=replace(self.options, **_present(changes)))

    def call(self, method: str, path: str, body: Mapping[str, Any] | bytes | None = None, *, query: Mapping[str, Any] | None = None,
             headers: Mapping[str, str | None] | None = None) -> Flow[Answer]:
        """Leaves out the fields, parameters and headers that are None."""
        sent = {"Accept": "application/json"}
        if method != "GET":
            sent["Idempotency-Key"] = secrets.token_hex(16)
            if self.options.purpose:
                sent["FerroHSM-Purpose"] = "UTF-8''" + quote(self.options.purpose, safe="")
        if body is not None:
            sent["Content-Type"] = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        content = body if body is None or isinstance(body, bytes) else json.dumps(_present(body), separators=(",", ":")).encode()
        parameters = urlencode(_present(query), quote_via=quote) if query else ""
        target = f"/api/v1/{path}?{parameters}" if parameters else f"/api/v1/{path}"
        answer = yield from self.exchange(method, target, {**sent, **_present(headers or {})}, content, self.options.timeout)
        if answer.status == 202:
            answer = yield answer.json(_waiting)
        return answer

    def exchange(self, method: str, target: str, headers: dict[str, str], body: bytes | None, timeout: float) -> Flow[Answer]:
        deadline = self.clock.monotonic() + timeout
        # Polls last as long as people take to vote, and must not hold up other calls.
        if target.startswith("/api/v1/results/"):
            return (yield from self._repeat(method, target, headers, body, timeout, deadline))
        release = yield Queue(timeout)
        if release is None:
            raise DeadlineExceeded(f"the call's {timeout:g} s ran out while it waited behind others. "
                                   "Make fewer calls at once, or raise timeout or max_concurrent_calls", effect="none")
        try:
            return (yield from self._repeat(method, target, headers, body, timeout, deadline))
        finally:
            release()

    def _repeat(self, method: str, target: str, headers: dict[str, str], body: bytes | None, timeout: float,
                deadline: float) -> Flow[Answer]:
        tries, has_reloaded = 1, False
        permit: Permit | None = None
        error: FerroHsmError | None = None
        credential = yield Authenticate(None, deadline - self.clock.monotonic())
        while True:
            remaining = deadline - self.clock.monotonic()
            if remaining <= 0:
                raise error or DeadlineExceeded(f"waiting for its turn and its credential took all {timeout:g} s", effect="none")
            permit = self.health.permit(permit)
            if permit is None:
                raise error or CircuitOpen(f"calls to {', '.join(map(str, self.health.addresses))} are paused for up to a minute, "
                                           "because the last ones have failed", effect="none", retry=True)
            send = Send(permit.address, method, target, _authorized(headers, credential), body, remaining)
            outcome = yield from self._try(permit, send, is_late=remaining < timeout / 2)
            if isinstance(outcome, Answer) and 200 <= outcome.status < 300:
                self.health.earn()
                return outcome
            earlier, error = error, _error(outcome) if isinstance(outcome, Answer) else outcome
            if earlier and earlier.effect == "unknown":
                error.effect = "unknown"
            if error.status_code == 401 and credential and not has_reloaded:
                has_reloaded, refused = True, credential
                credential = yield Authenticate(refused, deadline - self.clock.monotonic())
                if credential != refused:
                    continue
            pause = _retry_after(outcome) + random.uniform(0, JITTER_SECONDS)
            if not error.retry or self.clock.monotonic() + pause >= deadline:
                raise error
            if error.code not in THROTTLED or not _retry_after(outcome):
                if tries == TRIES or not self.health.pay_for_repeat():
                    raise error
                tries += 1
            yield Pause(pause)
            credential = yield Authenticate(None, deadline - self.clock.monotonic())

    def _try(self, permit: Permit, send: Send, is_late: bool) -> Flow[Answer | ConnectionFailed | DeadlineExceeded]:
        """If a try is late, its time-out says nothing about the address."""
        is_healthy = None
        try:
            outcome: Answer | ConnectionFailed | DeadlineExceeded = yield send
            if not (is_late and isinstance(outcome, DeadlineExceeded)):
                is_healthy = isinstance(outcome, Answer) and outcome.status not in GATEWAY_FAILURES
            return outcome
        finally:
            self.health.report(permit, is_healthy)


def _present(values: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in values.items() if value is not None}


def _authorized(headers: dict[str, str], credential: str | None) -> dict[str, str]:
    return {**headers, "User-Agent": f"ferrohsm-python/{VERSION}", **({"Authorization": f"Bearer {credential}"} if credential else {})}


def _waiting(document: Any) -> Waiting:
    if not re.fullmatch(r"/api/v1/results/[\w-]+", document["result"], re.ASCII):
        raise ValueError("the result is elsewhere")
    return Waiting(str(document["request"]), str(document["page"]), document["result"])


def _error(answer: Answer) -> FerroHsmError:
    if 300 <= answer.status < 400:
        return UnexpectedAnswer(f"the answer is a redirect ({answer.status}), which is never followed: use the service's own address",
                                status_code=answer.status, effect="unknown")
    if answer.headers.get("content-type", "").lower().startswith("application/problem+json"):
        try:
            return answer.json(lambda problem: _from_problem(answer.status, problem))
        except UnexpectedAnswer:
            pass
    return UnexpectedAnswer(f"the answer, with status {answer.status}, is not from FerroHSM. Check the address, and any proxy in front "
                            "of it", status_code=answer.status, effect="unknown", retry=answer.status in GATEWAY_FAILURES)


def _retry_after(outcome: Answer | FerroHsmError) -> int:
    text = outcome.headers.get("retry-after", "") if isinstance(outcome, Answer) else ""
    return int(text) if re.fullmatch(r"[0-9]{1,18}", text) else 0
