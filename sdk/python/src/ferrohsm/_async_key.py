# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Keys of an `AsyncClient`."""
import asyncio
from collections.abc import Iterable, Sequence
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.padding import AsymmetricPadding
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes, PublicKeyTypes

from . import _files as file_sets
from . import _streams as streams
from . import _uses as uses
from ._approvals import Call
from ._async_transport import AsyncTransport
from ._effects import Flow
from ._keys import KeyDescription
from ._session import Session
from ._streams import Source, Target
from ._uses import Buffer, Pinned


class AsyncKey(KeyDescription):
    """One version of a key of any type, with the methods of all subclasses of `Key`.

    It extends none of `cryptography`'s classes, because the code that takes those cannot await.
    """

    def __init__(self, session: Session, transport: AsyncTransport, pinned: Pinned) -> None:
        self._session, self._transport, self._pinned = session, transport, pinned

    async def _run[T](self, flow: Flow[T]) -> T:
        return await self._transport.run(Call(self._session, flow, self._transport.run).start())

    def public_key(self) -> Any:
        """The public key as an object of `cryptography`, which works without the service."""
        return self._public()

    async def latest(self) -> AsyncKey:
        """Returns the newest version of the key that has this label now."""
        return await self._run(build(self._session, self._transport, uses.latest(self._session, self._pinned)))

    def with_options(self, *, timeout: float | None = None, approval_wait: float | None = None, purpose: str | None = None) -> AsyncKey:
        """Returns the same version with other options, which are those of `AsyncClient`."""
        session = self._session.with_options(timeout=timeout, approval_wait=approval_wait, purpose=purpose)
        return AsyncKey(session, self._transport, self._pinned)

    async def sign(self, data: Buffer, *parameters: object) -> bytes:
        """Signs. The parameters are `ec.ECDSA(hash)` for EC, a padding and a hash for RSA, a hash for HMAC, and otherwise none."""
        return await self._run(uses.sign(self._session, self._pinned, data, *parameters))

    async def sign_files(self, files: file_sets.Files, format: file_sets.Format = "bare", *, hash: file_sets.Hash | None = None,
                         pss: bool = False) -> dict[str, bytes]:
        """Signs up to 1,000 files with one approval, or none of them. They are read in another thread."""
        body = await asyncio.to_thread(file_sets.describe, self._pinned, files, format, hash, pss)
        return await self._run(file_sets.sign(self._session, self._pinned, body))

    async def verify(self, signature: Buffer, data: Buffer, *parameters: object) -> None:
        """Raises `cryptography.exceptions.InvalidSignature` unless this version signed the data. Only HMAC needs the service."""
        await self._run(uses.verify(self._session, self._pinned, signature, data, *parameters))

    async def encrypt(self, plaintext: Buffer, *, associated_data: Buffer | None = None) -> str:
        """Encrypts with the newest version, whichever this object has, and returns a string like "fhsm:v1:…"."""
        return await self._run(uses.encrypt(self._session, self._pinned, plaintext, associated_data))

    async def decrypt(self, ciphertext: Buffer | str, padding: AsymmetricPadding | None = None, *,
                      associated_data: Buffer | None = None) -> bytes:
        """Decrypts the string that `encrypt` returned, or bytes that were encrypted for this version with RSA-OAEP and SHA-256."""
        return await self._run(uses.decrypt_any(self._session, self._pinned, ciphertext, padding, associated_data))

    async def rewrap(self, ciphertext: str, *, associated_data: Buffer | None = None) -> str:
        """Moves a ciphertext to the newest version, without showing the plaintext."""
        return await self._run(uses.rewrap(self._session, self._pinned, ciphertext, associated_data))

    async def encrypt_stream(self, source: Source, target: Target, *, associated_data: Buffer | None = None) -> None:
        """Encrypts any amount of data in constant memory. The streams' `read` and `write` can be async."""
        await self._run(streams.encrypt(self._session, self._pinned, source, target, associated_data))

    async def decrypt_stream(self, source: Source, target: Target, *, associated_data: Buffer | None = None) -> None:
        """Decrypts a stream. Each part is verified before it is written, but only a normal return says that the data is complete."""
        await self._run(streams.decrypt(self._session, self._pinned, source, target, associated_data))

    async def exchange(self, peer_public_key: PublicKeyTypes) -> bytes:
        """Returns the raw shared secret of ECDH or X25519, which needs a KDF."""
        return await self._run(uses.exchange(self._session, self._pinned, peer_public_key))

    async def decapsulate(self, ciphertext: Buffer) -> bytes:
        """Returns the shared secret of ML-KEM."""
        return await self._run(uses.decapsulate(self._session, self._pinned, ciphertext))

    async def wrap(self, label: str, *, algorithm: str | None = None) -> bytes:
        """Exports the extractable key `label` under this one."""
        return await self._run(uses.wrap(self._session, self._pinned, label, algorithm))

    async def unwrap(self, wrapped: Buffer, label: str, type: str, *, usage: str | None = None, algorithm: str | None = None) -> None:
        """Imports a key that is wrapped under this version."""
        await self._run(uses.unwrap(self._session, self._pinned, wrapped, label, type, usage, algorithm))

    async def import_key(self, key: PrivateKeyTypes | Buffer, label: str, *, type: str | None = None, usage: str | None = None) -> None:
        """Imports a private key of `cryptography`, or the bytes of an "aes" or "hmac" key, with this RSA key for unwrapping."""
        await self._run(uses.import_key(self._session, self._pinned, key, label, type, usage))

    async def request_certificate(self, subject: str | x509.Name, dns_names: Iterable[str] = ()) -> x509.CertificateSigningRequest:
        """Signs a certificate request."""
        return await self._run(uses.request_certificate(self._session, self._pinned, subject, dns_names))

    async def certificates(self) -> list[x509.Certificate]:
        """Returns this version's certificate, followed by its issuers."""
        return await self._run(uses.certificates(self._session, self._pinned))

    async def set_certificates(self, chain: Sequence[x509.Certificate]) -> None:
        """Stores this version's certificate and its issuers."""
        await self._run(uses.set_certificates(self._session, self._pinned, chain))

    async def remove_certificate(self) -> None:
        """Removes this version's certificate."""
        await self._run(uses.remove_certificate(self._session, self._pinned))


def build(session: Session, transport: AsyncTransport, flow: Flow[Pinned]) -> Flow[AsyncKey]:
    return AsyncKey(session, transport, (yield from flow))
