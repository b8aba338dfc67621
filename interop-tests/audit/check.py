#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A second checker of disclosures and summaries, which follows docs/spec/disclosures.md and shares no code with the product.

Needs the other scripts of this folder, and what verify.py needs. Usage:

    check.py FILE --checkpoint-keys FILE [--samples FILE]... [--anchor FILE | --anchor GIT_CLONE]...

Prints "OK", what is proved and the reservations, or "REFUSED" and why. Ends with 0 or 10.
"""

import argparse
import base64
import hashlib
import itertools
import re
import sys
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import auditlog
import forks
import gitanchor
import p256
import pinning
import verify

COLUMNS = ("what", "time", "tags", "key", "who", "record")
OUTCOMES = ("failed", "emergency", "approved", "plain", "leases")
OPERATION, TAG = "[A-Z][A-Z0-9_]{0,63}", "[a-z0-9][a-z0-9._-]{0,63}"
USES = "(CO)?SIGN|VERIFY|ENCRYPT|DECRYPT|DIGEST_KEY|APPROVAL_USE|KEY_(READ|FETCH|WRAP|UNWRAP|DERIVE|ENCAPSULATE|DECAPSULATE)"
DOMAIN = b"ferrohsm-tally-v1"

# The other scripts have no type annotations.
log: Any = auditlog
verifier: Any = verify


def require(holds: object, why: str) -> None:
    if not holds:
        raise ValueError(why)


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def unbase64(text: str, length: int | None = None) -> bytes:
    data = base64.b64decode(text, validate=True)
    require(base64.b64encode(data).decode() == text and length in (None, len(data)), "a value has the wrong form")
    return data


@dataclass
class Proven:
    """A record of the log, and the root that the log had right after it."""

    fields: dict[int, Any]
    leaf: bytes
    root_after: bytes

    @property
    def seq(self) -> int:
        return int(self.fields[3])

    def __getitem__(self, detail: str) -> Any:  # noqa: ANN401
        return self.fields[19][detail]


class File:
    def __init__(self, path: str, keys: list[Any]) -> None:
        self.lines = self.read(path)
        self.ahead = next(self.lines, "")
        self.digest = hashlib.sha256()
        self.kind = self.ahead.partition(" ")[0].removeprefix("ferrohsm-audit-")
        version, _, name = self.take("ferrohsm-audit-" + self.kind).partition(" ")
        require(version == "1" or (version in ("2", "3") and self.kind != "samples"), "this is no file of version 1, 2 or 3")
        self.version = version
        self.log = uuid.UUID(name).bytes
        self.origin = f"ferrohsm/audit/{name}\n"
        note = unbase64(self.take("checkpoint")).decode()
        head = verifier.genuine(note, keys)
        require(head and note.startswith(self.origin), "the checkpoint is not genuine")
        self.size, self.root = head
        self.signed = forks.date(note, keys, -1)

    @staticmethod
    def read(path: str) -> Iterator[str]:
        with Path(path).open(encoding="utf-8-sig") as text:
            yield from (re.sub("[\u00a0\u2007\u202f]", " ", line).strip() for line in text)

    def take(self, keyword: str) -> str:
        line, self.ahead = self.ahead, next(self.lines, "")
        require(line.startswith(keyword + " "), f"a line should begin with {keyword}")
        self.digest.update(line.encode() + b"\n")
        return line[len(keyword) + 1 :]

    def take_all(self, keyword: str) -> list[str]:
        found = []
        while self.ahead.startswith(keyword + " "):
            found.append(self.take(keyword))
        return found

    def end(self) -> None:
        require(self.ahead == "end" and not any(self.lines), "the file does not end where it should")

    def proven(self, encoded: str, proof: str) -> Proven:
        """Checks an inclusion proof as in RFC 9162 section 2.1.3.2."""
        data, hashes = unbase64(encoded), b"" if proof == "-" else unbase64(proof)
        fields, leaf = log.record(data), sha256(b"\0" + data)
        index, last, root, root_after = fields[3], self.size - 1, leaf, leaf
        require(fields[2] == self.log and index <= last and len(hashes) % 32 == 0, "a record is not in the log")
        for sibling in (hashes[at : at + 32] for at in range(0, len(hashes), 32)):
            require(last, "a proof is too long")
            if index & 1 or index == last:
                root, root_after = sha256(b"\1" + sibling + root), sha256(b"\1" + sibling + root_after)
                while index and not index & 1:
                    index, last = index >> 1, last >> 1
            else:
                root = sha256(b"\1" + root + sibling)
            index, last = index >> 1, last >> 1
        require(last == 0 and root == self.root, "a record is not in the log")
        return Proven(fields, leaf, root_after)

    def tallies(self) -> list[Proven]:
        tallies = [self.proven(*text.split(" ")) for text in self.take_all("tally")]
        require(tallies, "there is no tally")
        for tally in tallies:
            require(tally.fields[10] == "TALLY" and tally["from"] <= tally["before"] <= tally.seq, "a record is no tally")
        for earlier, later in itertools.pairwise(tallies):
            begins = earlier["before"] + (earlier["before"] == earlier.seq)
            require(later.seq > earlier.seq and later["from"] == begins, "a tally is missing")
        return tallies

    def other_histories(self) -> list[forks.Fork]:
        if self.version != "3":
            return []
        found = [forks.of(self.proven(*text.split(" ")).fields) for text in self.take_all("fork")]
        require(all(fork and fork.is_own for fork in found), "a fork of this log is missing")
        return [fork for fork in found if fork]

    def roots(self, tallies: list[Proven]) -> dict[int, bytes]:
        """The log's root at each size for which the file proves it."""
        roots = {self.size: self.root} | {tally.seq + 1: tally.root_after for tally in tallies}
        size, has_sizes = 0, self.version == "2" or (self.version == "3" and self.ahead.startswith("size "))
        subtrees: list[tuple[int, bytes]] = []
        while has_sizes and size < self.size:
            number, text = self.take("size").split(" ")
            require(re.fullmatch("[1-9][0-9]*", number) and size < int(number) <= self.size, "a size is out of order")
            hashes = unbase64(text)
            while size < int(number):
                width = 1 << (int(number) - size).bit_length() - 1
                width = min(width, size & -size) if size else width
                require(len(hashes) >= 32, "a size lacks a hash")
                node, hashes, size = hashes[:32], hashes[32:], size + width
                while subtrees and subtrees[-1][0] == width:
                    node, width = sha256(b"\1" + subtrees.pop()[1] + node), 2 * width
                subtrees.append((width, node))
            root = subtrees[-1][1]
            for _, left in reversed(subtrees[:-1]):
                root = sha256(b"\1" + left + root)
            require(not hashes and roots.setdefault(size, root) == root, "the sizes are not those of the log")
        return roots


