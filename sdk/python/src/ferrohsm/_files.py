# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Signs a set of files with one approval."""
import hashlib
import os
from collections.abc import Mapping
from typing import Any, Literal, get_args

from cryptography.hazmat.primitives.asymmetric import mldsa

from ._effects import Flow
from ._models import decode, encode, typed
from ._session import Session
from ._uses import Pinned
from .errors import InvalidArgument

Files = Mapping[str, str | os.PathLike[str]]
Format = Literal["bare", "openpgp", "openpgp-binary", "openpgp-clear"]
Hash = Literal["sha256", "sha384", "sha512"]
MOST_FILES = 1000
MOST_DATA = 2 * 1024 * 1024
MU_LENGTH = 64
ML_DSA = (mldsa.MLDSA44PublicKey, mldsa.MLDSA65PublicKey, mldsa.MLDSA87PublicKey)
USUAL_HASH = {"ec:P-384": "sha384", "ec:P-521": "sha512"}


def describe(key: Pinned, files: Files, format: Format, hash: Hash | None, pss: bool) -> dict[str, Any]:
    """Reads the files. hashlib cannot export an unfinished hash, so OpenPGP needs them whole."""
    algorithm = hash or USUAL_HASH.get(key.info.type, "sha256")
    if format not in get_args(Format) or algorithm not in get_args(Hash):
        raise InvalidArgument(f"the format must be one of {get_args(Format)}, and the hash one of {get_args(Hash)}")
    if not 1 <= len(files) <= MOST_FILES:
        raise InvalidArgument(f"a set has 1 to {MOST_FILES} files, not {len(files)}")
    # Files that fit are sent whole, because approvers can then compare ordinary checksums.
    if format == "bare" and isinstance(key.public, ML_DSA) and sum(map(os.path.getsize, files.values())) > MOST_DATA:
        public_key = key.public.public_bytes_raw()
        mus = [{"name": name, "digest": encode(_mu(public_key, path))} for name, path in files.items()]
        return {"format": format, "hash": "mu", "pss": pss, "files": mus, **key.pin}
    described, room = [], MOST_DATA
    for name, path in files.items():
        with open(path, "rb") as file:
            if format == "bare" and key.info.type.startswith(("ec:", "rsa:")):
                digest = hashlib.new(algorithm)
                while part := file.read(1 << 16):
                    digest.update(part)
                described.append({"name": name, "digest": encode(digest.digest())})
            else:
                data = file.read(room + 1)
                if (room := room - len(data)) < 0:
                    raise InvalidArgument("with this key and format, the files are sent whole and can have 2 MiB together, "
                                          f"and {name} is beyond that. `ferrohsm key sign` makes detached OpenPGP signatures of any size")
                described.append({"name": name, "data": encode(data)})
    return {"format": format, "hash": algorithm, "pss": pss, "files": described, **key.pin}


def _mu(public_key: bytes, path: str | os.PathLike[str]) -> bytes:
    """The hash that pure ML-DSA signs for a message without a context (FIPS 204, section 6.2)."""
    digest = hashlib.shake_256(hashlib.shake_256(public_key).digest(MU_LENGTH) + bytes(2))
    with open(path, "rb") as file:
        while part := file.read(1 << 16):
            digest.update(part)
    return digest.digest(MU_LENGTH)


def sign(session: Session, key: Pinned, body: dict[str, Any]) -> Flow[dict[str, bytes]]:
    answer = yield from session.call("POST", key.path("sign-files"), body)
    return answer.json(lambda json: {
        file["name"]: decode(signature) for file, signature in zip(body["files"], typed(json["signatures"], list), strict=True)})
