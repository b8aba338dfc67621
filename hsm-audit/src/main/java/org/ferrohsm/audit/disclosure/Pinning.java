// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.TreeProof;
import org.ferrohsm.audit.verify.AnchorComparison;
import org.ferrohsm.audit.verify.AnchorComparison.Kept;
import org.ferrohsm.audit.verify.AnchorComparison.Verdict;
import org.ferrohsm.audit.verify.CheckpointFile;
import org.ferrohsm.audit.verify.Coverage;
import org.jspecify.annotations.Nullable;

/**
 * Compares a period with every checkpoint that the anchors have. What contradicts the file refuses it. What is missing or cannot be
 * compared becomes a reservation, because an honest log has outages too.
 */
public final class Pinning {
    /** A checkpoint that is dated so long after the period is from a wrong clock, or says nothing new. */
    private static final Duration LONG_AFTER = Duration.ofDays(366);

    /** By so much the clocks of a cluster's nodes may differ without a reservation. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /**
     * What the anchors show.
     *
     * @param until the end of the last tally that an anchor got on its day; the period's beginning if there is none
     * @param lateStart the day of the anchors' first checkpoint in the period, if the first tally had ended before that day
     * @param seen how many checkpoints of this log they have
     * @param matched how many of those were compared
     * @param reservations why uses could be missing from the file, as sentences; they include the gaps
     */
    public record Pinned(
            Instant until,
            Optional<LocalDate> lateStart,
            long seen,
            long matched,
            List<Coverage.Gap> gaps,
            List<String> reservations) {}

    private final Period period;
    private final ProofReader file;
    private final NoteVerifier verifier;
    private final List<NoteKey> keys;
    private final Period.Part first;
    private final Period.Part last;
    private final NavigableMap<Long, Period.Part> bySeq = new TreeMap<>();
    private final List<AnchorComparison> compared = new ArrayList<>();
    private final Coverage coverage = new Coverage();
    private final List<String> reservations = new ArrayList<>();

    /** The days of the period that have a checkpoint. */
    private final NavigableSet<Long> active = new TreeSet<>();

    /** The days of checkpoints that matter, and whose roots the file does not prove. */
    private final NavigableSet<Long> unproved = new TreeSet<>();

    /** The days of checkpoints from the period that end outside its records. */
    private final NavigableSet<Long> stray = new TreeSet<>();

    private long seen;
    private long matched;
    private long largest;

    public Pinning(Period period, ProofReader file, NoteVerifier verifier, List<NoteKey> keys) {
        this.period = period;
        this.file = file;
        this.verifier = verifier;
        this.keys = keys;
        period.parts().forEach(part -> bySeq.put(part.seq(), part));
        first = bySeq.firstEntry().getValue();
        last = bySeq.lastEntry().getValue();
    }

    /** Throws {@link ProofException} if the anchors contradict the file, or those that were given end before its first tally. */
    public Pinned by(List<CheckpointFile> anchors) {
        boolean isAnyGiven = !anchors.stream().allMatch(CheckpointFile::isConfigured);
        if (keys.stream().anyMatch(key -> key.algorithm().timeLength() > 0)) {
            anchors.forEach(this::compare);
        } else if (isAnyGiven) {
            throw new ProofException(
                    "the keys lack the log's ML-DSA key, whose signatures date the anchor's checkpoints:"
                            + " get all lines of `ferrohsm audit checkpoint --keys`");
        }
        if (isAnyGiven && largest <= first.seq()) {
            throw new ProofException("no checkpoint in the anchor covers one of the tallies:"
                    + " fetch the anchor again, after `ferrohsm audit anchor` has succeeded");
        }
        List<Coverage.Gap> gaps = coverage.gaps(days());
        gaps.forEach(gap -> reservations.add(gap.sentence()));
        AnchorComparison.withoutClosedPart(compared)
                .tailSet(first.tally().from(), false)
                .forEach(
                        size -> reservations.add(
                                "The anchor's checkpoints before record " + size
                                        + " are in a closed file that was not read, so the log could have been rewritten there. Put it beside the anchor."));
        AnchorComparison.withoutSuccessor(compared)
                .headSet(last.seq() + 1)
                .forEach(size -> reservations.add("The anchor was closed at record " + size
                        + ", and the file that continues it was not read. Give that with --anchor too."));
        if (!unproved.isEmpty()) {
            reservations.add(
                    "The anchor has checkpoints " + of(unproved) + " that the file has no proof for, so the log could"
                            + " have been rewritten after them. Ask for a new file that is made with this anchor as --anchor.");
        }
        if (!stray.isEmpty()) {
            reservations.add(
                    "The anchor has checkpoints " + of(stray) + " that end outside the period's records: the clock"
                            + " was wrong or the log was rewritten, and records of that time can be missing.");
        }
        Optional<LocalDate> lateStart = active.stream()
                .limit(1)
                .filter(day -> day > Tally.day(first.tally().until()))
                .findAny()
                .map(LocalDate::ofEpochDay);
        return new Pinned(pinnedUntil(), lateStart, seen, matched, gaps, List.copyOf(reservations));
    }

