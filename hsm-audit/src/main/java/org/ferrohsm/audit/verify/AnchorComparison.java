// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.jspecify.annotations.Nullable;

/**
 * Compares every checkpoint of one anchor with a log, in the order of arrival. The verifier of a log and the checker of a summary both
 * use it, and differ only in which of the log's roots they know.
 */
public final class AnchorComparison {
    /** How a checkpoint compares with the root that the log had at its size. */
    public enum Verdict {
        MATCHES,
        DIFFERS,
        /** The reader does not know that root. */
        UNKNOWN
    }

    /**
     * A checkpoint of the log that the anchor has.
     *
     * @param signed the time in its signature, if one of the keys has dated it
     */
    public record Kept(Checkpoint checkpoint, Optional<Instant> signed, Verdict verdict) {
        public long size() {
            return checkpoint.size();
        }
    }

    /**
     * What a reader knows of the log.
     *
     * @param origin its name in checkpoints; null to take those of any log
     * @param first the checkpoints of fewer records are of no use to the reader
     * @param roots gives the root of the first so many records, or null
     */
    public record Known(
            @Nullable String origin, List<NoteKey> keys, long first, LongFunction<byte @Nullable []> roots) {}

    private final Function<Known, @Nullable SignedNote> notes;
    private final NavigableSet<Long> ends = new TreeSet<>();
    private final NavigableSet<Long> begins = new TreeSet<>();
    private final NoteVerifier verifier;
    private final AuditInputs.AnchorListener listener;
    private boolean trustsMatches;
    private Optional<Instant> signed = Optional.empty();
    private boolean hasGenuine;
    private boolean exhausted;
    private long ignored;
    private String whyIgnored = "";
    private @Nullable String whyForged;

    /** What the notes that are not genuine claim: the smallest, the largest, and the latest date. */
    private final NavigableSet<Checkpoint> forged = new TreeSet<>(Comparator.comparingLong(Checkpoint::size));

    private Instant lastForged = Instant.EPOCH;

    public AnchorComparison(Supplier<@Nullable SignedNote> notes, NoteVerifier verifier) {
        this(log -> notes.get(), verifier, new AuditInputs.AnchorListener() {});
    }

    public AnchorComparison(CheckpointFile anchor, NoteVerifier verifier) {
        this(log -> anchor.next(log, verifier), verifier, anchor.listener());
    }

    private AnchorComparison(
            Function<Known, @Nullable SignedNote> notes, NoteVerifier verifier, AuditInputs.AnchorListener listener) {
        this.listener = listener;
        this.notes = notes;
        this.verifier = verifier;
    }

    /** Signatures are slow. With this, that of a matching checkpoint is checked only if it brings another day. */
    public AnchorComparison trustingMatches() {
        trustsMatches = true;
        return this;
    }

    /** The next genuine checkpoint; null at the end. */
    public @Nullable Kept next(Known log) {
        while (!exhausted) {
            SignedNote note = notes.apply(log);
            exhausted = note == null;
            if (note == null) {
                listener.ended();
            } else {
                Checkpoint next = genuine(note, log);
                if (next != null) {
                    return new Kept(next, signed, verdict(next, log));
                }
            }
        }
        return null;
    }

    /** Whether one of {@code forks} excuses a checkpoint that does not match. If so, it is not remembered as one of this history. */
    public boolean excuse(List<RecordedFork> forks, Checkpoint checkpoint, Optional<Instant> time) {
        boolean isExcused = RecordedFork.anyExcuses(forks, checkpoint, time);
        if (isExcused) {
            listener.excused(checkpoint);
        }
        return isExcused;
    }

    static Verdict verdict(Checkpoint checkpoint, Known log) {
        byte[] root = log.roots.apply(checkpoint.size());
        if (root == null) {
            return Verdict.UNKNOWN;
        }
        return Arrays.equals(root, checkpoint.root()) ? Verdict.MATCHES : Verdict.DIFFERS;
    }

