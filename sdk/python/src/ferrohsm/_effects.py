# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Calls are generators that yield what must be done, so that `Client` and `AsyncClient` share everything but the doing."""
import json
import time
from collections.abc import Callable, Generator
from dataclasses import dataclass
from typing import Any

import anyio
from cryptography.exceptions import UnsupportedAlgorithm

from ._settings import Address
from .errors import UnexpectedAnswer


class Clock:
    """The time and the pauses between repeats. Tests can pass a client a subclass."""

    def monotonic(self) -> float:
        """Seconds from some start, for deadlines and the circuit breaker."""
        return time.monotonic()

    def time(self) -> float:
        """Seconds since 1970, for the life of a JWT."""
        return time.time()

    def sleep(self, seconds: float) -> None:
        """Pauses a `Client`."""
        time.sleep(seconds)

    async def async_sleep(self, seconds: float) -> None:
        """Pauses an `AsyncClient`."""
        await anyio.sleep(seconds)


@dataclass(repr=False)
class Answer:
    status: int
    headers: dict[str, str]
    body: bytes

    def read[T](self, reader: Callable[[bytes], T]) -> T:
        try:
            return reader(self.body)
        except (ValueError, TypeError, LookupError, AttributeError, RecursionError, UnsupportedAlgorithm):
            pass  # Not chained: the cause can quote the body.
        raise UnexpectedAnswer(f"the answer, with status {self.status}, is not what FerroHSM's API describes. "
                               "Check the address, and any proxy in front of it", status_code=self.status, effect="unknown")

    def json[T](self, reader: Callable[[Any], T]) -> T:
        return self.read(lambda body: reader(json.loads(body)))


@dataclass(repr=False)
class Send:
    """Gives an Answer, a ConnectionFailed or a DeadlineExceeded."""

    address: Address
    method: str
    target: str
    headers: dict[str, str]
    body: bytes | None
    timeout: float


@dataclass(repr=False)
class Authenticate:
    """Gives the credential, or None if there is none."""

    refused: str | None
    timeout: float


@dataclass
class Queue:
    """Waits for the call's turn. Gives the function that ends the turn, or None if the time is up first."""

    timeout: float


@dataclass
class Pause:
    seconds: float


@dataclass(repr=False)
class Read:
    source: Any
    size: int


@dataclass(repr=False)
class Write:
    target: Any
    data: bytes


@dataclass
class Waiting:
    """A 202. Gives the Answer once the request has been approved."""

    request: str
    page: str
    result: str


type Flow[T] = Generator[Send | Authenticate | Queue | Pause | Read | Write | Waiting, Any, T]
