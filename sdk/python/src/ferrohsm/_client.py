# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The client for code that blocks, and the settings that it shares with `AsyncClient`."""
import copy
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, Self, overload

from . import _credentials as credentials
from . import _keys as keys
from . import _models as models
from . import _operations as operations
from . import _settings as settings
from . import _uses as uses
from ._approvals import Call
from ._effects import Clock, Flow
from ._health import Health
from ._models import ApprovalRequest, Explanation, Identity, Jwt, JwtCheck, KeyInfo
from ._operations import StateChange
from ._session import Session
from ._settings import File
from ._transport import Transport
from .errors import InvalidArgument, InvalidSettings


class BaseClient:
    """The settings of `Client` and `AsyncClient`."""

    def __init__(self, url: str | Sequence[str], *, credential: str | Callable[[], Any] | None = None, credential_file: File | None = None,
                 ca_file: File | None = None, client_cert: File | None = None, client_key: File | None = None, timeout: float = 30,
                 approval_wait: float = 0, purpose: str | None = None, max_concurrent_calls: int = 32, breaker: bool = True,
                 clock: Clock | None = None) -> None:
        """Checks the settings. The first call connects.

        Args:
            url: The service's address, or several that serve the same store. Plain HTTP works with loopback only.
            credential: An API token or a JWT, or a function that returns one. The function is called again after three
                quarters of a JWT's life, and when the service refuses the credential.
            credential_file: A file with an API token or a JWT, which is read again when it changes.
            ca_file: The service's CA or its self-signed certificate, in place of the system's CAs. It is read again when it changes.
            client_cert: A certificate to authenticate with, at the address of `serve.listen-mtls`. It is read again when it changes.
            client_key: Its key, unless that is in the same file.
            timeout: Seconds for a request with its repeats.
            approval_wait: Seconds that a call waits for approval before it raises `ApprovalRequired`.
            purpose: Tells approvers what the calls are for.
            max_concurrent_calls: How many calls can be in progress. Others wait for their turn, within their timeout.
            breaker: Whether to skip an address for a while after five failures in a row.
            clock: Replaces the time, in tests.

        Raises:
            InvalidSettings: An address is malformed, a file cannot be read, or there is no credential.
        """
        clock, addresses = clock or Clock(), settings.addresses(url)
        if client_cert and any(address.scheme != "https" for address in addresses):
            raise InvalidSettings("a client certificate needs an https:// address: that of serve.listen-mtls")
        if not isinstance(max_concurrent_calls, int) or max_concurrent_calls < 1:
            raise InvalidSettings("max_concurrent_calls must be 1 or more")
        self._session = Session(Health(addresses, clock, breaker), clock, settings.Options(timeout, approval_wait, purpose))
        tls = settings.Tls(ca_file, client_cert, client_key)
        self._open(tls, credentials.choose(credential, credential_file, bool(client_cert), clock), max_concurrent_calls)

    def _open(self, tls: settings.Tls, credential: credentials.Credential, limit: int) -> None:
        raise NotImplementedError

    @classmethod
    def from_env(cls, **overrides: Any) -> Self:
        """Reads FERROHSM_URL, FERROHSM_CA_FILE, FERROHSM_CREDENTIAL_FILE, FERROHSM_CLIENT_CERT and FERROHSM_CLIENT_KEY.

        Arguments of the constructor replace or add to them. Separate several addresses with commas or spaces.
        """
        return cls(**settings.from_environment(overrides))

    def with_options(self, *, timeout: float | None = None, approval_wait: float | None = None, purpose: str | None = None) -> Self:
        """Returns a client with other options. It shares this one's connections, so closing either closes both."""
        other = copy.copy(self)
        other._session = self._session.with_options(timeout=timeout, approval_wait=approval_wait, purpose=purpose)
        return other

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {', '.join(map(str, self._session.health.addresses))}>"


