# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Carries out the effects of a call, for `AsyncClient`."""
import asyncio
import inspect
import ssl
from collections.abc import AsyncGenerator, Callable
from typing import Any

import anyio
import anyio.lowlevel
import anyio.to_thread
import httpcore

from ._credentials import Credential, FromFunction
from ._effects import Answer, Authenticate, Clock, Flow, Pause, Queue, Read, Send, Write
from ._settings import Tls
from ._transport import HTTP_ERRORS, POOL, SLOW_CREDENTIAL, answer_of, append, failure_of, request_of
from .errors import DeadlineExceeded, FerroHsmError, InvalidSettings


async def _settled(value: Any) -> Any:
    if inspect.isawaitable(value):
        return await value
    await anyio.lowlevel.checkpoint()
    return value


def _running_loop() -> object:
    try:
        return asyncio.get_running_loop()
    except RuntimeError:
        return anyio.lowlevel.current_token()  # Trio


class _LoopState:
    """Connections and locks work only in the event loop in which they were made."""

    def __init__(self, limit: int) -> None:
        self.slots = anyio.Semaphore(limit, fast_acquire=True)
        self.renewing = anyio.Lock(fast_acquire=True)
        self.pools: list[httpcore.AsyncConnectionPool] = []
        self.made_for: ssl.SSLContext | None = None
        self.lifetime = _closing(self.pools)

    def has_ended(self, loop: object) -> bool:
        return loop.is_closed() if isinstance(loop, asyncio.AbstractEventLoop) else getattr(self.lifetime, "ag_frame", None) is None


async def _closing(pools: list[httpcore.AsyncConnectionPool]) -> AsyncGenerator[None]:
    """An event loop closes its suspended generators before it ends. Afterwards, nothing could close its connections."""
    try:
        yield
    finally:
        while pools:
            await pools.pop().aclose()


class AsyncTransport:
    def __init__(self, tls: Tls, credential: Credential, clock: Clock, limit: int) -> None:
        self._tls, self._credential, self._clock, self._limit = tls, credential, clock, limit
        self._states: dict[object, _LoopState] = {}
        self._is_closed = False

    async def run[T](self, flow: Flow[T]) -> T:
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
                        value = await self._send(effect)
                    case Authenticate():
                        value = await self._authenticate(effect)
                    case Queue():
                        value = await self._queue(effect)
                    case Pause():
                        value = await self._clock.async_sleep(effect.seconds)  # type: ignore[func-returns-value]
                    case Read():
                        value = await _settled(effect.source.read(effect.size))
                    case Write():
                        value = await _settled(effect.target.write(effect.data))
                        # Without this, asyncio's StreamWriter would buffer the whole stream.
                        if hasattr(effect.target, "drain"):
                            await effect.target.drain()
        finally:
            flow.close()

    async def close(self) -> None:
        self._is_closed = True
        if state := self._states.pop(_running_loop(), None):
            await state.lifetime.aclose()

    async def _state(self) -> _LoopState:
        if self._is_closed:
            raise InvalidSettings("the client has been closed")
        loop = _running_loop()
        if loop not in self._states:
            for other, state in list(self._states.items()):
                if state.has_ended(other):
                    self._states.pop(other, None)
            self._states[loop] = _LoopState(self._limit)
            await anext(self._states[loop].lifetime)
        return self._states[loop]

    async def _queue(self, effect: Queue) -> Callable[[], None] | None:
        slots = (await self._state()).slots
        with anyio.move_on_after(effect.timeout):
            await slots.acquire()
            return slots.release
        return None

    async def _pool(self) -> httpcore.AsyncConnectionPool:
        state = await self._state()
        if (context := self._tls.context()) is not state.made_for:
            state.made_for = context
            state.pools.append(httpcore.AsyncConnectionPool(context, **POOL))
        pool = state.pools[-1]
        if len(state.pools) > 2:
            await state.pools.pop(0).aclose()
        return pool

    async def _send(self, send: Send) -> Answer | FerroHsmError:
        try:
            with anyio.move_on_after(send.timeout):
                response, body = await (await self._pool()).handle_async_request(request_of(send)), bytearray()
                try:
                    async for part in response.aiter_stream():
                        append(body, part, response.status)
                finally:
                    await response.aclose()
                return answer_of(response, body)
        except HTTP_ERRORS as error:
            return failure_of(send, error, is_late=False)
        return failure_of(send, TimeoutError(), is_late=True)

    async def _authenticate(self, effect: Authenticate) -> str | None:
        source, refused = self._credential, effect.refused
        if not isinstance(source, FromFunction):
            return source.get(refused)
        renewing = (await self._state()).renewing
        if credential := source.usable(refused) if renewing.locked() else source.fresh(refused):
            return credential
        with anyio.move_on_after(effect.timeout):
            async with renewing:
                try:
                    return source.fresh(refused) or source.renewed(await self._call(source))
                except Exception as error:
                    return source.failed(error, refused)
        raise DeadlineExceeded(SLOW_CREDENTIAL, effect="none")

    @staticmethod
    async def _call(source: FromFunction) -> Any:
        if inspect.iscoroutinefunction(source.function):
            return await source.function()
        return await _settled(await anyio.to_thread.run_sync(source.function, abandon_on_cancel=True))
