# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Sends each call to Vault and to FerroHSM, and holds every difference against the table in docs/reference/vault.md."""
import base64
import json
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import requests

# Only the form of these can be compared, unless both servers have the same key and the algorithm is deterministic.
FROM_KEYS = {"ciphertext", "signature", "hmac", "public_key", "publickey", "csr"}
RANDOM = {"random_bytes"}
# Each server has its own words, times and ids.
OWN = {"request_id", "creation_time", "error", "server_time_utc", "accessor"}


@dataclass(frozen=True)
class Each:
    """A value that is not the same for both servers."""

    vault: Any
    ours: Any

    def __getitem__(self, name: str | int) -> "Each":
        return Each(self.vault[name], self.ours[name])

    def map(self, change: Callable[[Any], Any]) -> "Each":
        return Each(change(self.vault), change(self.ours))

    def crossed(self) -> "Each":
        """Gives each server what the other has made."""
        return Each(self.ours, self.vault)


def chosen(value: Any, side: str) -> Any:
    if isinstance(value, Each):
        return getattr(value, side)
    if isinstance(value, dict):
        return {name: chosen(each, side) for name, each in value.items()}
    return [chosen(each, side) for each in value] if isinstance(value, list) else value


def form(text: str) -> str:
    """A random value's prefix, encoding and length. The length of a signature in DER varies."""
    if text.startswith("-----"):
        return text.split("\n")[0] + text[-2:]
    prefix, _, rest = text.rpartition(":")
    if len(rest) > 16 and re.fullmatch("[0-9a-f]+", rest):
        return f"{len(rest)} hexadecimal digits"
    data = base64.urlsafe_b64decode(rest + "==")
    is_der = len(data) > 64 and data[0] == 0x30 and len(data) in (data[1] + 2, data[2] + 3) and data[2 if data[1] < 0x80 else 3] == 2
    return prefix + (" DER" if is_der else f" {len(data)} bytes in {len(rest)} characters")


def leaves(value: Any, random: set[str], path: str = "") -> Iterator[tuple[str, Any]]:
    name = path.rpartition("/")[2]
    if name in ("errors", "warnings"):
        yield path, type(value).__name__
    elif name == "keys" and isinstance(value, list):
        yield path, value
    elif value and isinstance(value, dict | list):
        for key, each in value.items() if isinstance(value, dict) else enumerate(value):
            yield from leaves(each, random, f"{path}/{key}")
    elif value and (name in OWN or isinstance(value, int) and re.fullmatch(r"/data/keys/\d+", path)):
        yield path, type(value).__name__
    elif value and isinstance(value, str) and (name in random or "public_key" in random and re.fullmatch(r"/data/keys/\d+", path)):
        yield path, form(value)
    else:
        yield path, repr(value)


def rows_of(page: Path) -> dict[str, tuple[str, str]]:
    """What the page says Vault and FerroHSM do, by the first cell of each row."""
    section = page.read_text().split("## Differences from Vault\n")[1].split("\n## ")[0]
    cells = [[cell.strip() for cell in line.split("|")[1:-1]] for line in section.splitlines() if line.startswith("| ")]
    return {what.replace("`", ""): (vault, ours) for what, vault, ours in cells[1:]}


@dataclass
class Pair:
    urls: Each
    tokens: Each
    session: requests.Session
    rows: dict[str, tuple[str, str]]
    calls: int = 0
    differing: int = 0
    seen: set[str] = field(default_factory=set)
    failures: list[str] = field(default_factory=list)

    def post(self, path: str, body: Any = None, **options: Any) -> Each:
        return self.send("POST", path, body, **options)

    def get(self, path: str, **options: Any) -> Each:
        return self.send("GET", path, **options)

    def send(self, method: str, path: str, body: Any = None, *, row: str = "", only: str = "", exact: bool = False,
             random: str = "", headers: dict[str, str] | None = None) -> Each:
        """The data of both answers.

        A path is below /v1/transit, unless it begins with a slash. The answers must differ if and only if there is a `row`, and
        then `only` where their JSON pointers match that pattern. `exact` also compares what comes of keys.
        """
        path = path if path.startswith("/") else "/transit/" + path
        hidden = RANDOM | {random} | (set() if exact else FROM_KEYS)
        answers = [self.ask(side, method, path, body, headers or {}) for side in ("vault", "ours")]
        vault, ours = (dict(leaves(answer, hidden)) | {"status": status} for status, answer in answers)
        places = sorted(place for place in vault.keys() | ours.keys() if vault.get(place) != ours.get(place))
        self.calls += 1
        self.differing += bool(places)
        if "hmac" in path and not row and places and not vault.keys() & set(places):
            row, only = "the answers for an hmac key", r"/data/keys/\d+|/data(/batch_results/\d+)?/key_version"
        if problem := self.judge(row, only, places, vault["status"], ours["status"]):
            shown = ["status"] if "status" in places else places
            self.failures.append(f"{method} {path} {json.dumps(chosen(body, 'ours'))[:200]}: {problem}" + "".join(
                f"\n    {place}: Vault {vault.get(place)}, FerroHSM {ours.get(place)}" for place in shown[:12]) + "".join(
                f"\n    {said}" for _, answer in answers if (said := answer.get("errors") or answer.get("warnings"))))
        return Each(*(answer.get("data") for _, answer in answers))

    def ask(self, side: str, method: str, path: str, body: Any, headers: dict[str, str]) -> tuple[int, dict[str, Any]]:
        answer = self.session.request(method, f"{chosen(self.urls, side)}/v1{path}", json=chosen(body, side), timeout=300,
                                      headers={"X-Vault-Token": chosen(self.tokens, side)} | headers)
        return answer.status_code, answer.json() if answer.content else {}

    def judge(self, row: str, only: str, places: list[str], *statuses: int) -> str:
        if not row:
            return "the page does not have this difference" if places else ""
        if row not in self.rows:
            return f"the page has no row '{row}'"
        self.seen.add(row)
        if not places:
            return f"the answers are the same, although the page has the row '{row}'"
        if only or "status" not in places:
            places[:] = [place for place in places if not re.fullmatch(only, place)]
            return f"the row '{row}' does not cover this" if places else ""
        stated = all(str(status) in cell for status, cell in zip(statuses, self.rows[row], strict=True))
        return "" if stated else f"the row '{row}' has other statuses"

    def require(self, holds: bool, what: str, row: str = "") -> None:
        """Something about the values of earlier answers."""
        self.seen.add(row)
        if not holds or (row and row not in self.rows):
            self.failures.append(f"this is not so, or its row is missing: {what}")

    def verdict(self) -> list[str]:
        return self.failures + [f"no call shows the row '{row}'" for row in self.rows if row not in self.seen]
