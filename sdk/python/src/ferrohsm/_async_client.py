# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The client for asyncio."""
from collections.abc import AsyncIterator, Callable, Iterable, Mapping
from typing import Any, Self

from . import _async_key as async_key
from . import _models as models
from . import _operations as operations
from . import _uses as uses
from ._approvals import Call
from ._async_key import AsyncKey
from ._async_transport import AsyncTransport
from ._client import BaseClient
from ._credentials import Credential
from ._effects import Flow
from ._models import ApprovalRequest, Explanation, Identity, Jwt, JwtCheck, KeyInfo
from ._operations import StateChange
from ._settings import Tls


class AsyncClient(BaseClient):
    """`Client` with methods to await, for tasks. Cancelling a task ends its call at once.

    Each event loop has its own connections, which are closed when it ends.
    A credential function can be async; any other is called in a worker thread.
    """

    def _open(self, tls: Tls, credential: Credential, limit: int) -> None:
        self._transport = AsyncTransport(tls, credential, self._session.clock, limit)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *error: object) -> None:
        await self.close()

    async def close(self) -> None:
        """Closes the connections. The client's keys then no longer work."""
        await self._transport.close()

    async def _run[T](self, flow: Flow[T]) -> T:
        return await self._transport.run(Call(self._session, flow, self._transport.run).start())

    async def _key(self, source: Flow[KeyInfo], version: int | None = None) -> AsyncKey:
        return await self._run(async_key.build(self._session, self._transport, uses.pin(self._session, source, version)))

    async def _pages[T](self, path: str, query: dict[str, Any], read: Callable[[Any], T]) -> AsyncIterator[T]:
        while True:
            items, query["cursor"] = await self._run(operations.page(self._session, path, query, read))
            for item in items:
                yield item
            if not query["cursor"]:
                return

    async def whoami(self) -> Identity:
        """Returns the client's name and rights."""
        return await self._run(operations.whoami(self._session))

    async def key(self, label: str, *, version: int | None = None) -> AsyncKey:
        """Returns a version of a key, by default the newest."""
        return await self._key(operations.key_info(self._session, label), version)

    async def key_info(self, label: str) -> KeyInfo:
        """Returns a key's type, tags and versions."""
        return await self._run(operations.key_info(self._session, label))

    async def find_key(self, id: str) -> KeyInfo | None:
        """Returns the key that has a version with this id, whatever its label is now."""
        return await self._run(operations.find_key(self._session, id))

    def list_keys(self, *, label: str | None = None, type: str | None = None, tag: str | None = None,
                  search: str | None = None) -> AsyncIterator[KeyInfo]:
        """Iterates over the client's keys. In `label` and `type`, * matches any characters."""
        return self._pages("keys", {"label": label, "type": type, "tag": tag, "search": search}, models.key_info)

    async def create_key(self, label: str, type: str, *, usage: str | Iterable[str] | None = None,
                         tags: Iterable[str] | None = None) -> AsyncKey:
        """Generates a key, and returns it. `Client.create_key` describes the arguments."""
        return await self._key(operations.create_key(self._session, label, type, usage, tags))

    async def rotate(self, label: str, *, if_match: str | None = None) -> AsyncKey:
        """Adds a version, and returns it. The older ones are retired: they only decrypt and verify."""
        return await self._key(operations.rotate(self._session, label, if_match))

    async def edit_key(self, label: str, *, new_label: str | None = None, tags: Iterable[str] | None = None,
                       if_match: str | None = None) -> None:
        """Renames a key, or replaces all of its tags."""
        await self._run(operations.edit_key(self._session, label, new_label, tags, if_match))

    async def change_state(self, label: str, action: StateChange, *, version: int | None = None, reason: str | None = None,
                           if_match: str | None = None) -> None:
        """Suspends, resumes, retires, trashes or restores one version, or all to which the action applies."""
        await self._run(operations.change_state(self._session, label, action, version, reason, if_match))

    async def suspend(self, label: str, *, reason: str | None = None) -> KeyInfo:
        """Stops every active version at once. Unlike `change_state`, this never waits for approval."""
        return await self._run(operations.suspend(self._session, label, reason))

    async def destroy(self, label: str, version: int, *, id: str | None = None, if_match: str | None = None) -> None:
        """Destroys one version; the newest must go last. With its `id`, another key under the same label is left alone."""
        await self._run(operations.destroy(self._session, label, version, id, if_match))

    async def explain(self, label: str, operation: str = "sign", *, algorithm: str | None = None) -> Explanation:
        """Says what the policy would do with a call, without making it."""
        return await self._run(operations.explain(self._session, label, operation, algorithm))

    def list_requests(self, *, state: str | None = None) -> AsyncIterator[ApprovalRequest]:
        """Iterates over the client's open approval requests, or those that are "pending" or "approved"."""
        return self._pages("requests", {"state": state}, models.approval_request)

    async def request(self, id: str) -> ApprovalRequest:
        """Returns an approval request, open or closed."""
        return await self._run(operations.request(self._session, id))

    async def withdraw(self, id: str) -> ApprovalRequest:
        """Closes one of the client's own approval requests."""
        return await self._run(operations.withdraw(self._session, id))

    async def issue_jwt(self, issuer: str, *, subject: str | None = None, audience: str | None = None, lifetime: int | None = None,
                        claims: Mapping[str, Any] | None = None) -> Jwt:
        """Gets a JWT from one of the service's issuers. The lifetime is in seconds, and 300 by default."""
        return await self._run(operations.issue_jwt(self._session, issuer, subject, audience, lifetime, claims))

    async def verify_jwt(self, issuer: str, token: str, *, audience: str | None = None) -> JwtCheck:
        """Has an issuer check a JWT. An invalid one raises nothing, but gives a result that is false."""
        return await self._run(operations.verify_jwt(self._session, issuer, token, audience))