    private void compare(CheckpointFile anchor) {
        String origin = file.checkpoint().origin();
        AnchorComparison.Known log = new AnchorComparison.Known(origin, keys, 0, this::rootAt);
        AnchorComparison notes = new AnchorComparison(anchor, verifier).trustingMatches();
        compared.add(notes);
        // Anybody with the log's keys can sign any date, but a checkpoint has not arrived before those in front of it.
        Instant reached = Instant.EPOCH;
        Kept longest = null;
        for (Kept kept = notes.next(log); kept != null; kept = notes.next(log)) {
            Instant signed = kept.signed().orElse(reached);
            Instant arrived = Collections.max(List.of(reached, signed));
            if (arrived.isBefore(period.until().plus(LONG_AFTER))) {
                reached = arrived;
            }
            if (kept.verdict() != Verdict.MATCHES
                    && notes.excuse(period.forks(), kept.checkpoint(), Optional.of(signed))) {
                continue;
            }
            if (kept.verdict() == Verdict.DIFFERS) {
                throw rewritten(anchor, kept, "has another history than the file");
            } else if (kept.verdict() == Verdict.UNKNOWN) {
                weighUnproved(anchor, kept, signed);
                coverage.addUnproved(arrived);
            } else {
                matched++;
                if (kept.signed().isPresent()) {
                    coverage.add(kept.size(), arrived);
                }
            }
            note(kept, signed);
            if (longest == null || kept.size() >= longest.size()) {
                longest = kept;
            } else {
                requireHarmless(anchor, longest, kept);
            }
        }
        anchor.fork(origin).ifPresent(why -> {
            throw new ProofException(why);
        });
        if (longest == null && !anchor.isConfigured()) {
            reservations.add(anchor.name() + " has no checkpoint of this log.");
        }
    }

    private byte @Nullable [] rootAt(long size) {
        Period.Part part = bySeq.get(size - 1);
        if (part != null) {
            return TreeProof.rootAfter(
                    part.proven().leaf(),
                    part.seq(),
                    file.checkpoint().size(),
                    part.proven().hashes());
        }
        return size == file.checkpoint().size()
                ? file.checkpoint().root()
                : period.roots().at(size);
    }

    private void note(Kept kept, Instant signed) {
        seen++;
        largest = Math.max(largest, kept.size());
        if (signed.getEpochSecond() > period.since().getEpochSecond() && day(signed) <= day(period.until())) {
            active.add(day(signed));
        }
        boolean isEarly = kept.size() < first.tally().from()
                && signed.isAfter(period.since().plus(SKEW));
        boolean isLate =
                kept.size() > last.seq() + 1 && signed.isBefore(period.until().minus(SKEW));
        if ((isEarly || isLate) && !signed.isBefore(period.since()) && signed.isBefore(period.until())) {
            stray.add(day(signed));
        }
    }

