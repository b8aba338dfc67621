// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.CheckpointKeys;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteAlgorithm;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.VerifyReport.Finding;
import org.jspecify.annotations.Nullable;

/** Compares the log with its own newest checkpoint, and with those that anchors have kept. */
final class CheckpointCheck {
    private final Evidence evidence;
    private final Findings findings;
    private final Source own;
    private final List<Source> anchors;
    private final List<Source> sources = new ArrayList<>();
    private Frontier frontier = new Frontier();
    private List<NoteKey> keys;
    private long first;
    private long covered;

    CheckpointCheck(Evidence evidence, @Nullable String ownNote, Findings findings) {
        this.evidence = evidence;
        this.findings = findings;
        this.keys = evidence.keys();
        Queue<SignedNote> ownNotes = new ArrayDeque<>();
        this.own = new Source("the log itself", ownNotes::poll, () -> 0);
        this.anchors = evidence.files().stream()
                .map(file -> new Source(file.name(), file::next, file::skipped))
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

    /** Takes the next record of the chain, and compares the checkpoints that end with it. */
    void check(AuditRecord record, byte[] leaf) {
        if (record.event().is(AuditAction.CHECKPOINT_KEY) || record.event().is(AuditAction.LOG_SEGMENT)) {
            record.event().text(CheckpointKeys.ED25519_DETAIL).ifPresent(named -> learnKeys(record, named));
            // The checkpoint of the archived records ends just before a pruned log's first record.
            compare(record.log());
        }
        frontier.add(leaf);
        compare(record.log());
    }

    private void compare(UUID log) {
        if (!keys.isEmpty()) {
            sources.forEach(source -> source.compare(log));
        }
    }

    /** Reports the checkpoints that are left after the last record, and evidence that proved nothing. */
    void checkEnd(@Nullable UUID log) {
        sources.forEach(source -> source.checkEnd(log));
        if (sources.isEmpty() && !evidence.keys().isEmpty()) {
            findings.add(new Finding(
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
                findings.add(new Finding(
                        Damage.CHECKPOINT_INVALID,
                        record.seq(),
                        "it names other checkpoint keys than the ones you gave"));
            }
        } catch (NoteException e) {
            findings.add(
                    new Finding(Damage.CHECKPOINT_INVALID, record.seq(), "it names an invalid key: " + e.getMessage()));
        }
    }

    /** The checkpoints from one place. Each is compared when the log reaches its size. */
    private final class Source {
        private final String name;
        private final Supplier<@Nullable SignedNote> notes;
        private final LongSupplier skipped;
        private final Set<Damage> found = EnumSet.noneOf(Damage.class);
        private @Nullable Checkpoint waiting;
        private @Nullable String forged;
        private boolean exhausted;
        private long matched;
        private long largest;
        private long archived;
        private long ignored;
        private String whyIgnored = "";

        Source(String name, Supplier<@Nullable SignedNote> notes, LongSupplier skipped) {
            this.name = name;
            this.notes = notes;
            this.skipped = skipped;
        }

        VerifyReport.Comparison result() {
            return new VerifyReport.Comparison(
                    name,
                    exhausted && matched > 0 && forged == null && found.isEmpty(),
                    matched,
                    largest,
                    archived,
                    ignored + skipped.getAsLong());
        }

        void compare(@Nullable UUID log) {
            for (Checkpoint next = peek(log); next != null && next.size() <= frontier.size(); next = peek(log)) {
                waiting = null;
                if (next.size() < first) {
                    archived++;
                } else if (next.size() < frontier.size()) {
                    fail(
                            Damage.CHECKPOINT_INVALID,
                            next.size(),
                            "a checkpoint in " + name + " is smaller than the one before it");
                } else if (Arrays.equals(next.root(), frontier.root())) {
                    matched++;
                    largest = next.size();
                    covered = largest;
                } else {
                    fail(
                            Damage.CHECKPOINT_MISMATCH,
                            largest,
                            "the checkpoint of " + next.size() + " records in " + name
                                    + " does not match: this record or a later one was rewritten");
                }
            }
        }

        void checkEnd(@Nullable UUID log) {
            compare(log);
            if (forged != null) {
                failInvalid(forged);
            }
            if (waiting != null) {
                fail(
                        Damage.CHECKPOINT_AHEAD,
                        frontier.size(),
                        "a checkpoint in " + name + " covers " + waiting.size()
                                + " records: an older log was put back, or its end was cut off");
            } else if (matched == 0 && found.isEmpty()) {
                if (archived > 0) {
                    fail(
                            Damage.CHECKPOINT_MISSING,
                            first,
                            "all checkpoints in " + name
                                    + " end in archived records: give the archives with --archive");
                } else {
                    failInvalid(whyIgnored);
                }
            }
        }

        /** The next checkpoint that the log's keys have signed. */
        private @Nullable Checkpoint peek(@Nullable UUID log) {
            while (waiting == null && !exhausted) {
                SignedNote note = notes.get();
                exhausted = note == null;
                waiting = note == null ? null : genuine(note, log);
            }
            return waiting;
        }

        private @Nullable Checkpoint genuine(SignedNote note, @Nullable UUID log) {
            try {
                if (log == null || Checkpoint.parse(note.text()).origin().equals(CheckpointKeys.origin(log))) {
                    return note.verify(evidence.verifier(), keys);
                }
                whyIgnored = "it belongs to another log";
            } catch (NoteException e) {
                whyIgnored = String.valueOf(e.getMessage());
                // A log that was rewritten with new keys must not be able to disown its old checkpoints.
                if (evidence.keys().isEmpty()) {
                    forged = whyIgnored + "; --checkpoint-keys shows whether the checkpoint or the log is forged";
                }
            }
            ignored++;
            return null;
        }

        void failInvalid(String why) {
            fail(Damage.CHECKPOINT_INVALID, covered, "a checkpoint in " + name + " is not valid: " + why);
        }

        /** Once for each kind: after one mismatch, every later checkpoint is a mismatch too. */
        private void fail(Damage damage, long seq, String detail) {
            if (found.add(damage)) {
                findings.add(new Finding(damage, seq, detail));
            }
        }
    }
}
