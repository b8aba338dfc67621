# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The calls that use a key."""
import re
import secrets
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, keywrap, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, mldsa, mlkem, rsa, x25519
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes, PublicKeyTypes
from cryptography.hazmat.primitives.serialization import Encoding

from . import _algorithms as algorithms
from ._effects import Answer, Flow
from ._models import KeyInfo, KeyVersion, decode, encode, typed
from ._operations import done, key_info, key_path
from ._session import Session
from .errors import InvalidArgument, InvalidCiphertext, KeyRetired, KeySuspended, NotFound, Unsuitable

Buffer = bytes | bytearray | memoryview
# Approvers can be shown this much, so longer messages are hashed.
LONGEST_MESSAGE = 64 * 1024
# In base64, this still fits a JSON body.
LONGEST_IN_JSON = 512 * 1024
CIPHERTEXT = re.compile(r"((?:fhsm|vault):v([1-9][0-9]{0,8}):)([A-Za-z0-9+/]*={0,2})")
PEM = "application/x-pem-file"
WITH_PUBLIC_KEY = ("ec:", "rsa:", "ed25519", "x25519", "ml-dsa:", "ml-kem:")
IMPORTABLE: dict[str, Any] = {
    "rsa": rsa.RSAPrivateKey, "ec": ec.EllipticCurvePrivateKey, "ed25519": ed25519.Ed25519PrivateKey, "x25519": x25519.X25519PrivateKey,
    "ml-dsa": (mldsa.MLDSA44PrivateKey, mldsa.MLDSA65PrivateKey, mldsa.MLDSA87PrivateKey),
    "ml-kem": (mlkem.MLKEM768PrivateKey, mlkem.MLKEM1024PrivateKey),
}


@dataclass(frozen=True)
class Pinned:
    """One version of a key."""

    info: KeyInfo
    version: KeyVersion
    public_pem: bytes | None
    public: Any

    @property
    def pin(self) -> dict[str, Any]:
        return {"version": self.version.version, "id": self.version.id}

    def path(self, route: str) -> str:
        return key_path(self.info.label, route)


def as_bytes(data: Buffer, what: str) -> bytes:
    if not isinstance(data, bytes | bytearray | memoryview):
        raise InvalidArgument(f"{what} must be bytes, and not {type(data).__name__}")
    return bytes(data)


def pin(session: Session, source: Flow[KeyInfo], number: int | None = None, known: Pinned | None = None) -> Flow[Pinned]:
    """Fixes a version of the key that a call returns, by default the newest."""
    info = yield from source
    version = info.versions[-1] if number is None else next((item for item in info.versions if item.version == number), None)
    if version is None:
        raise NotFound(f"the key {info.label} has no version {number}", code="not-found", reason="not-found", effect="none")
    if known and known.version.id == version.id:
        return Pinned(info, version, known.public_pem, known.public)
    if not info.type.startswith(WITH_PUBLIC_KEY):
        return Pinned(info, version, None, None)
    answer = yield from session.call("GET", key_path(info.label, "public"), query={"version": version.version, "id": version.id},
                                     headers={"Accept": PEM})
    # `cryptography` does not have ML-KEM-512.
    return Pinned(info, version, answer.body, None if info.type == "ml-kem:512" else answer.read(serialization.load_pem_public_key))


def latest(session: Session, key: Pinned) -> Flow[Pinned]:
    return pin(session, key_info(session, key.info.label), known=key)


def _field(answer: Answer, name: str) -> bytes:
    return answer.json(lambda json: decode(json[name]))


def _message(session: Session, key: Pinned, route: str, data: Buffer, scheme: algorithms.Scheme, tag: str | None = None) -> Flow[Answer]:
    message, how = as_bytes(data, "the data"), {"algorithm": scheme.name, **key.pin}
    if scheme.hash and scheme.is_prehashed:
        if len(message) != scheme.hash.digest_size:
            raise InvalidArgument(f"a {scheme.hash.name} digest has {scheme.hash.digest_size} bytes, and not {len(message)}")
        what = {"digest": encode(message)}
    elif len(message) <= LONGEST_MESSAGE:
        what = {"data": encode(message)}
    elif scheme.hash:
        digest = hashes.Hash(scheme.hash)
        digest.update(message)
        what = {"digest": encode(digest.finalize())}
    else:
        return session.call("POST", key.path(route), message, query=how, headers={"FerroHSM-Signature": tag})
    return session.call("POST", key.path(route), {**what, **how, "signature": tag})