    /** Its root cannot be compared, but its size and its date can. */
    private void weighUnproved(CheckpointFile anchor, Kept kept, Instant signed) {
        if (kept.size() > file.checkpoint().size()) {
            Instant made = Collections.max(List.of(file.signed(), period.until()));
            if (signed.isBefore(period.since()) || !signed.isBefore(made.minus(SKEW))) {
                return;
            }
            if (signed.isBefore(made.minus(Duration.ofDays(1)))) {
                throw new ProofException(
                        name(anchor, kept)
                                + " is older than the file, and has more records: an older log was put back, or a clock was wrong");
            }
        } else if (!fitsTallies(kept)) {
            throw rewritten(anchor, kept, "does not fit the file's tallies");
        }
        if (kept.size() > first.tally().from()
                || !signed.isBefore(period.since().plus(SKEW))) {
            unproved.add(day(signed));
        }
    }

    /** A checkpoint is made only after the tallies that are due, so it ends within the open tally and is of that tally's day. */
    private boolean fitsTallies(Kept kept) {
        Map.Entry<Long, Period.Part> open = bySeq.ceilingEntry(kept.size());
        Map.Entry<Long, Period.Part> ended = bySeq.lowerEntry(kept.size());
        if (open == null) {
            return true;
        }
        Tally tally = open.getValue().tally();
        if (kept.size() > tally.before()) {
            return false;
        }
        return kept.signed().map(Pinning::day).stream().allMatch(day -> {
            if (ended == null) {
                // The first tally does not say which day is its own, only that it is not the one at whose beginning it
                // ends.
                return kept.size() <= tally.from() || Tally.start(day) != tally.until();
            }
            long own = Tally.day(ended.getValue().tally().until());
            return day == own || day == own - 1;
        });
    }

    /** A log only grows, so a smaller checkpoint after a larger one is harmless only if both match. */
    private void requireHarmless(CheckpointFile anchor, Kept earlier, Kept later) {
        if ((earlier.verdict() == Verdict.UNKNOWN || later.verdict() == Verdict.UNKNOWN)
                && earlier.size() > first.tally().from()
                && later.size() <= file.checkpoint().size()) {
            throw rewritten(anchor, later, "comes after one of " + earlier.size());
        }
    }

    private List<Coverage.Days> days() {
        long lastDay = Tally.day(period.until().toEpochMilli() - 1);
        List<Coverage.Days> days = new ArrayList<>();
        long day = day(period.since());
        long begins = period.since().toEpochMilli();
        for (Period.Part part : period.parts()) {
            Tally tally = part.tally();
            // What was written while the clock was outside the period belongs to the day before that.
            if (Tally.day(begins) >= day(period.since()) && Tally.day(begins) <= day(period.until())) {
                day = Tally.day(begins);
            }
            long end = Math.max(day, Math.min(lastDay, Tally.day(tally.until() - 1)));
            // The first tally also spans the quiet days before its own, and does not say which that is.
            boolean isDayKnown = !days.isEmpty() || tally.from() == 0 || day == end;
            days.add(new Coverage.Days(day, end, part.seq() + 1, isDayKnown && tally.before() > tally.from()));
            begins = tally.until();
        }
        return days;
    }

    private Instant pinnedUntil() {
        NavigableMap<Long, Instant> times = coverage.times();
        Instant pinned = period.since();
        for (Period.Part part : period.parts()) {
            Instant until = Instant.ofEpochMilli(part.tally().until());
            Map.Entry<Long, Instant> pin = times.higherEntry(part.seq());
            if (pin != null
                    && day(pin.getValue()) <= day(until)
                    && until.isAfter(pinned)
                    && !until.isAfter(period.until())) {
                pinned = until;
            }
        }
        return pinned;
    }

    private static long day(Instant time) {
        return Tally.day(time.toEpochMilli());
    }

    private static String of(NavigableSet<Long> days) {
        return days.size() == 1
                ? "of " + LocalDate.ofEpochDay(days.first())
                : "of " + days.size() + " days from " + LocalDate.ofEpochDay(days.first()) + " to "
                        + LocalDate.ofEpochDay(days.last());
    }

    private static String name(CheckpointFile anchor, Kept kept) {
        return "the checkpoint of " + kept.size() + " records in " + anchor.name()
                + kept.signed()
                        .map(time -> ", from " + Tally.time(time.toEpochMilli()) + ",")
                        .orElse("");
    }

    private static ProofException rewritten(CheckpointFile anchor, Kept kept, String what) {
        return new ProofException(name(anchor, kept) + " " + what + ": the log was rewritten");
    }
}
