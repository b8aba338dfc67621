# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Compares a period with the anchors, by the rules under "Anchors" in docs/spec/disclosures.md. Times are milliseconds."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from forks import Fork

MINUTE = 60_000
DAY = 86_400_000


@dataclass
class Tally:
    seq: int
    first: int
    before: int
    since: int
    until: int


@dataclass
class Checkpoint:
    """A genuine one. `signed` is -1 if it has no date."""

    size: int
    root: bytes
    signed: int


def refuse_if(holds: bool, why: str) -> None:
    if holds:
        raise ValueError(why)


def named(day: int) -> str:
    return str(date(1970, 1, 1) + timedelta(days=day))


class Pinning:
    def __init__(self, tallies: list[Tally], roots: dict[int, bytes], size: int, signed: int) -> None:
        self.tallies, self.roots, self.size = tallies, roots, size
        self.since, self.until = tallies[0].since, tallies[-1].until
        self.made = max(signed, self.until)
        self.arrivals: list[tuple[int, int]] = []
        self.reservations: set[str] = set()
        self.largest = 0

    def compare(self, anchor: Iterable[Checkpoint], forks: list[Fork]) -> None:
        reached, longest = 0, 0
        for checkpoint in anchor:
            size, signed = checkpoint.size, checkpoint.signed if checkpoint.signed >= 0 else reached
            arrived = max(reached, signed)
            if arrived < self.until + 366 * DAY:
                reached = arrived
            if self.roots.get(size) != checkpoint.root and any(fork.excuses(size, checkpoint.root, signed) for fork in forks):
                continue
            if size not in self.roots:
                self.weigh_unproved(checkpoint, signed)
                self.arrivals.append((arrived, 0))
            else:
                refuse_if(self.roots[size] != checkpoint.root, "the anchor has another history")
                if checkpoint.signed >= 0:
                    self.arrivals.append((arrived, size))
            if size < longest and size <= self.size and longest > self.tallies[0].first:
                refuse_if(size not in self.roots or longest not in self.roots, "the anchor's checkpoints go back")
            early = size < self.tallies[0].first and self.since + MINUTE < signed < self.until
            if early or (size > self.tallies[-1].seq + 1 and self.since <= signed < self.until - MINUTE):
                self.reservations.add("stray-checkpoints")
            longest = max(longest, size)
        if not longest:
            self.reservations.add("empty-anchor")
        self.largest = max(self.largest, longest)

    def weigh_unproved(self, checkpoint: Checkpoint, signed: int) -> None:
        if checkpoint.size > self.size:
            if not self.since <= signed < self.made - MINUTE:
                return
            refuse_if(signed < self.made - DAY, "an older checkpoint has more records than the file")
        refuse_if(not self.fits(checkpoint), "a checkpoint does not fit the tallies")
        if checkpoint.size > self.tallies[0].first or signed >= self.since + MINUTE:
            self.reservations.add("unproved-checkpoints")

    def fits(self, checkpoint: Checkpoint) -> bool:
        index = next((i for i, tally in enumerate(self.tallies) if tally.seq >= checkpoint.size), None)
        if index is None:
            return True
        tally, day = self.tallies[index], checkpoint.signed // DAY
        if checkpoint.size > tally.before:
            return False
        if index == 0:
            return checkpoint.size <= tally.first or day * DAY != tally.until
        return checkpoint.signed < 0 or self.tallies[index - 1].until // DAY - day in (0, 1)

    def pinned(self, tally: Tally) -> int | None:
        """The day on which an anchor got it."""
        return min((arrived // DAY for arrived, size in self.arrivals if size > tally.seq), default=None)

    def gaps(self) -> Iterator[str]:
        days = {arrived // DAY for arrived, _ in self.arrivals}
        first, begins = self.since // DAY, self.since
        for tally in self.tallies:
            if self.since // DAY <= begins // DAY <= self.until // DAY:
                first = begins // DAY
            last, pinned = max(first, (min(self.until, tally.until) - 1) // DAY), self.pinned(tally)
            known = tally is not self.tallies[0] or tally.first == 0 or first == last
            if known and tally.before > tally.first and not any(first <= day <= last for day in days):
                yield f"unanchored {named(first)}"
            if pinned is None or pinned > first + 1:
                yield f"rewritable {named(first)} {named(last)} until {'now' if pinned is None else named(pinned)}"
            begins = tally.until

    def result(self) -> list[str]:
        refuse_if(self.largest <= self.tallies[0].seq, "no checkpoint in the anchor covers a tally")
        timely = [
            tally.until
            for tally in self.tallies
            if tally.until <= self.until and (day := self.pinned(tally)) is not None and day <= tally.until // DAY
        ]
        reservations = [*dict.fromkeys(self.gaps()), *sorted(self.reservations)]
        return [f"pinned {max([self.since, *timely])}", *(f"reservation {each}" for each in reservations)]