def sign(session: Session, key: Pinned, data: Buffer, *parameters: object) -> Flow[bytes]:
    return _field((yield from _message(session, key, "sign", data, algorithms.signature(key.info.type, *parameters))), "signature")


def sign_mu(session: Session, key: Pinned, mu: Buffer) -> Flow[bytes]:
    return _field((yield from session.call("POST", key.path("sign"), {"mu": encode(as_bytes(mu, "mu")), **key.pin})), "signature")


def verify(session: Session, key: Pinned, signature: Buffer, data: Buffer, *parameters: object) -> Flow[None]:
    if key.public:
        key.public.verify(signature, data, *parameters)
        return
    scheme = algorithms.signature(key.info.type, *parameters)
    tag = as_bytes(signature, "the signature")
    if len(tag) * 8 != int(scheme.name[2:]):
        raise InvalidSignature
    answer = yield from _message(session, key, "verify", data, scheme, encode(tag))
    if not answer.json(lambda json: typed(json["valid"], bool)):
        raise InvalidSignature


def _associated(data: Buffer | None) -> str | None:
    return encode(as_bytes(data, "the associated data")) if data else None


def _ciphertext(json: Any) -> str:
    found = CIPHERTEXT.fullmatch(json["ciphertext"])
    if not found or not found[3] or len(found[3]) % 4:
        raise ValueError("no ciphertext")
    return found[0]


def _require(key: Pinned, use: str) -> None:
    """What is encrypted here, without the service, must be something that the service will decrypt."""
    name, state = f"version {key.version.version} of the key {key.info.label}", key.version.state
    if use not in key.info.usage:
        raise InvalidArgument(f"{name} was not created with usage={use!r}")
    if state != "active":
        kind = {"retired": KeyRetired, "suspended": KeySuspended}.get(state, Unsuitable)
        raise kind(f"{name} is {state}", code="unsuitable", reason=f"key-{state}", effect="none")


