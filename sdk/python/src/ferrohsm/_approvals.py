# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Calls that wait for approval. Such a call is suspended, and goes on from there once its result has been fetched."""
import math
from collections.abc import Callable
from typing import Any

from . import _operations
from ._effects import Answer, Flow, Pause, Waiting
from ._session import Session
from .errors import DeadlineExceeded, FerroHsmError, InvalidArgument, InvalidCiphertext

LONG_POLL_SECONDS = 25
SECONDS_BETWEEN_POLLS = 1
# The service's answer needs some time to arrive before the deadline.
MARGIN_SECONDS = 1


class ApprovalRequired(FerroHsmError):
    """The call has opened an approval request, or joined that of an equal call. Send `page` to the approvers.

    If the call was made with an `AsyncClient`, await the methods.
    """

    request: str
    page: str
    _call: Call[Any]

    def result(self, timeout: float | None = None) -> Any:
        """Waits for the decision, finishes the call, and returns what it would have returned.

        Args:
            timeout: Seconds to wait. With None, until the request is decided or expires; with 0, it looks once.

        Raises:
            ApprovalRequired: The time is up. The request stays open, and you can wait again.
            ApprovalDenied: An approver said no.
            ApprovalExpired: Nobody decided in time.
            ApprovalConsumed: An equal call has used the approval.
        """
        if timeout is not None and not timeout >= 0:
            raise InvalidArgument("timeout must be a number of seconds, or None")
        return self._call.run(self._call.finish(math.inf if timeout is None else timeout))

    def status(self) -> Any:
        """Returns the `ApprovalRequest`, with its quorum, votes and deadline."""
        return self._call.run(_operations.request(self._call.session, self.request))

    def withdraw(self) -> Any:
        """Closes the request, and returns it."""
        return self._call.run(_operations.withdraw(self._call.session, self.request))

    def __reduce__(self) -> tuple[Any, ...]:
        """Another process gets the request and the page, but cannot finish the call."""
        return type(self), self.args, {name: value for name, value in vars(self).items() if name != "_call"}


class Call[T]:
    def __init__(self, session: Session, flow: Flow[T], run: Callable[[Flow[Any]], Any]) -> None:
        self.session, self.run, self._flow = session, run, flow
        self._waiting: Waiting | None = None
        self._result: tuple[T] | None = None

    def start(self) -> Flow[T]:
        yield from self._advance(None)
        if self._waiting and not self.session.options.approval_wait:
            raise self._required(self._waiting)
        return (yield from self.finish(self.session.options.approval_wait))

    def finish(self, timeout: float) -> Flow[T]:
        deadline = self.session.clock.monotonic() + timeout
        while waiting := self._waiting:
            outcome: Answer | InvalidCiphertext
            try:
                outcome = yield from self._poll(waiting, deadline)
            except InvalidCiphertext as error:
                outcome = error  # The call may want to try another version.
            if self._waiting is waiting:
                self._waiting = None
                yield from self._advance(outcome)
        if self._result is None:
            raise InvalidArgument("this call has failed after its approval, or another thread is finishing it")
        return self._result[0]

    def _advance(self, value: Any) -> Flow[None]:
        """Runs the flow until it ends or waits."""
        try:
            effect = self._flow.throw(value) if isinstance(value, InvalidCiphertext) else self._flow.send(value)
            while not isinstance(effect, Waiting):
                effect = self._flow.send((yield effect))
            self._waiting = effect
        except StopIteration as end:
            self._result = (end.value,)
        except GeneratorExit:
            self._flow.close()
            raise

    def _poll(self, waiting: Waiting, deadline: float) -> Flow[Answer]:
        clock, usual = self.session.clock, self.session.options.timeout
        while True:
            began, failure = clock.monotonic(), None
            remaining = deadline - began
            wait = int(max(0, min(LONG_POLL_SECONDS, remaining - MARGIN_SECONDS)))
            headers = {"Accept": "application/json", **({"Prefer": f"wait={wait}"} if wait else {})}
            try:
                answer = yield from self.session.exchange("GET", waiting.result, headers, None,
                                                          min(wait + usual, remaining) if remaining > 0 else usual)
                if answer.status != 202:
                    return answer
            except FerroHsmError as error:
                # People take long to vote, and the service may be restarted meanwhile.
                if not error.retry and not isinstance(error, DeadlineExceeded):
                    raise
                failure = error
            now = clock.monotonic()
            pause = max(0, began + SECONDS_BETWEEN_POLLS - now)
            if now + pause + MARGIN_SECONDS / 2 >= deadline:
                raise self._required(waiting) from failure
            if pause:
                yield Pause(pause)

    def _required(self, waiting: Waiting) -> ApprovalRequired:
        return ApprovalRequired(f"the call is waiting for approval: {waiting.page}", request=waiting.request, page=waiting.page,
                                effect="none", _call=self)
