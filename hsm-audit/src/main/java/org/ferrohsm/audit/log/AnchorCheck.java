// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Compares one anchor's checkpoints with the log, and stops the use of keys if one contradicts it. That checkpoint is saved in the store,
 * so that other processes stop too without asking the anchor. Each compares it again, so nobody can stop them with a forged one.
 */
final class AnchorCheck {
    /** Until when the anchor had all records at the last comparison, and the size of the largest checkpoint that matched. */
    record Compared(Instant time, long size) {}

    private final String anchor;
    private final AnchoredTree tree;
    private final StoreEntry<SignedNote> contradictionEntry;
    private final StoreEntry<RecordFields> comparedEntry;
    private volatile @Nullable String savedAndCompared;

    AnchorCheck(String anchor, AnchoredTree tree) {
        this.anchor = anchor;
        this.tree = tree;
        this.contradictionEntry = EntryKind.ANCHOR_CONTRADICTION.inStore(anchor).as(AnchorSpool.NOTE);
        this.comparedEntry = LogSealer.withFields(EntryKind.ANCHOR_COMPARED.inStore(anchor));
    }

    /** Returns the size of the largest genuine checkpoint that matches the log, 0 if there is none. */
    long requireMatch(List<SignedNote> notes) throws AnchorException {
        AnchoredTree.Comparison comparison = tree.compare(notes);
        requireExplained(comparison.contradictions());
        return comparison.matched();
    }

    /** See {@link AnchoredTree#unproved}. */
    void requireProved(SignedNote last, Frontier known) throws AnchorException {
        requireExplained(tree.unproved(last, known).stream().toList());
    }

    private void requireExplained(List<Contradiction> contradictions) throws AnchorException {
        Contradiction found = unexplained(contradictions, true).orElse(null);
        if (found == null) {
            return;
        }
        try {
            tree.store().write(tx -> {
                contradictionEntry.put(tx, found.note());
                return true;
            });
        } catch (StoreException e) {
            // The other processes learn it from the anchor.
        }
        throw new AnchorException(found.sentence(anchor) + ". " + Hold.WAY_OUT, null);
    }

    /** The last of these, unless they all belong to a settled history. A hold has then been imposed. */
    private Optional<Contradiction> unexplained(List<Contradiction> found, boolean canBeVerified) {
        Map<LogPoint, Instant> points = new HashMap<>();
        found.forEach(each ->
                points.put(each.point(), each.note().claimedTime(List.of()).orElse(Instant.MAX)));
        return found.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> !tree.log().observer.explains(points, last.sentence(anchor), canBeVerified));
    }

    /** Stops this process too if another has saved a contradiction. */
    void followOthers() {
        Optional<SignedNote> saved = tree.store().read(contradictionEntry::get);
        if (saved.isPresent() && !saved.get().format().equals(savedAndCompared)) {
            unexplained(tree.compare(List.of(saved.get())).contradictions(), true);
            savedAndCompared = saved.get().format();
        }
    }

    /** Stops the use of keys if the saved contradiction or the newest of {@code recent} contradicts the log. */
    void compareNewest(List<SignedNote> recent) {
        String origin = tree.origin();
        long present = tree.size();
        // After a fork, the last checkpoint need not be the largest.
        long newest = recent.stream()
                .mapToLong(note -> note.claimedSize(origin))
                .filter(size -> size <= present)
                .reduce(0, (earlier, later) -> later);
        List<SignedNote> notes = Stream.concat(
                        recent.stream().filter(note -> note.claimedSize(origin) >= newest),
                        tree.store().read(contradictionEntry::get).stream())
                .toList();
        unexplained(tree.compare(notes).contradictions(), true);
        if (!recent.isEmpty() && tree.keys().isEmpty()) {
            // A store gets its keys with its first anchor, so this is a copy from before that.
            unexplained(
                    recent.stream()
                            .filter(note -> note.claimedSize(origin) > present)
                            .flatMap(note -> claimed(note, present).stream())
                            .toList(),
                    false);
        }
    }

    private static Optional<Contradiction> claimed(SignedNote note, long present) {
        try {
            return Optional.of(new Contradiction(note, Checkpoint.parse(note.text()), present));
        } catch (NoteException e) {
            return Optional.empty();
        }
    }

    /** Empty if there has been none, or its entry is not genuine. */
    Optional<Compared> compared(StoreReader tx) {
        try {
            return comparedEntry
                    .get(tx, tree.settings().sealer(tree.log().head(tx).log()))
                    .map(fields -> new Compared(Instant.ofEpochMilli(fields.number(2)), fields.number(3)));
        } catch (HsmException e) {
            return Optional.empty();
        }
    }

    /** {@code covered} is how many records the anchor is known to have. One that gets no more checkpoints stays at an earlier time. */
    void saveCompared(StoreWriter tx, long size, long covered) {
        AuditSettings settings = tree.settings();
        RecordFields fields = new RecordFields();
        fields.put(1, 1);
        fields.put(2, Math.min(settings.clock().millis(), firstUncovered(tx, covered)));
        fields.put(3, size);
        comparedEntry.put(tx, settings.sealer(tree.log().head(tx).log()), fields);
    }

    /** The time of a record. One that has been archived or removed counts as very old. */
    private long firstUncovered(StoreReader tx, long seq) {
        return seq >= tree.log().head(tx).count()
                ? Long.MAX_VALUE
                : Segments.record(tx, seq).map(AuditRecord::wallMillis).orElse(0L);
    }

    void forgetCompared(StoreWriter tx) {
        comparedEntry.remove(tx);
    }
}