def encrypt(session: Session, key: Pinned, plaintext: Buffer, associated_data: Buffer | None) -> Flow[str]:
    data, associated = as_bytes(plaintext, "the plaintext"), _associated(associated_data)
    if isinstance(key.public, rsa.RSAPublicKey):
        newest = yield from latest(session, key)
        _require(newest, "encrypt")
        if isinstance(newest.public, rsa.RSAPublicKey):
            if len(data) > (longest := newest.public.key_size // 8 - 66):
                raise InvalidArgument(f"this RSA key encrypts at most {longest} bytes: use encrypt_stream")
            return f"fhsm:v{newest.version.version}:{encode(newest.public.encrypt(data, algorithms.oaep(bytes(associated_data or b''))))}"
    if len(data) > LONGEST_IN_JSON:
        answer = yield from session.call("POST", key.path("encrypt"), data, headers={"FerroHSM-Associated-Data": associated})
    else:
        answer = yield from session.call("POST", key.path("encrypt"), {"plaintext": encode(data), "associatedData": associated})
    return answer.json(_ciphertext)


def _parsed(ciphertext: str) -> re.Match[str]:
    if not isinstance(ciphertext, str):
        raise InvalidArgument(f"the ciphertext must be the string that encrypt returned, and not {type(ciphertext).__name__}")
    found = CIPHERTEXT.fullmatch(ciphertext.strip())
    if not found or len(found[3]) % 4:
        raise InvalidCiphertext("a ciphertext must look like fhsm:v1:BASE64", effect="none")
    return found


def decrypt(session: Session, key: Pinned, ciphertext: str, associated_data: Buffer | None, id: str | None = None) -> Flow[bytes]:
    found, associated = _parsed(ciphertext), _associated(associated_data)
    if len(found[3]) > LONGEST_IN_JSON * 3 // 2:
        answer = yield from session.call("POST", key.path("decrypt"), found[1].encode() + decode(found[3]),
                                         headers={"FerroHSM-Associated-Data": associated})
    else:
        answer = yield from session.call("POST", key.path("decrypt"), {"ciphertext": found[0], "associatedData": associated, "id": id})
    return _field(answer, "plaintext")


def decrypt_any(session: Session, key: Pinned, ciphertext: str | Buffer, padding: object, associated_data: Buffer | None) -> Flow[bytes]:
    if padding is None and not isinstance(ciphertext, bytes | bytearray | memoryview):
        return decrypt(session, key, ciphertext, associated_data)
    if padding is None or isinstance(ciphertext, str) or associated_data or not key.info.type.startswith("rsa"):
        raise InvalidArgument("decrypt takes either the string that encrypt returned, with associated_data=, "
                              "or the bytes that an RSA public key encrypted, with their padding")
    return decrypt(session, key, f"fhsm:v{key.version.version}:{encode(ciphertext)}", algorithms.oaep_label(padding), key.version.id)


def rewrap(session: Session, key: Pinned, ciphertext: str, associated_data: Buffer | None) -> Flow[str]:
    body = {"ciphertext": _parsed(ciphertext)[0], "associatedData": _associated(associated_data)}
    return (yield from session.call("POST", key.path("rewrap"), body)).json(_ciphertext)


def exchange(session: Session, key: Pinned, peer: PublicKeyTypes) -> Flow[bytes]:
    public = peer.public_bytes(Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo)
    return _field((yield from session.call("POST", key.path("derive"), {"publicKey": encode(public), **key.pin})), "secret")


def decapsulate(session: Session, key: Pinned, ciphertext: Buffer) -> Flow[bytes]:
    body = {"ciphertext": encode(as_bytes(ciphertext, "the ciphertext")), **key.pin}
    return _field((yield from session.call("POST", key.path("decapsulate"), body)), "secret")


def wrap(session: Session, key: Pinned, label: str, algorithm: str | None) -> Flow[bytes]:
    return _field((yield from session.call("POST", key.path("wrap"), {"key": label, "algorithm": algorithm, "id": key.version.id})),
                  "wrapped")


def unwrap(session: Session, key: Pinned, wrapped: Buffer, label: str, type: str, usage: str | None, algorithm: str | None) -> Flow[None]:
    body = {"wrapped": encode(as_bytes(wrapped, "the wrapped key")), "label": label, "type": type, "usage": usage, "algorithm": algorithm}
    done((yield from session.call("POST", key.path("unwrap"), {**body, **key.pin})))


def import_key(session: Session, key: Pinned, material: PrivateKeyTypes | Buffer, label: str, type: str | None,
               usage: str | None) -> Flow[None]:
    if not isinstance(key.public, rsa.RSAPublicKey) or "unwrap" not in key.info.usage:
        raise InvalidArgument(f"importing needs an RSA key that was created with usage='unwrap', and {key.info.label} is none")
    if isinstance(material, bytes | bytearray | memoryview):
        if type not in ("aes", "hmac"):
            raise InvalidArgument("bytes need type='aes' or type='hmac'. Load a private key with cryptography, and pass that")
        plain = bytes(material)
    else:
        actual = next((name for name, classes in IMPORTABLE.items() if isinstance(material, classes)), None)
        if actual is None or type not in (None, actual):
            raise InvalidArgument(f"{material.__class__.__name__} cannot be imported" + (f" as {type}" if type else ""))
        type, plain = actual, material.private_bytes(Encoding.DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    if not plain:
        raise InvalidArgument("the key is empty")
    ephemeral = secrets.token_bytes(32)
    wrapped = key.public.encrypt(ephemeral, algorithms.oaep(b"")) + keywrap.aes_key_wrap_with_padding(ephemeral, plain)
    return unwrap(session, key, wrapped, label, type, usage, "RSA-AES-KWP")


def request_certificate(session: Session, key: Pinned, subject: str | x509.Name,
                        dns_names: Iterable[str]) -> Flow[x509.CertificateSigningRequest]:
    if isinstance(dns_names, str):
        raise InvalidArgument(f"dns_names must be a list, such as [{dns_names!r}]")
    body = {"subject": subject if isinstance(subject, str) else subject.rfc4514_string(), "dnsNames": list(dns_names) or None}
    answer = yield from session.call("POST", key.path("csr"), {**body, "id": key.version.id}, headers={"Accept": PEM})
    return answer.read(x509.load_pem_x509_csr)


def certificates(session: Session, key: Pinned) -> Flow[list[x509.Certificate]]:
    answer = yield from session.call("GET", key.path("certificate"), query=key.pin, headers={"Accept": PEM})
    return answer.read(x509.load_pem_x509_certificates)


def set_certificates(session: Session, key: Pinned, chain: Sequence[x509.Certificate]) -> Flow[None]:
    pem = b"".join(certificate.public_bytes(Encoding.PEM) for certificate in chain)
    done((yield from session.call("PUT", key.path("certificate"), pem, query=key.pin, headers={"Content-Type": PEM})))


def remove_certificate(session: Session, key: Pinned) -> Flow[None]:
    done((yield from session.call("DELETE", key.path("certificate"), query=key.pin)))
