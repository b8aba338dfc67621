# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Records of other histories, as under "Forks" in docs/spec/audit.md. Times are milliseconds."""

import base64
import re
import uuid
from dataclasses import dataclass
from typing import Any

SKEW = 60_000

# A key's id, the time and an ML-DSA-44 signature: 2,432 bytes in base64.
DATED = re.compile("[A-Za-z0-9+/]{3243}=")


@dataclass
class Fork:
    seq: int
    recorded: int
    is_repeated: bool
    is_own: bool
    shared: int
    end: int
    head: str
    outcome: str

    def excuses(self, size: int, root: bytes, signed: int) -> bool:
        """`signed` is -1 if nothing dates the checkpoint."""
        return self.is_own and self.shared < size <= self.end and (signed <= self.recorded + SKEW or root.hex() == self.head)

    def __str__(self) -> str:
        return f"fork {self.seq} {self.shared} {self.end} {self.outcome}"


def of(fields: dict[int, Any]) -> Fork | None:
    detail = fields.get(19, {})
    if fields[10] != "LOG_FORK" or fields[17] != "ok" or detail.get("outcome") not in ("uses", "taken", "partly", "aside"):
        return None
    numbers = {name: value for name, value in detail.items() if isinstance(value, int)}
    return Fork(
        seq=fields[3],
        recorded=numbers.get("first-recorded", fields[6]),
        is_repeated="first-recorded" in numbers,
        is_own=detail.get("log") == str(uuid.UUID(bytes=fields[2])),
        shared=numbers.get("from", 0),
        end=numbers.get("end", 0),
        head=detail.get("head", ""),
        outcome=detail["outcome"],
    )


def date(note: str, keys: list[Any], otherwise: int) -> int:
    """The time in a note's ML-DSA signature. Unless that key is among `keys`, nothing confirms it."""
    lines, ids = note.splitlines(), [key.id for key in keys if key.kind == key.ML_DSA_44]
    for _, name, text in (line.split(" ") for line in lines[4:]):
        signature = base64.b64decode(text) if DATED.fullmatch(text) else b""
        if name == lines[0] and signature and (not ids or signature[:4] in ids):
            return 1000 * int.from_bytes(signature[4:12], "big")
    return otherwise