    private @Nullable Checkpoint genuine(SignedNote note, Known log) {
        try {
            Checkpoint claimed = Checkpoint.parse(note.text());
            if (log.origin == null || claimed.origin().equals(log.origin)) {
                // One genuine checkpoint shows that the log has not got other keys.
                if (claimed.size() < log.first && hasGenuine) {
                    listener.archived(claimed);
                    return claimed;
                }
                Optional<Instant> time = note.claimedTime(log.keys);
                boolean isSameDay = time.isPresent() && day(time).equals(day(signed));
                if (!trustsMatches || !isSameDay || verdict(claimed, log) != Verdict.MATCHES) {
                    verify(note, claimed, log);
                }
                signed = time;
                hasGenuine = true;
                listener.found(note, claimed);
                if (claimed.size() >= log.first) {
                    AnchorPointer.of(note, verifier, log.keys)
                            .ifPresent(pointer -> follow(pointer, claimed.size(), log));
                }
                return claimed;
            }
            whyIgnored = "it belongs to another log. A restore begins a new one: send its first checkpoint with"
                    + " `ferrohsm audit anchor`, and give the old checkpoints only with the old log's --file";
        } catch (NoteException e) {
            whyIgnored = String.valueOf(e.getMessage());
            whyForged = whyIgnored;
        }
        ignored++;
        return null;
    }

    private void verify(SignedNote note, Checkpoint claimed, Known log) throws NoteException {
        try {
            note.verify(verifier, log.keys);
        } catch (NoteException e) {
            forged.add(claimed);
            forged.subSet(forged.first(), false, forged.last(), false).clear();
            lastForged =
                    note.claimedTime(List.of()).filter(lastForged::isBefore).orElse(lastForged);
            throw e;
        }
    }

    private void follow(AnchorPointer pointer, long size, Known log) {
        if (pointer.side() == AnchorPointer.Side.ENDS) {
            ends.add(size);
        } else {
            begins.add(size);
            listener.begins(size, size == log.first);
        }
    }

    /** The sizes at which a part that has been read was closed, and whose successor none of the anchors has. */
    public static NavigableSet<Long> withoutSuccessor(List<AnchorComparison> anchors) {
        return unmatched(anchors, anchor -> anchor.ends, anchor -> anchor.begins);
    }

    /** The sizes at which a part that has been read begins, and whose closed part none of the anchors has. */
    public static NavigableSet<Long> withoutClosedPart(List<AnchorComparison> anchors) {
        return unmatched(anchors, anchor -> anchor.begins, anchor -> anchor.ends);
    }

    private static NavigableSet<Long> unmatched(
            List<AnchorComparison> anchors,
            Function<AnchorComparison, Set<Long>> one,
            Function<AnchorComparison, Set<Long>> other) {
        NavigableSet<Long> sizes = new TreeSet<>();
        anchors.forEach(anchor -> sizes.addAll(one.apply(anchor)));
        anchors.forEach(anchor -> sizes.removeAll(other.apply(anchor)));
        return sizes;
    }

    private static Optional<Long> day(Optional<Instant> time) {
        return time.map(each -> Tally.day(each.toEpochMilli()));
    }

    boolean isExhausted() {
        return exhausted;
    }

    /** How many notes were of other logs, or not genuine. */
    long ignored() {
        return ignored;
    }

    String whyIgnored() {
        return whyIgnored;
    }

    /**
     * What was wrong with the last note that claimed to be of this log. Null if none was, or one of {@code forks} excuses them all: a
     * history that parted before the first checkpoint has keys of its own.
     */
    @Nullable
    String whyForged(List<RecordedFork> forks) {
        boolean areExcused = !forged.isEmpty()
                && forks.stream()
                        .anyMatch(
                                fork -> forged.stream().allMatch(each -> fork.excuses(each, Optional.of(lastForged))));
        return areExcused ? null : whyForged;
    }
}
