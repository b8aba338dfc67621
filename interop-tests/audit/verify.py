#!/usr/bin/env python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A second verifier of audit logs, written from docs/spec/audit.md, approval.md and apply.md alone.

Standard library, the openssl command for Ed25519 signatures and, where there is one that knows ML-DSA, the package
`cryptography`. Needs auditlog.py, approvals.py and forks.py beside it. Usage:

    verify.py EXPORT... [--key FILE] [--anchor FILE]... [--vkey TEXT]... [--request FILE]... [--vote FILE]...

Prints "OK <count>" or "<DAMAGE> <record>" for each export, its forks, and what the log says of each request for approval
and each vote. Ends with 0 if all is right, with the damage's code (docs/spec/audit.md) if there is one export, else with 1.
"""
import argparse
import base64
import heapq
import hmac
import re
import sys
import uuid

import forks
from approvals import Governance, papers
from auditlog import EPOCH, HEAD_FIELDS, CheckpointKey, Keys, NotCanonical, Tree, fields, leaf_hash, mac, notes, record

CODES = {kind: 40 + code for code, kind in enumerate((
    "NOT_CANONICAL", "EDITED", "MAC_MISSING", "MAC_INVALID", "REKEYED", "MISSING", "REORDERED", "DUPLICATE", "INSERTED",
    "FOREIGN_LOG", "FORKED", "TRUNCATED", "HEAD_MISSING", "HEAD_INVALID", "BEYOND_HEAD", "CLOCK_REWOUND",
    "LEASE_INCONSISTENT", "STATE_ROOT_MISMATCH", "SPLICED", "GENESIS_REKEYED", "STORE_ROLLED_BACK",
    "CHECKPOINT_INVALID", "CHECKPOINT_MISMATCH", "CHECKPOINT_AHEAD", "DUPLICATE_KEY", "INTEGER_NOT_SHORTEST",
    "BEGINNING_MISSING", "GOVERNANCE_INCONSISTENT", "CHECKPOINT_MISSING"))}
GRAVEST_FIRST = ("CHECKPOINT_MISMATCH", "CHECKPOINT_AHEAD", "CHECKPOINT_INVALID", "CHECKPOINT_MISSING",
                 "GOVERNANCE_INCONSISTENT", "LEASE_INCONSISTENT", "CLOCK_REWOUND")


class Damage(Exception):
    def __init__(self, kind, seq):
        super().__init__(kind)
        self.kind = kind
        self.seq = seq


# --- checkpoints ----------------------------------------------------------------------------------------------------

CHECKPOINT = re.compile(r"([^\s+]+)\n(0|[1-9][0-9]{0,17})\n([A-Za-z0-9+/]{43}=)\n")


def genuine(text, keys):
    """The size and root of a checkpoint that one of the keys has signed, or None."""
    body, _, lines = text.rpartition("\n\n")
    head, signed = CHECKPOINT.fullmatch(body + "\n"), False
    for line in lines.split("\n")[:-1] if head and text.endswith("\n") else ():
        match = re.fullmatch("\u2014 ([^\\s+]+) ([A-Za-z0-9+/]+={0,2})", line)
        content = base64.b64decode(match[2]) if match and len(match[2]) % 4 == 0 else b""
        if len(content) <= 4 or base64.b64encode(content).decode() != match[2]:
            return None
        size, root = int(head[2]), base64.b64decode(head[3])
        for key in keys:
            if match[1] == key.name and content[:4] == key.id and key.is_checkable():
                if not key.verifies(head[0], head[1], size, root, content[4:]):
                    return None
                signed = True
    return (size, root) if signed else None


class Checkpoints:
    """The checkpoints of one source, each compared when the log reaches its size."""

    def __init__(self, texts, run, is_anchor):
        self.texts, self.run, self.is_anchor = iter(texts), run, is_anchor
        self.waiting, self.suspects, self.forged = [], [], []
        self.compared = self.archived = self.unordered = False

    def read(self):
        """Reads all at the first call: after a fork, this history's checkpoints come behind larger ones."""
        largest, signed = 0, -1
        for text in self.texts:
            if self.run.log is None or text.startswith("ferrohsm/audit/%s\n" % uuid.UUID(bytes=self.run.log)):
                head = genuine(text, self.run.trusted)
                if head and head[0] < self.run.first:
                    self.archived = True
                elif head:
                    largest, signed = max(largest, head[0]), forks.date(text, self.run.trusted, signed)
                    heapq.heappush(self.waiting, (*head, signed, head[0] < largest))
                    self.compared, self.unordered = True, self.unordered or head[0] < largest
                elif self.is_anchor and not self.run.given:
                    self.forged.append((int(text.split("\n")[1]), b"\0", forks.date(text, [], -1)))

    def compare(self):
        self.read()
        while self.waiting and self.waiting[0][0] <= self.run.count:
            checkpoint = heapq.heappop(self.waiting)
            if checkpoint[:2] != (self.run.count, self.run.tree.root()):
                self.suspects.append(checkpoint)

    def end(self):
        self.compare()
        forked = any(fork.is_own for fork in self.run.forks)
        for size, root, signed, behind in self.suspects + self.waiting:
            if self.is_anchor and any(fork.excuses(size, root, signed) for fork in self.run.forks):
                continue
            if size > self.run.count:
                self.run.wrong("CHECKPOINT_AHEAD")
            elif forked or not behind:
                self.run.wrong("CHECKPOINT_MISMATCH")
        if self.forged and not any(all(fork.excuses(*each) for each in self.forged) for fork in self.run.forks):
            self.run.wrong("CHECKPOINT_INVALID")
        if self.unordered and not forked:
            self.run.wrong("CHECKPOINT_INVALID")
        if not self.compared:
            self.run.wrong("CHECKPOINT_MISSING" if self.archived else "CHECKPOINT_INVALID")


