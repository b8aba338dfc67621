# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Keys of a `Client`. The private ones extend `cryptography`'s classes, and so work wherever those do."""
from collections.abc import Iterable, Sequence
from typing import Any, NoReturn, Self

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, mldsa, mlkem, rsa, x25519
from cryptography.hazmat.primitives.asymmetric.padding import AsymmetricPadding
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes

from . import _files as file_sets
from . import _streams as streams
from . import _uses as uses
from ._approvals import Call
from ._effects import Flow
from ._models import KeyInfo
from ._session import Session
from ._streams import Source, Target
from ._transport import Transport
from ._uses import Buffer, Pinned
from .errors import InvalidArgument, NotExportable


class KeyDescription:
    """What `Key` and `AsyncKey` know without a call."""

    _pinned: Pinned

    @property
    def label(self) -> str:
        """The key's name."""
        return self._pinned.info.label

    @property
    def type(self) -> str:
        """Such as "ec:P-256" or "aes:256"."""
        return self._pinned.info.type

    @property
    def version(self) -> int:
        """The version that this object signs with. It never changes."""
        return self._pinned.version.version

    @property
    def id(self) -> str:
        """The version's id, which tells it from that of another key with the same label."""
        return self._pinned.version.id

    @property
    def info(self) -> KeyInfo:
        """The key as it was when this object was made."""
        return self._pinned.info

    def public_pem(self) -> bytes:
        """This version's public key in PEM."""
        if self._pinned.public_pem is None:
            raise InvalidArgument(f"a key of type {self.type} has no public key")
        return self._pinned.public_pem

    def _public(self) -> Any:
        if self._pinned.public is None:
            self.public_pem()
            raise InvalidArgument(f"cryptography has no class for {self.type}: use public_pem")
        return self._pinned.public

    def __repr__(self) -> str:
        return f"<{self.__class__.__name__} {self.label!r} {self.type} version {self.version}>"


class Key(KeyDescription):
    """One version of a key in the HSM, from `Client.key`. Threads can share it."""

    def __init__(self, session: Session, transport: Transport, pinned: Pinned) -> None:
        self._session, self._transport, self._pinned = session, transport, pinned

    def _run[T](self, flow: Flow[T]) -> T:
        return self._transport.run(Call(self._session, flow, self._transport.run).start())

    def latest(self) -> Any:
        """Returns the newest version of the key that has this label now."""
        return self._run(build(self._session, self._transport, uses.latest(self._session, self._pinned)))

    def with_options(self, *, timeout: float | None = None, approval_wait: float | None = None, purpose: str | None = None) -> Self:
        """Returns the same version with other options, which are those of `Client`."""
        session = self._session.with_options(timeout=timeout, approval_wait=approval_wait, purpose=purpose)
        return self.__class__(session, self._transport, self._pinned)

    def __copy__(self) -> Self:
        return self

    def __deepcopy__(self, memo: dict[Any, Any]) -> Self:
        return self


class _PrivateKey(Key):
    def private_bytes(self, *args: Any, **kwargs: Any) -> NoReturn:
        """Raises `NotExportable`."""
        raise NotExportable(f"the key {self.label} cannot leave the HSM")

    private_bytes_raw = private_numbers = private_bytes

    def sign_files(self, files: file_sets.Files, format: file_sets.Format = "bare", *, hash: file_sets.Hash | None = None,
                   pss: bool = False) -> dict[str, bytes]:
        """Signs up to 1,000 files with one approval, or none of them, and returns the content of each one's signature file.

        `files` has the path for each name that approvers see. Files for bare EC and RSA signatures are hashed here, and so are
        those for ML-DSA if they have more than 2 MiB together. The others are sent whole, and are limited to that.
        """
        return self._run(file_sets.sign(self._session, self._pinned, file_sets.describe(self._pinned, files, format, hash, pss)))

    def request_certificate(self, subject: str | x509.Name, dns_names: Iterable[str] = ()) -> x509.CertificateSigningRequest:
        """Signs a certificate request. The subject is a `Name`, or a string such as "CN=example.org,O=Example"."""
        return self._run(uses.request_certificate(self._session, self._pinned, subject, dns_names))

    def certificates(self) -> list[x509.Certificate]:
        """Returns this version's certificate, followed by its issuers."""
        return self._run(uses.certificates(self._session, self._pinned))

    def set_certificates(self, chain: Sequence[x509.Certificate]) -> None:
        """Stores this version's certificate and its issuers, where PKCS#11 and Java programs find them too."""
        self._run(uses.set_certificates(self._session, self._pinned, chain))

    def remove_certificate(self) -> None:
        """Removes this version's certificate."""
        self._run(uses.remove_certificate(self._session, self._pinned))