def word(text: str) -> str:
    escaped = re.sub(rb"^[.:@_-]|[^A-Za-z0-9.:@_-]", lambda match: b"%%%02X" % match[0][0], text.encode())
    return escaped.decode() or "-"


def what(fields: dict[int, Any]) -> str:
    operation, result, detail = fields[10], fields[17], fields.get(19, {})
    times, failures = detail.get("repeats", 1), detail.get("failures", 0)
    if result != "ok":
        counts = {"failed": times}
    elif operation == "KEY_USE_OPEN":
        counts = {"leases": 1}
    elif operation == "KEY_USE_CLOSE":
        counts = {"failed": failures, "plain": detail.get("uses", 0) - failures}
    else:
        approved = 16 in fields or "approved-by" in detail
        counts = {"emergency" if "break-glass" in detail else "approved" if approved else "plain": times}
    if operation in ("KEY_USE_OPEN", "KEY_USE_CLOSE") and re.fullmatch(OPERATION, detail.get("operation", "")):
        operation = detail["operation"]
    return " ".join([operation, result, *(f"{outcome} {count}" for outcome, count in counts.items() if count > 0)])


def values(sample: Proven) -> list[str]:
    fields, tags = sample.fields, sample.fields.get(19, {}).get("tags")
    ids = [str(uuid.UUID(bytes=fields[key])) if key in fields else "-" for key in (12, 13)]
    caller = fields.get(21, {1: "", 3: fields.get(8, "")})
    return [
        what(fields),
        str(fields[6]),
        "-" if tags is None else ",".join(sorted({tag if re.fullmatch(TAG, tag) else "*" for tag in tags.split(",")})),
        " ".join([*ids, str(fields.get(11, "-"))]),
        word(caller[1]) + " " + word(caller.get(3, "")),
        sample.leaf.hex(),
    ]


def sampled_rows(file: File) -> Iterator[tuple[int, bytes]]:
    require(file.kind == "samples", "a file of samples has none")
    for text in file.take_all("sample"):
        encoded, proof, salt_text = text.split(" ")
        sample, salts = file.proven(encoded, proof), unbase64(salt_text, 96)
        hashes = (sha256(b"\0" + salts[16 * i : 16 * i + 16] + value.encode()) for i, value in enumerate(values(sample)))
        yield sample.seq, sha256(b"\2" + b"".join(hashes))
    file.end()