# --- what the records mean ------------------------------------------------------------------------------------------


class Meaning:
    def __init__(self):
        self.monotonic, self.leases = {}, {}
        self.governance = Governance()
        self.findings, self.pruned = {}, 0

    def wrong(self, kind, seq):
        self.findings.setdefault(kind, seq)

    def see(self, seq, value, first):
        boot = value[5]
        if value[7] < self.monotonic.get(boot, 0):
            self.wrong("CLOCK_REWOUND", seq)
        self.monotonic[boot] = value[7]
        detail = value.get(19, {})
        same = tuple(value.get(key) for key in (5, 8, 9, 11, 12, 13, 14, 21)) + (detail.get("operation"),)
        if value[10] == "KEY_USE_OPEN":
            self.leases[seq] = (same, detail.get("uses"))
            if not isinstance(detail.get("uses"), int) or not isinstance(detail.get("operation"), str):
                self.wrong("LEASE_INCONSISTENT", seq)
        elif value[10] == "LOG_PRUNE" and value[17] == "ok":
            self.pruned = detail.get("before", 0)
        elif value[10] == "KEY_USE_CLOSE" and detail.get("lease", -1) not in range(first):
            opened = self.leases.pop(detail.get("lease", -1), None)
            uses, failures = detail.get("uses"), detail.get("failures")
            if (opened is None or opened[0] != same or not isinstance(uses, int) or not isinstance(failures, int)
                    or uses > opened[1] or failures > uses):
                self.wrong("LEASE_INCONSISTENT", seq)
        if self.governance.objects(value):
            self.wrong("GOVERNANCE_INCONSISTENT", seq)


# --- the verification -----------------------------------------------------------------------------------------------

B64 = r"([A-Za-z0-9+/]*={0,2})"
ROW = re.compile("record ([0-9]{1,18}) " + B64 + " " + B64)
TITLE = re.compile("ferrohsm-audit-export 1 ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})")


def unbase64(text):
    try:
        return base64.b64decode(text, validate=True)
    except ValueError:
        raise NotCanonical("base64")