class Client(BaseClient):
    """A client of FerroHSM's HTTP service. Make one, share it between threads, and close it at the end. It starts no threads.

    Any call that the policy holds back raises `ApprovalRequired`, unless the client has `approval_wait`.
    """

    def _open(self, tls: settings.Tls, credential: credentials.Credential, limit: int) -> None:
        self._transport = Transport(tls, credential, self._session.clock, limit)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def close(self) -> None:
        """Closes the connections. The client's keys then no longer work."""
        self._transport.close()

    def _run[T](self, flow: Flow[T]) -> T:
        return self._transport.run(Call(self._session, flow, self._transport.run).start())

    def _key(self, source: Flow[KeyInfo], version: int | None = None) -> Any:
        return self._run(keys.build(self._session, self._transport, uses.pin(self._session, source, version)))

    def _pages[T](self, path: str, query: dict[str, Any], read: Callable[[Any], T]) -> Iterator[T]:
        while True:
            items, query["cursor"] = self._run(operations.page(self._session, path, query, read))
            yield from items
            if not query["cursor"]:
                return

    def whoami(self) -> Identity:
        """Returns the client's name and rights."""
        return self._run(operations.whoami(self._session))

    @overload
    def key[K: keys.Key](self, label: str, kind: type[K], *, version: int | None = None) -> K: ...
    @overload
    def key(self, label: str, *, version: int | None = None) -> Any: ...

    def key[K: keys.Key](self, label: str, kind: type[K] | None = None, *, version: int | None = None) -> Any:
        """Returns a version of a key, by default the newest, as the subclass of `Key` for its type.

        With a `kind`, such as `ECKey`, any other type is refused, and type checkers know the result.
        """
        key = self._key(operations.key_info(self._session, label), version)
        if kind and not isinstance(key, kind):
            raise InvalidArgument(f"the key {label} has the type {key.type}, and so is no {kind.__name__}")
        return key

    def key_info(self, label: str) -> KeyInfo:
        """Returns a key's type, tags and versions."""
        return self._run(operations.key_info(self._session, label))

    def find_key(self, id: str) -> KeyInfo | None:
        """Returns the key that has a version with this id, whatever its label is now."""
        return self._run(operations.find_key(self._session, id))

    def list_keys(self, *, label: str | None = None, type: str | None = None, tag: str | None = None,
                  search: str | None = None) -> Iterator[KeyInfo]:
        """Iterates over the client's keys. In `label` and `type`, * matches any characters."""
        return self._pages("keys", {"label": label, "type": type, "tag": tag, "search": search}, models.key_info)

    def create_key(self, label: str, type: str, *, usage: str | Iterable[str] | None = None, tags: Iterable[str] | None = None) -> Any:
        """Generates a key, and returns it as `key` does.

        Args:
            label: Its name. `Conflict` is raised if that is taken.
            type: Such as "ec:P-256", "rsa:3072", "ed25519", "x25519", "ml-dsa:65", "ml-kem:768", "aes:256" or "hmac:256".
            usage: "sign", "encrypt", "unwrap", "derive" or "decapsulate", if not the type's first.
            tags: The tags by which the policy's rules select it.
        """
        return self._key(operations.create_key(self._session, label, type, usage, tags))

    def rotate(self, label: str, *, if_match: str | None = None) -> Any:
        """Adds a version, and returns it. The older ones are retired: they only decrypt and verify."""
        return self._key(operations.rotate(self._session, label, if_match))

    def edit_key(self, label: str, *, new_label: str | None = None, tags: Iterable[str] | None = None, if_match: str | None = None) -> None:
        """Renames a key, or replaces all of its tags."""
        self._run(operations.edit_key(self._session, label, new_label, tags, if_match))

    def change_state(self, label: str, action: StateChange, *, version: int | None = None, reason: str | None = None,
                     if_match: str | None = None) -> None:
        """Suspends, resumes, retires, trashes or restores one version, or all to which the action applies."""
        self._run(operations.change_state(self._session, label, action, version, reason, if_match))

    def suspend(self, label: str, *, reason: str | None = None) -> KeyInfo:
        """Stops every active version at once. Unlike `change_state`, this never waits for approval."""
        return self._run(operations.suspend(self._session, label, reason))

    def destroy(self, label: str, version: int, *, id: str | None = None, if_match: str | None = None) -> None:
        """Destroys one version; the newest must go last. With its `id`, another key under the same label is left alone."""
        self._run(operations.destroy(self._session, label, version, id, if_match))

    def explain(self, label: str, operation: str = "sign", *, algorithm: str | None = None) -> Explanation:
        """Says what the policy would do with a call, without making it."""
        return self._run(operations.explain(self._session, label, operation, algorithm))

    def list_requests(self, *, state: str | None = None) -> Iterator[ApprovalRequest]:
        """Iterates over the client's open approval requests, or those that are "pending" or "approved"."""
        return self._pages("requests", {"state": state}, models.approval_request)

    def request(self, id: str) -> ApprovalRequest:
        """Returns an approval request, open or closed."""
        return self._run(operations.request(self._session, id))

    def withdraw(self, id: str) -> ApprovalRequest:
        """Closes one of the client's own approval requests."""
        return self._run(operations.withdraw(self._session, id))

    def issue_jwt(self, issuer: str, *, subject: str | None = None, audience: str | None = None, lifetime: int | None = None,
                  claims: Mapping[str, Any] | None = None) -> Jwt:
        """Gets a JWT from one of the service's issuers. The lifetime is in seconds, and 300 by default."""
        return self._run(operations.issue_jwt(self._session, issuer, subject, audience, lifetime, claims))

    def verify_jwt(self, issuer: str, token: str, *, audience: str | None = None) -> JwtCheck:
        """Has an issuer check a JWT. An invalid one raises nothing, but gives a result that is false."""
        return self._run(operations.verify_jwt(self._session, issuer, token, audience))