def check_disclosure(file: File, tallies: list[Proven], samples: list[tuple[int, bytes]]) -> list[str]:
    shown = file.take("columns").split(",")
    require(shown == [column for column in COLUMNS if column in shown], "the columns are wrong")
    rows = dict.fromkeys((seq for seq, _ in samples), b"")
    for tally in tallies:
        tree = log.Tree()
        for seq in range(tally["from"], tally["before"]):
            first, *texts = file.take("row").split(" | ")
            require(len(texts) == len(shown), "a row lacks a value")
            hidden, hashes = unbase64(first, 192 - 16 * len(shown)), b""
            for column in COLUMNS:
                length = 16 if column in shown else 32
                part, hidden = hidden[:length], hidden[length:]
                hashes += sha256(b"\0" + part + texts.pop(0).encode("ascii")) if column in shown else part
            row = sha256(b"\2" + hashes)
            tree.add(row)
            if seq in rows:
                rows[seq] = row
        require(tree.root() == unbase64(tally["rows"]), f"the rows do not match the tally in record {tally.seq}")
    file.end()
    require(all(rows[seq] == row for seq, row in samples), "a sample does not fit")
    return [f"records {sum(tally['before'] - tally['from'] for tally in tallies)}", f"samples {len(samples)}"]


def claims(file: File, keyword: str) -> dict[tuple[str, str], int]:
    found: dict[tuple[str, str], int] = {}
    for text in file.take_all(keyword):
        match = re.fullmatch(rf"({OPERATION}(?:/(?:{TAG}|\*))?):({'|'.join(OUTCOMES)}) (0|[1-9][0-9]{{0,18}})", text)
        if not match or (match[1], match[2]) in found or int(match[3]) >= 2**63:
            raise ValueError("a total or bound is malformed")
        found[match[1], match[2]] = int(match[3])
    return found


def require_companions(totals: dict[tuple[str, str], int], bounds: dict[tuple[str, str], int]) -> None:
    require((totals or bounds) and not totals.keys() & bounds.keys(), "the claims are empty or overlap")
    for line, outcome in [*totals, *bounds]:
        operation, _, tag = line.partition("/")
        require(not operation.startswith("KEY_USE_") and (not tag or re.fullmatch(USES, operation)), "no such line")
        require(outcome != "emergency" or operation in ("APPROVAL_APPROVE", "APPROVAL_USE"), "no such counter")
        for each in {line, operation + "/*"} if tag else {line}:
            require(each == line or (each, outcome) in totals, "a total for cut tags is missing")
            if outcome == "plain":
                leases = totals.get((each, "leases"))
                require(leases == 0 or (leases and (line, outcome) in totals), "the leases are missing, or not 0")


def check_summary(file: File, tallies: list[Proven]) -> list[str]:
    def counter(line: str, outcome: str) -> bytes:
        return sha256(b"ferrohsm-tally-line-v1" + file.log + line.encode()) + bytes([OUTCOMES.index(outcome)])

    def scalar(keyword: str) -> int:
        value = int.from_bytes(unbase64(file.take(keyword), 32), "big")
        require(value < p256.ORDER, "a scalar is too large")
        return value

    totals, bounds = claims(file, "total"), claims(file, "at-most")
    require_companions(totals, bounds)
    lines = [unbase64(text, 32) for text in file.take_all("line")]
    require(lines == sorted(set(lines)), "the lines are not in strictly ascending order")
    shown = {counter(*name): total for name, total in totals.items()}
    hidden = [line + bytes([outcome]) for line in lines for outcome in range(5) if line + bytes([outcome]) not in shown]
    bits = [[p256.decode(unbase64(file.take("bit"))) for _ in range(most.bit_length() or 1)] for most in bounds.values()]
    statement = file.digest.digest()

    h, u = p256.hash_to_curve(DOMAIN, b"blinding"), p256.hash_to_curve(DOMAIN, b"bit")
    e, terms = scalar("challenge"), [(scalar("response"), h)]
    responses = {name: scalar("response") for name in hidden}
    terms += [(z, p256.hash_to_curve(DOMAIN, name)) for name, z in responses.items()]
    terms += [(e * total, p256.hash_to_curve(DOMAIN, name)) for name, total in shown.items()]
    terms += [(-e, p256.decode(unbase64(tally["counts"]))) for tally in tallies]
    commitments = [p256.combine(terms)]
    for (name, most), own in zip(bounds.items(), bits, strict=True):
        margin = [(e << i, bit) for i, bit in enumerate(own)]
        commitments.append(p256.combine([(responses[counter(*name)] - e * most, u), (scalar("response"), h), *margin]))
        for bit in own:
            e0, z0, z1 = (scalar("response") for _ in range(3))
            commitments.append(p256.combine([(z0, h), (-e0, bit)]))
            commitments.append(p256.combine([(z1, h), (e0 - e, bit), (e - e0, u)]))
    file.end()
    transcript = b"ferrohsm-summary-v1" + statement + b"".join(map(p256.encode, commitments))
    require(int.from_bytes(hashlib.sha512(transcript).digest(), "big") % p256.ORDER == e, "the proof is wrong")
    return [
        f"{keyword} {line}:{outcome} {number}"
        for keyword, numbers in (("total", totals), ("at-most", bounds))
        for (line, outcome), number in numbers.items()
    ]