class Export:
    """The rows of an export: number, record, MAC and fields or, where these are not canonical, why."""

    def __init__(self, path):
        self.lines = (line.rstrip("\n") for line in open(path, encoding="iso-8859-1", newline="\n"))
        title = TITLE.fullmatch(next(self.lines, ""))
        self.log = uuid.UUID(title[1]).bytes if title else None
        self.head, self.checkpoint, self.ahead = None, None, next(self.lines, None)
        own = re.fullmatch("checkpoint " + B64, self.ahead or "")
        if own:
            self.ahead = None
            try:
                self.checkpoint = unbase64(own[1]).decode()
            except UnicodeDecodeError:
                self.checkpoint = ""
            except NotCanonical:
                self.ahead = "checkpoint"

    def row(self):
        line, self.ahead = self.ahead if self.ahead is not None else next(self.lines, None), None
        if line is None:
            return None
        try:
            end = re.fullmatch("head " + B64, line)
            if end and self.head is None:
                self.head = unbase64(end[1])
                return self.row()
            match = ROW.fullmatch(line)
            if not match or self.head is not None:
                raise NotCanonical("no row")
            data = unbase64(match[2])
            return int(match[1]), data, unbase64(match[3]), record(data)
        except NotCanonical as refusal:
            return -1, b"", b"", refusal