class _EncryptionKey(Key):
    def encrypt(self, plaintext: Buffer, *, associated_data: Buffer | None = None) -> str:
        """Encrypts with the newest version, whichever this object has, and returns a string like "fhsm:v1:…".

        The associated data is not encrypted or stored, and is needed again to decrypt.
        """
        return self._run(uses.encrypt(self._session, self._pinned, plaintext, associated_data))

    def rewrap(self, ciphertext: str, *, associated_data: Buffer | None = None) -> str:
        """Moves a ciphertext to the newest version, without showing the plaintext."""
        return self._run(uses.rewrap(self._session, self._pinned, ciphertext, associated_data))

    def encrypt_stream(self, source: Source, target: Target, *, associated_data: Buffer | None = None) -> None:
        """Encrypts any amount of data in constant memory, with one use of the key. `ferrohsm key decrypt` reads the result."""
        self._run(streams.encrypt(self._session, self._pinned, source, target, associated_data))

    def decrypt_stream(self, source: Source, target: Target, *, associated_data: Buffer | None = None) -> None:
        """Decrypts what `encrypt_stream`, another SDK or `ferrohsm key encrypt` has written.

        Each part is verified before it is written, but only a normal return says that the data is complete.

        Raises:
            InvalidCiphertext: The stream is damaged or cut off, or has another key or other associated data.
            ApprovalRequired: Keep both streams open, and `result` goes on from here.
        """
        self._run(streams.decrypt(self._session, self._pinned, source, target, associated_data))

    def wrap(self, label: str, *, algorithm: str | None = None) -> bytes:
        """Exports the extractable key `label` under this one. For a private key under an RSA key, the algorithm is "RSA-AES-KWP"."""
        return self._run(uses.wrap(self._session, self._pinned, label, algorithm))

    def unwrap(self, wrapped: Buffer, label: str, type: str, *, usage: str | None = None, algorithm: str | None = None) -> None:
        """Imports a key that is wrapped under this version. The type has no size: "aes", "ec", "rsa" and so on."""
        self._run(uses.unwrap(self._session, self._pinned, wrapped, label, type, usage, algorithm))


class AESKey(_EncryptionKey):
    """An AES key, which encrypts with GCM or wraps other keys."""

    def decrypt(self, ciphertext: str, *, associated_data: Buffer | None = None) -> bytes:
        """Decrypts what `encrypt` returned, with the version that it names."""
        return self._run(uses.decrypt(self._session, self._pinned, ciphertext, associated_data))


class HMACKey(Key):
    """A key for HMAC with SHA-256, SHA-384 or SHA-512."""

    def sign(self, data: Buffer, algorithm: hashes.HashAlgorithm) -> bytes:
        """Returns the tag."""
        return self._run(uses.sign(self._session, self._pinned, data, algorithm))

    def verify(self, signature: Buffer, data: Buffer, algorithm: hashes.HashAlgorithm) -> None:
        """Raises `cryptography.exceptions.InvalidSignature` unless this version made the tag for the data."""
        self._run(uses.verify(self._session, self._pinned, signature, data, algorithm))


class ECKey(_PrivateKey, ec.EllipticCurvePrivateKey):
    """A key on P-256, P-384, P-521 or secp256k1."""

    def public_key(self) -> ec.EllipticCurvePublicKey:
        """The public key, which verifies without the service."""
        public: ec.EllipticCurvePublicKey = self._public()
        return public

    @property
    def curve(self) -> ec.EllipticCurve:
        """The key's curve."""
        return self.public_key().curve

    @property
    def key_size(self) -> int:
        """The curve's size in bits."""
        return self.curve.key_size

    def sign(self, data: Buffer, signature_algorithm: ec.EllipticCurveSignatureAlgorithm) -> bytes:
        """Signs with `ec.ECDSA` and SHA-256, SHA-384 or SHA-512, also prehashed. The signature is DER."""
        return self._run(uses.sign(self._session, self._pinned, data, signature_algorithm))

    def exchange(self, algorithm: ec.ECDH, peer_public_key: ec.EllipticCurvePublicKey) -> bytes:
        """Returns the raw shared secret, which needs a KDF. The key must have the usage "derive"."""
        if not isinstance(algorithm, ec.ECDH):
            raise InvalidArgument("the algorithm must be ec.ECDH()")
        return self._run(uses.exchange(self._session, self._pinned, peer_public_key))


