// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.audit.log.CheckpointKeys;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteAlgorithm;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.AnchorComparison.Known;
import org.ferrohsm.audit.verify.AnchorComparison.Verdict;
import org.ferrohsm.audit.verify.CheckpointQueue.Arrival;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.jspecify.annotations.Nullable;

/** Compares the log with its own newest checkpoint, and with those that anchors have kept. */
final class CheckpointCheck {
    private final Evidence evidence;
    private final Findings findings;
    private final Source own;
    private final List<Source> anchors;
    private final List<Source> sources = new ArrayList<>();
    private final Coverage coverage = new Coverage();
    private final List<RecordedFork> forks = new ArrayList<>();

    /** For each day with records, the number after that of its last. */
    private final TreeMap<Long, Long> days = new TreeMap<>();

    private Frontier frontier = new Frontier();
    private List<NoteKey> keys;
    private @Nullable String origin;
    private long first;
    private long covered;

    /** Whether this log itself has forked, so that an anchor's checkpoints need not be in order. */
    private boolean hasForked;

    CheckpointCheck(Evidence evidence, @Nullable String ownNote, Findings findings) {
        this.evidence = evidence;
        this.findings = findings;
        this.keys = evidence.keys();
        Queue<SignedNote> ownNotes = new ArrayDeque<>();
        this.own = new Source("the log itself", new AnchorComparison(ownNotes::poll, evidence.verifier()), null);
        this.anchors = evidence.files().stream()
                .map(file -> new Source(file.name(), new AnchorComparison(file, evidence.verifier()), file))
                .toList();
        if (ownNote != null) {
            sources.add(own);
            try {
                ownNotes.add(SignedNote.parse(ownNote));
            } catch (NoteException e) {
                own.failInvalid(String.valueOf(e.getMessage()));
            }
        }
        sources.addAll(anchors);
    }

    /** Starts after the archived records, which make up {@code tree}. */
    void startAt(Frontier tree) {
        frontier = tree;
        first = tree.size();
    }

    VerifyReport.Comparison own() {
        return own.result();
    }

    List<VerifyReport.Comparison> anchors() {
        return anchors.stream().map(Source::result).toList();
    }

    List<RecordedFork> forks() {
        return List.copyOf(forks);
    }

    List<Coverage.Gap> gaps() {
        return coverage.gaps(days.entrySet().stream()
                .map(day -> new Coverage.Days(day.getKey(), day.getKey(), day.getValue(), true))
                .toList());
    }

    /** Takes the next record of the chain, and compares the checkpoints that end with it. */
    void check(AuditRecord record, byte[] leaf) {
        if (record.event().is(AuditAction.CHECKPOINT_KEY) || record.event().is(AuditAction.LOG_SEGMENT)) {
            record.event().text(CheckpointKeys.ED25519_DETAIL).ifPresent(named -> learnKeys(record, named));
            // The checkpoint of the archived records ends just before a pruned log's first record.
            compare(record.log());
        }
        RecordedFork.of(record).ifPresent(recorded -> {
            forks.add(recorded);
            hasForked |= recorded.fork().log().equals(record.log());
        });
        frontier.add(leaf);
        days.put(Tally.day(record.wallMillis()), frontier.size());
        compare(record.log());
    }

    private void compare(UUID log) {
        if (!keys.isEmpty()) {
            Known known = known(log);
            sources.forEach(source -> source.compare(frontier.size(), known));
        }
    }

    private Known known(@Nullable UUID log) {
        if (log != null && origin == null) {
            origin = CheckpointKeys.origin(log);
        }
        return new Known(origin, keys, first, size -> size == frontier.size() ? frontier.root() : null);
    }

    /** For a chain that is broken: reports the checkpoints up to there that no record has excused. */
    void stop() {
        sources.forEach(Source::judgeAll);
    }

    /** Reports the checkpoints that are left after the last record, and evidence that proved nothing. */
    void checkEnd(@Nullable UUID log) {
        sources.forEach(source -> source.checkEnd(known(log)));
        AnchorComparison.withoutSuccessor(
                        anchors.stream().map(source -> source.comparison).toList())
                .headSet(frontier.size())
                .forEach(
                        size -> findings.add(
                                new Defect(
                                        Damage.CHECKPOINT_MISSING,
                                        size,
                                        "an anchor was closed here, and the file that continues it was not read: give that with --anchor too")));
        if (sources.stream().allMatch(Source::isSilent) && !evidence.keys().isEmpty()) {
            findings.add(new Defect(
                    Damage.CHECKPOINT_MISSING,
                    first,
                    "the log has no checkpoint, so the keys that you gave vouch for none of its records"));
        }
    }

    /** The log names its keys. If the verifier was given keys, they must be the same. */
    private void learnKeys(AuditRecord record, String named) {
        try {
            if (evidence.keys().isEmpty()) {
                keys = List.of(NoteKey.parse(named));
            }
            String hash = record.event().text(CheckpointKeys.ML_DSA_DETAIL).orElse("");
            if (!keys.stream()
                    .allMatch(key -> key.algorithm() == NoteAlgorithm.ED25519
                            ? key.text().equals(named)
                            : CheckpointKeys.hash(key).equals(hash))) {
                findings.add(new Defect(
                        Damage.CHECKPOINT_INVALID,
                        record.seq(),
                        "it names other checkpoint keys than the ones you gave"));
            }
        } catch (NoteException e) {
            findings.add(
                    new Defect(Damage.CHECKPOINT_INVALID, record.seq(), "it names an invalid key: " + e.getMessage()));
        }
    }