class Verification:
    def __init__(self, export, keys, anchors, given):
        self.export, self.keys, self.given, self.trusted = export, keys, given, list(given)
        self.log = keys.log if keys else export.log
        self.first, self.count, self.last = 0, 0, bytes(32)
        self.tree, self.meaning = Tree(), Meaning()
        own = [] if export.checkpoint is None else [Checkpoints([export.checkpoint], self, False)]
        self.sources = own + [Checkpoints(notes(anchor), self, True) for anchor in anchors]
        self.forks = []

    def wrong(self, kind):
        self.meaning.wrong(kind, self.count)

    def start(self, value):
        """A pruned log starts with a record that has the tree of the archived ones."""
        try:
            parts = (value[19].get("tree-%d" % part, "") for part in range(11))
            self.tree = Tree(value[3], base64.b64decode("".join(parts), validate=True))
        except (KeyError, TypeError, ValueError):
            return
        self.first, self.count, self.last = value[3], value[3], value[20]
        self.meaning.governance.pruned = True

    def covers(self, seq):
        return self.keys is not None and self.keys.covers(seq)

    def is_right(self, seq, data, tag):
        return hmac.compare_digest(tag, mac(self.keys.of(seq), leaf_hash(data)))

    def run(self):
        row = self.export.row()
        if row is not None and isinstance(row[3], dict) and row[3][10] == "LOG_SEGMENT":
            self.start(row[3])
        while row is not None:
            self.check(*row)
            row = self.export.row()
        self.check_head()
        if self.meaning.pruned < self.first:
            raise Damage("BEGINNING_MISSING", 0)
        for source in self.sources:
            source.end()
        if self.given and not self.sources:
            self.wrong("CHECKPOINT_MISSING")
        for kind in GRAVEST_FIRST:
            if kind in self.meaning.findings:
                raise Damage(kind, self.meaning.findings[kind])
        return self.count - self.first

    def check(self, number, data, tag, value):
        n = self.count
        if isinstance(value, NotCanonical):
            raise Damage(value.kind, n)
        leaf, linked = leaf_hash(data), value[20] == self.last
        self.log = self.log or value[2]
        if value[2] != self.log:
            raise Damage("EDITED" if linked and n > 0 else "FOREIGN_LOG" if n == 0 else "SPLICED", n)
        if number != n or value[3] != n:
            raise self.misplaced(number, value[3], linked, leaf)
        if not tag:
            raise Damage("MAC_MISSING", n)
        if not linked:
            raise self.unlinked(data, tag, leaf)
        if len(tag) != 32 or self.covers(n) and not self.is_right(n, data, tag):
            raise self.wrong_mac(data, tag, leaf)
        self.learn(value)
        self.last, self.count = leaf, n + 1
        self.meaning.see(n, value, self.first)
        if fork := forks.of(value):
            self.forks.append(fork)
        self.tree.add(leaf)
        self.compare()

    def compare(self):
        for source in self.sources if self.trusted else ():
            source.compare()

    def learn(self, value):
        """The log's own record names the keys of checkpoints; keys that were given have to be those."""
        detail = value.get(19, {})
        if value[10] not in ("CHECKPOINT_KEY", "LOG_SEGMENT") or "ed25519" not in detail:
            return
        try:
            self.trusted = self.given or [CheckpointKey(detail["ed25519"])]
        except (ValueError, IndexError):
            self.wrong("CHECKPOINT_INVALID")
        if not all(key.is_named_by(detail) for key in self.trusted):
            self.wrong("CHECKPOINT_INVALID")
        self.compare()

    def rest(self):
        row = self.export.row()
        while row is not None:
            yield row
            row = self.export.row()

    def misplaced(self, number, seq, linked, leaf):
        n = self.count
        if seq == n:
            return Damage("REORDERED", n)
        if linked and number == n:
            return Damage("EDITED", n)
        if seq > n:
            if any(isinstance(row[3], dict) and row[3][3] == n for row in self.rest()):
                return Damage("REORDERED", n)
            return Damage("MISSING" if n else "BEGINNING_MISSING", n)
        if seq < n - 1 or leaf == self.last:
            return Damage("DUPLICATE", n)
        return Damage("INSERTED", n) if self.covers(seq) else Damage("FORKED", seq)

    def is_named(self, following, leaf):
        """Whether what follows names this record as the one before it."""
        if following is not None:
            return isinstance(following[3], dict) and following[3][20] == leaf
        try:
            return self.export.head is not None and fields(self.export.head, HEAD_FIELDS)[4] == leaf
        except NotCanonical:
            return False

    def unlinked(self, data, tag, leaf):
        n = self.count
        before_is_sure = n == 0 or self.covers(n - 1)
        if self.covers(n):
            if not self.is_right(n, data, tag):
                return Damage("EDITED", n)
            return Damage("FORKED", n) if before_is_sure else Damage("EDITED", n - 1)
        return Damage("EDITED", n if before_is_sure or not self.is_named(self.export.row(), leaf) else n - 1)

    def wrong_mac(self, data, tag, leaf):
        n, following = self.count, self.export.row()
        value = following[3] if following is not None and isinstance(following[3], dict) else None
        if value is not None and value[3] == n:
            return Damage("INSERTED", n)
        named = self.is_named(following, leaf)
        if n == 0 and value is not None and named and self.covers(1) and not self.is_right(1, *following[1:3]):
            return Damage("GENESIS_REKEYED", 0)
        total = n + 1 + (0 if following is None else 1 + sum(1 for _ in self.rest()))
        if self.covers(n) and any(
                self.is_right(epoch * EPOCH, data, tag) for epoch in range(n // EPOCH + 1, total // EPOCH + 1)):
            return Damage("REKEYED", n)
        return Damage("MAC_INVALID" if named else "EDITED", n)

    def check_head(self):
        n, head = self.count, self.export.head
        if head is None:
            if n == 0 and not self.keys:
                return
            raise Damage("TRUNCATED" if n == 0 else "HEAD_MISSING", n)
        try:
            value = fields(head, HEAD_FIELDS)
        except NotCanonical:
            raise Damage("HEAD_INVALID", n)
        if self.log is not None and value[2] != self.log:
            raise Damage("FOREIGN_LOG", n)
        if value[3] != n:
            raise Damage("TRUNCATED" if value[3] > n else "BEYOND_HEAD", min(n, value[3]))
        message = b"ferrohsm-audit-head-v1" + value[2] + n.to_bytes(8, "big") + value[4]
        if self.covers(n) and not hmac.compare_digest(value[5], mac(self.keys.of(n), message)):
            raise Damage("HEAD_INVALID", n)
        if value[4] != self.last:
            raise Damage("EDITED", n - 1) if n > 0 and not self.covers(n - 1) else Damage("FORKED", n)


# --- the command ----------------------------------------------------------------------------------------------------


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("export", nargs="+")
    parser.add_argument("--key")
    for name in ("--anchor", "--vkey", "--request", "--vote"):
        parser.add_argument(name, action="append", default=[])
    options = parser.parse_args()
    for path in options.anchor:
        if not any(notes(path)):
            parser.error(path + " has no checkpoint")
    given = [CheckpointKey(vkey) for vkey in options.vkey]
    for key in given:
        if not key.is_checkable():
            print("no package here can check ML-DSA: signatures of that key are passed over", file=sys.stderr)
    result = 0
    for path in options.export:
        verification = Verification(Export(path), Keys(options.key) if options.key else None, options.anchor, given)
        try:
            print("OK", verification.run())
            result = result if papers(options.request, options.vote, verification.meaning.governance) else 1
        except Damage as damage:
            print(damage.kind, damage.seq)
            result = CODES[damage.kind] if len(options.export) == 1 else 1
        for fork in verification.forks:
            print(fork)
    return result


if __name__ == "__main__":
    sys.exit(main())