def with_closed(path: str, origin: str) -> Iterator[str]:
    """The notes of a file anchor, after those of its closed parts."""
    anchor = Path(path)
    start = f"{anchor.name}.{origin.strip().rsplit('/', 1)[-1]}."
    closed = (part for part in anchor.parent.iterdir() if part.name.startswith(start) and part.suffix == ".closed")
    for part in [*sorted(closed), anchor]:
        yield from log.notes(str(part))


def anchored(file: File, path: str, keys: list[Any]) -> Iterator[pinning.Checkpoint]:
    for note in gitanchor.notes(path, file.origin) if Path(path).is_dir() else with_closed(path, file.origin):
        if head := note.startswith(file.origin) and verifier.genuine(note, keys):
            yield pinning.Checkpoint(head[0], head[1], forks.date(note, keys, -1))


def has_earlier_leases(first: Proven) -> bool:
    return bool(first["from"] and (first.fields[19].get("version", 1) < 2 or first["since"] % pinning.DAY))


def has_lost_records(fork: forks.Fork, first: Proven, last: Proven) -> bool:
    is_later = fork.recorded >= first["since"] or (not fork.is_repeated and fork.seq >= first["from"])
    return bool(fork.shared <= last.seq and is_later)


def check(options: argparse.Namespace) -> list[str]:
    keys = [log.CheckpointKey(vkey) for vkey in Path(options.checkpoint_keys).read_text(encoding="utf-8-sig").split()]
    file = File(options.file, keys)
    others = [File(path, keys) for path in options.samples]
    require(all(other.log == file.log for other in others), "the samples are from another log")
    require(file.kind == "disclosure" or (file.kind == "summary" and not others), "give a disclosure or a summary")
    samples, tallies = [row for other in others for row in sampled_rows(other)], file.tallies()
    histories, roots = file.other_histories(), file.roots(tallies)
    proved = check_summary(file, tallies) if file.kind == "summary" else check_disclosure(file, tallies, samples)
    if options.anchor:
        require(any(key.kind == key.ML_DSA_44 for key in keys), "the keys cannot date a checkpoint")
        period = [pinning.Tally(each.seq, each["from"], each["before"], each["since"], each["until"]) for each in tallies]
        pins = pinning.Pinning(period, roots, file.size, file.signed)
        for path in options.anchor:
            pins.compare(anchored(file, path, keys), histories)
        proved += pins.result()
    else:
        proved.append("reservation no-anchor")
    proved += map(str, histories)
    if any(has_lost_records(fork, tallies[0], tallies[-1]) for fork in histories):
        proved.append("reservation lost-records")
    if has_earlier_leases(tallies[0]) and (file.kind == "disclosure" or any(":plain " in claim for claim in proved)):
        proved.append("reservation earlier-leases")
    return [f"period {tallies[0]['since']} {tallies[-1]['until']}", *proved]


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("file")
    parser.add_argument("--checkpoint-keys", required=True)
    parser.add_argument("--samples", action="append", default=[])
    parser.add_argument("--anchor", action="append", default=[])
    try:
        print("OK", *check(parser.parse_args()), sep="\n")
    except OSError as failure:
        parser.error(str(failure))
    except (ValueError, KeyError, TypeError, log.NotCanonical) as refusal:
        print("REFUSED", refusal)
        return 10
    return 0


if __name__ == "__main__":
    sys.exit(main())