class RSAKey(_PrivateKey, _EncryptionKey, rsa.RSAPrivateKey):
    """An RSA key. Its usage says whether it signs, decrypts or imports. `encrypt` uses the public key, and needs no right."""

    def public_key(self) -> rsa.RSAPublicKey:
        """The public key, which verifies and encrypts without the service."""
        public: rsa.RSAPublicKey = self._public()
        return public

    @property
    def key_size(self) -> int:
        """The size of the modulus in bits."""
        return self.public_key().key_size

    def sign(self, data: Buffer, padding: AsymmetricPadding, algorithm: Any) -> bytes:
        """Signs with `PKCS1v15`, or `PSS` with a salt as long as the hash. That is SHA-256, SHA-384 or SHA-512, also prehashed."""
        return self._run(uses.sign(self._session, self._pinned, data, padding, algorithm))

    def decrypt(self, ciphertext: Buffer | str, padding: AsymmetricPadding | None = None, *,
                associated_data: Buffer | None = None) -> bytes:
        """Decrypts the string that `encrypt` returned, or bytes that were encrypted for this version with OAEP and SHA-256."""
        return self._run(uses.decrypt_any(self._session, self._pinned, ciphertext, padding, associated_data))

    def import_key(self, key: PrivateKeyTypes | Buffer, label: str, *, type: str | None = None, usage: str | None = None) -> None:
        """Imports a private key of `cryptography`, or the bytes of a key whose type is "aes" or "hmac".

        This key must have the usage "unwrap". The new one gets its tags, and can never be exported.
        """
        self._run(uses.import_key(self._session, self._pinned, key, label, type, usage))


class Ed25519Key(_PrivateKey, ed25519.Ed25519PrivateKey):
    """An Ed25519 key."""

    def public_key(self) -> ed25519.Ed25519PublicKey:
        """The public key, which verifies without the service."""
        public: ed25519.Ed25519PublicKey = self._public()
        return public

    def sign(self, data: Buffer) -> bytes:
        """Signs the data, all of which is sent to the service."""
        return self._run(uses.sign(self._session, self._pinned, data))


class X25519Key(_PrivateKey, x25519.X25519PrivateKey):
    """An X25519 key."""

    def public_key(self) -> x25519.X25519PublicKey:
        """The public key, for the peer."""
        public: x25519.X25519PublicKey = self._public()
        return public

    def exchange(self, peer_public_key: x25519.X25519PublicKey) -> bytes:
        """Returns the raw shared secret, which needs a KDF."""
        return self._run(uses.exchange(self._session, self._pinned, peer_public_key))


class MLDSAKey(_PrivateKey):
    """An ML-DSA key. It is also an instance of `cryptography`'s class for its parameter set."""

    def public_key(self) -> Any:
        """The public key, which verifies without the service."""
        return self._public()

    def sign(self, data: Buffer, context: Buffer | None = None) -> bytes:
        """Signs the data, all of which is sent to the service. The context must be empty."""
        return self._run(uses.sign(self._session, self._pinned, data, context))

    def sign_mu(self, mu: Buffer) -> bytes:
        """Signs the 64 bytes of an external mu, which stands for a message of any size."""
        return self._run(uses.sign_mu(self._session, self._pinned, mu))


class MLKEMKey(_PrivateKey):
    """An ML-KEM key. Except for ML-KEM-512, it is also an instance of `cryptography`'s class for its parameter set."""

    def public_key(self) -> Any:
        """The public key, which encapsulates without the service."""
        return self._public()

    def decapsulate(self, ciphertext: Buffer) -> bytes:
        """Returns the shared secret of 32 bytes."""
        return self._run(uses.decapsulate(self._session, self._pinned, ciphertext))


class _MLDSA44Key(MLDSAKey, mldsa.MLDSA44PrivateKey): ...
class _MLDSA65Key(MLDSAKey, mldsa.MLDSA65PrivateKey): ...
class _MLDSA87Key(MLDSAKey, mldsa.MLDSA87PrivateKey): ...
class _MLKEM768Key(MLKEMKey, mlkem.MLKEM768PrivateKey): ...
class _MLKEM1024Key(MLKEMKey, mlkem.MLKEM1024PrivateKey): ...


CLASSES: dict[str, type[Key]] = {
    "aes": AESKey, "hmac": HMACKey, "ec": ECKey, "rsa": RSAKey, "ed25519": Ed25519Key, "x25519": X25519Key,
    "ml-dsa:44": _MLDSA44Key, "ml-dsa:65": _MLDSA65Key, "ml-dsa:87": _MLDSA87Key,
    "ml-kem": MLKEMKey, "ml-kem:768": _MLKEM768Key, "ml-kem:1024": _MLKEM1024Key,
}


def build(session: Session, transport: Transport, flow: Flow[Pinned]) -> Flow[Key]:
    pinned = yield from flow
    kind = CLASSES.get(pinned.info.type) or CLASSES.get(pinned.info.type.split(":")[0], Key)
    return kind(session, transport, pinned)