    /** A checkpoint that does not match, after {@code covered} records that do. A later record can still excuse it. */
    private record Suspect(Arrival arrival, long covered) {}

    /** The checkpoints from one place. Each is compared when the log reaches its size. */
    private final class Source {
        private final String name;
        private final AnchorComparison comparison;
        private final @Nullable CheckpointFile anchor;
        private final Set<Damage> found = EnumSet.noneOf(Damage.class);
        private final CheckpointQueue queue;
        private final Queue<Suspect> suspects = new ArrayDeque<>();
        private @Nullable Arrival firstBehind;
        private long matched;
        private long largest;
        private long excused;

        Source(String name, AnchorComparison comparison, @Nullable CheckpointFile anchor) {
            this.name = name;
            this.comparison = comparison;
            this.queue = new CheckpointQueue(comparison);
            this.anchor = anchor;
        }

        VerifyReport.Comparison result() {
            return new VerifyReport.Comparison(
                    name,
                    queue.isExhausted() && matched > 0 && forged() == null && found.isEmpty(),
                    matched,
                    largest,
                    queue.archived(),
                    comparison.ignored() + (anchor == null ? 0 : anchor.skipped()),
                    excused);
        }

        void compare(long most, Known log) {
            for (Arrival next = queue.next(most, log); next != null; next = queue.next(most, log)) {
                if (next.isBehind() && firstBehind == null) {
                    firstBehind = next;
                }
                if (AnchorComparison.verdict(next.checkpoint(), log) == Verdict.MATCHES) {
                    match(next);
                } else {
                    suspects.add(new Suspect(next, largest));
                }
                if (suspects.size() > CheckpointQueue.MOST) {
                    judge(suspects.remove());
                }
            }
        }

        private void match(Arrival checkpoint) {
            matched++;
            largest = checkpoint.size();
            covered = largest;
            if (anchor != null && checkpoint.isDated()) {
                checkpoint.time().ifPresent(time -> coverage.add(largest, time));
            }
        }

        void judgeAll() {
            suspects.forEach(this::judge);
            suspects.clear();
            if (firstBehind != null && !hasForked) {
                failOrder(firstBehind);
            }
        }

        private void failOrder(Arrival arrival) {
            fail(
                    Damage.CHECKPOINT_INVALID,
                    arrival.size(),
                    "a checkpoint in " + name + " is smaller than the one before it");
        }

        private void judge(Suspect suspect) {
            Arrival arrival = suspect.arrival;
            String unexcused = hasForked ? "; no LOG_FORK that was recorded after its signature covers it" : "";
            if (anchor != null && comparison.excuse(forks, arrival.checkpoint(), arrival.time())) {
                excused++;
            } else if (arrival.size() > frontier.size()) {
                fail(
                        Damage.CHECKPOINT_AHEAD,
                        frontier.size(),
                        "a checkpoint in " + name + " covers " + arrival.size()
                                + " records: an older log was put back, or its end was cut off" + unexcused);
            } else if (arrival.isBehind() && !hasForked) {
                failOrder(arrival);
            } else {
                fail(
                        Damage.CHECKPOINT_MISMATCH,
                        suspect.covered,
                        "the checkpoint of " + arrival.size() + " records in " + name
                                + " does not match: this record or a later one was rewritten, or an older log was put back and has grown since"
                                + unexcused);
            }
        }

        void checkEnd(Known log) {
            compare(Long.MAX_VALUE, log);
            judgeAll();
            String forged = forged();
            if (forged != null) {
                failInvalid(forged + "; --checkpoint-keys shows whether the checkpoint or the log is forged");
            }
            if (anchor != null && origin != null && excused == 0) {
                anchor.fork(origin).ifPresent(why -> fail(Damage.CHECKPOINT_INVALID, covered, why));
            }
            if (matched == 0 && found.isEmpty() && !isSilent()) {
                if (queue.archived() > 0) {
                    fail(
                            Damage.CHECKPOINT_MISSING,
                            first,
                            "all checkpoints in " + name
                                    + " end in archived records: give the archives with --archive");
                } else {
                    failInvalid(comparison.whyIgnored());
                }
            }
        }

        /** A configured anchor that has nothing of these records is no evidence, and no damage either. Nor is one of another history. */
        boolean isSilent() {
            return anchor != null && (anchor.isConfigured() || excused > 0) && matched == 0;
        }

        /** A log that was rewritten with new keys must not be able to disown its old checkpoints. */
        private @Nullable String forged() {
            return evidence.keys().isEmpty() ? comparison.whyForged(forks) : null;
        }

        void failInvalid(String why) {
            fail(Damage.CHECKPOINT_INVALID, covered, "a checkpoint in " + name + " is not valid: " + why);
        }

        /** Once for each kind: after one mismatch, every later checkpoint is a mismatch too. */
        private void fail(Damage damage, long seq, String detail) {
            if (found.add(damage)) {
                findings.add(new Defect(damage, seq, detail));
            }
        }
    }
}
