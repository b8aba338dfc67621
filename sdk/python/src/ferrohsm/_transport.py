# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Carries out the effects of a call, for `Client`. `_async_transport` is its counterpart."""
import inspect
import os
import ssl
import threading
import time
from collections.abc import Callable, Iterable
from contextvars import ContextVar
from typing import Any

import httpcore

from ._credentials import Credential, FromFunction
from ._effects import Answer, Authenticate, Clock, Flow, Pause, Queue, Read, Send, Write
from ._settings import Tls
from ._slots import Slots
from .errors import ConnectionFailed, DeadlineExceeded, FerroHsmError, InvalidSettings, UnexpectedAnswer

CONNECT_SECONDS = 5
# More than the largest plaintext in base64.
LARGEST_ANSWER = 96 * 1024 * 1024
# Connections are given up before the service does so, after 30 seconds.
POOL: dict[str, Any] = {"max_connections": None, "keepalive_expiry": 20}
HTTP_ERRORS = (httpcore.NetworkError, httpcore.TimeoutException, httpcore.RemoteProtocolError, OSError)
SLOW_CREDENTIAL = "the credential function did not return within the call's time"

_deadline: ContextVar[float] = ContextVar("deadline")


def request_of(send: Send) -> httpcore.Request:
    address = send.address
    url = httpcore.URL(scheme=address.scheme, host=address.host, port=address.port, target=address.prefix + send.target)
    length = {} if send.method == "GET" else {"Content-Length": str(len(send.body or b""))}
    return httpcore.Request(send.method, url, headers=[("Host", address.authority), *send.headers.items(), *length.items()],
                            content=send.body, extensions={"timeout": {"connect": CONNECT_SECONDS}})


def answer_of(response: httpcore.Response, body: bytearray) -> Answer:
    headers = {name.decode("latin-1").lower(): value.decode("latin-1") for name, value in response.headers}
    return Answer(response.status, headers, bytes(body))


def append(body: bytearray, part: bytes, status: int) -> None:
    body += part
    if len(body) > LARGEST_ANSWER:
        raise UnexpectedAnswer("the answer is larger than any that FerroHSM gives", status_code=status, effect="unknown")


def failure_of(send: Send, error: Exception, is_late: bool) -> FerroHsmError:
    if is_late:
        return DeadlineExceeded(f"{send.address} did not answer within the call's time", effect="unknown")
    if isinstance(error, httpcore.ConnectError | httpcore.ConnectTimeout):
        cause = str(error) or "timed out"
        advice = ". Give the service's CA as ca_file or FERROHSM_CA_FILE, and use a name of its certificate" * ("VERIFY_FAILED" in cause)
        return ConnectionFailed(f"cannot connect to {send.address}: {cause}{advice}", effect="none", retry=True)
    # A protocol error quotes what was received.
    cause = "" if isinstance(error, httpcore.RemoteProtocolError) or not str(error) else f": {error}"
    return ConnectionFailed(f"the connection to {send.address} ended without a complete answer{cause}", effect="unknown", retry=True)


def _remaining(limit: float | None = None) -> float:
    remaining = _deadline.get() - time.monotonic()
    if remaining <= 0:
        raise httpcore.ReadTimeout
    return remaining if limit is None else min(limit, remaining)


class _Stream(httpcore.NetworkStream):
    """httpcore's time-outs begin again with each read, so a trickle of bytes would outlast them."""

    def __init__(self, stream: httpcore.NetworkStream) -> None:
        self._stream = stream

    def read(self, max_bytes: int, timeout: float | None = None) -> bytes:
        return self._stream.read(max_bytes, _remaining())

    def write(self, buffer: bytes, timeout: float | None = None) -> None:
        connection, unsent = self._stream.get_extra_info("socket"), memoryview(buffer)
        try:
            while unsent:
                connection.settimeout(_remaining())
                unsent = unsent[connection.send(unsent):]
        except OSError as error:
            # httpcore then reads the answer, with which the service may have refused the body.
            raise httpcore.WriteError(error) from None

    def close(self) -> None:
        self._stream.close()

    def start_tls(self, ssl_context: ssl.SSLContext, server_hostname: str | None = None, timeout: float | None = None) -> _Stream:
        return _Stream(self._stream.start_tls(ssl_context, server_hostname, _remaining(timeout)))

    def get_extra_info(self, info: str) -> Any:
        return self._stream.get_extra_info(info)


class _Backend(httpcore.SyncBackend):
    def connect_tcp(self, host: str, port: int, timeout: float | None = None, local_address: str | None = None,
                    socket_options: Iterable[Any] | None = None) -> _Stream:
        return _Stream(super().connect_tcp(host, port, _remaining(timeout), local_address, socket_options))


class Transport:
    def __init__(self, tls: Tls, credential: Credential, clock: Clock, limit: int) -> None:
        if isinstance(credential, FromFunction) and inspect.iscoroutinefunction(credential.function):
            raise InvalidSettings("an async credential function needs an AsyncClient")
        self._tls, self._credential, self._clock = tls, credential, clock
        self._lock, self._renewing = threading.Lock(), threading.Lock()
        self._pools: list[httpcore.ConnectionPool] = []
        self._made_for: tuple[ssl.SSLContext, int] | None = None
        self._limit, self._slots = limit, (os.getpid(), Slots(limit))
        self._is_closed = False

    def run[T](self, flow: Flow[T]) -> T:
        value: Any = None
        try:
            while True:
                try:
                    effect = flow.send(value)
                except StopIteration as end:
                    result: T = end.value
                    return result
                match effect:
                    case Send():
                        value = self._send(effect)
                    case Authenticate():
                        value = self._authenticate(effect)
                    case Queue():
                        value = self._queue(effect)
                    case Pause():
                        value = self._clock.sleep(effect.seconds)  # type: ignore[func-returns-value]
                    case Read():
                        value = effect.source.read(effect.size)
                    case Write():
                        value = effect.target.write(effect.data)
        finally:
            flow.close()

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
            while self._pools:
                self._pools.pop().close()

    def _queue(self, effect: Queue) -> Callable[[], None] | None:
        with self._lock:
            # A forked process does not have the threads whose calls were in progress.
            if self._slots[0] != os.getpid():
                self._slots = os.getpid(), Slots(self._limit)
            _, slots = self._slots
        return slots.release if slots.acquire(effect.timeout) else None

    def _pool(self) -> httpcore.ConnectionPool:
        """A renewed certificate needs new connections, and so does a forked process."""
        wanted = self._tls.context(), os.getpid()
        with self._lock:
            if self._is_closed:
                raise InvalidSettings("the client has been closed")
            if wanted != self._made_for:
                self._made_for = wanted
                self._pools.append(httpcore.ConnectionPool(wanted[0], network_backend=_Backend(), **POOL))
                # The previous pool can still have calls under way.
                if len(self._pools) > 2:
                    self._pools.pop(0).close()
            return self._pools[-1]

    def _send(self, send: Send) -> Answer | FerroHsmError:
        deadline = time.monotonic() + send.timeout
        _deadline.set(deadline)
        try:
            response, body = self._pool().handle_request(request_of(send)), bytearray()
            try:
                for part in response.iter_stream():
                    append(body, part, response.status)
            finally:
                response.close()
            return answer_of(response, body)
        except HTTP_ERRORS as error:
            return failure_of(send, error, time.monotonic() >= deadline)

    def _authenticate(self, effect: Authenticate) -> str | None:
        source, refused = self._credential, effect.refused
        if not isinstance(source, FromFunction):
            return source.get(refused)
        if fresh := source.fresh(refused):
            return fresh
        usable = source.usable(refused)
        if not self._renewing.acquire(timeout=0 if usable else max(effect.timeout, 0)):
            if usable:
                return usable
            raise DeadlineExceeded(SLOW_CREDENTIAL, effect="none")
        try:
            return source.fresh(refused) or source.renewed(source.function())
        except Exception as error:
            return source.failed(error, refused)
        finally:
            self._renewing.release()
