// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.tlog.TreeProof;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.TokenStore;

/** Answers anchors' questions about a log: which notes it has signed, and how its Merkle tree has grown. */
record AnchoredTree(TokenStore store, AuditLog log, AuditSettings settings, Engines engines) {

    String origin() {
        return CheckpointKeys.origin(store.read(log::head).log());
    }

    long size() {
        return store.read(log::head).count();
    }

    /** Empty before the first checkpoint. */
    List<NoteKey> keys() {
        return store.read(tx ->
                        CheckpointKeys.load(tx, settings.sealer(log.head(tx).log()), engines))
                .map(CheckpointKeys::publicKeys)
                .orElseGet(List::of);
    }

    /** The checkpoint in a note, if {@code keys} have signed it. */
    Optional<Checkpoint> verified(SignedNote note, List<NoteKey> keys) {
        try {
            return Optional.of(note.verify(new NoteVerifier(engines), keys));
        } catch (NoteException e) {
            return Optional.empty();
        }
    }

    /**
     * How some notes compare with the log.
     *
     * @param matched the size of the largest genuine checkpoint that matches; 0 if there is none
     */
    record Comparison(long matched, List<Contradiction> contradictions) {}

    /** The notes must have been read before this call, or the log could seem to be behind them. */
    Comparison compare(List<SignedNote> notes) {
        if (notes.isEmpty()) {
            return new Comparison(0, List.of());
        }
        List<NoteKey> keys = keys();
        LogRoots roots = LogRoots.read(store, log, settings);
        long matched = 0;
        List<Contradiction> contradictions = new ArrayList<>();
        for (SignedNote note : notes) {
            Optional<Checkpoint> whole =
                    verified(note, keys).filter(any -> note.signatures().size() >= keys.size());
            // A note with one torn or damaged signature is no proof of delivery, but its other signature can contradict
            // the log.
            Checkpoint checkpoint = whole.or(() -> keys.stream()
                            .flatMap(key -> verified(note, List.of(key)).stream())
                            .findFirst())
                    .orElse(null);
            if (checkpoint == null) {
                continue;
            }
            Optional<Boolean> matches = roots.at(checkpoint.size()).map(root -> Arrays.equals(root, checkpoint.root()));
            if (checkpoint.size() > roots.size() || !matches.orElse(true)) {
                contradictions.add(new Contradiction(note, checkpoint, roots.size()));
            } else if (matches.isPresent() && whole.isPresent()) {
                matched = Math.max(matched, checkpoint.size());
            }
        }
        return new Comparison(matched, contradictions);
    }

    /**
     * An anchor's last checkpoint, if the records after it do not lead to the head. Whoever rewinds a store can also remove the records
     * that would tell its root, so that counts as a contradiction. Older damage does not matter if {@code known} is its tree.
     */
    Optional<Contradiction> unproved(SignedNote last, Frontier known) {
        LogRoots roots = LogRoots.read(store, log, settings);
        return verified(last, keys())
                .filter(checkpoint -> roots.whole().isPresent()
                        && checkpoint.size() > roots.first()
                        && roots.at(checkpoint.size()).isEmpty())
                .filter(checkpoint -> find(checkpoint.size(), known)
                        .filter(tree -> Arrays.equals(tree.root(), checkpoint.root())
                                && leadsTo(tree.copy(), roots.whole().orElseThrow()))
                        .isEmpty())
                .map(checkpoint -> new Contradiction(last, checkpoint, roots.size()));
    }

    private boolean leadsTo(Frontier tree, Frontier whole) {
        for (Iterator<byte[]> leaves = leaves(tree.size()); tree.size() < whole.size() && leaves.hasNext(); ) {
            tree.add(leaves.next());
        }
        return Arrays.equals(tree.root(), whole.root());
    }

    /** Whether the log has had keys for checkpoints. Only a young log has not, so there is little to read. */
    boolean hasHadKeys() {
        if (newest().size() > 0) {
            return true;
        }
        return rows(0).flatMap(row -> AuditRecord.of(row).stream())
                .map(AuditRecord::event)
                .anyMatch(event -> event.is(AuditAction.CHECKPOINT_KEY) || event.is(AuditAction.LOG_SEGMENT));
    }

    /** The tree of the first {@code size} records, built from {@code known} if possible. */
    Frontier at(long size, Frontier known) throws AnchorException {
        return find(size, known)
                .orElseThrow(
                        () -> new AnchorException("it needs record " + size + ", which is not in the store", null));
    }

    /** Empty if records are missing. The tree of the newest checkpoint is sealed, and needs none. */
    Optional<Frontier> find(long size, Frontier known) {
        if (known.size() == size || size == 0) {
            return Optional.of(size == 0 ? new Frontier() : known);
        }
        Frontier newest = newest();
        if (newest.size() == size) {
            return Optional.of(newest);
        }
        Frontier archived = store.read(Segments::archivedTree);
        Frontier tree = known.size() < size && known.size() >= archived.size() ? known.copy() : archived;
        Iterator<byte[]> leaves = leaves(tree.size());
        while (tree.size() < size && leaves.hasNext()) {
            tree.add(leaves.next());
        }
        return tree.size() == size ? Optional.of(tree) : Optional.empty();
    }

    private Frontier newest() {
        return store.read(tx -> TreeState.load(tx, settings.sealer(log.head(tx).log())))
                .frontier();
    }

    /**
     * Where the archived records end; empty if there are none. The store's own entries say so only together with a LOG_PRUNE record
     * in the chain, because whoever can write to the store can change them.
     */
    Optional<Anchor.Boundary> boundary() {
        LogRoots roots = LogRoots.read(store, log, settings);
        Optional<AuditRecord> start = store.read(tx -> Segments.record(tx, roots.first()));
        Optional<Frontier> archived = start.flatMap(Segments::treeBefore);
        if (archived.isEmpty() || !isPruned(roots)) {
            return Optional.empty();
        }
        Checkpoint end = new Checkpoint(origin(), roots.first(), archived.get().root());
        // The time of the checkpoint that it repeats.
        long seconds = start.orElseThrow().wallMillis() / 1000;
        return store.read(tx ->
                        CheckpointKeys.load(tx, settings.sealer(log.head(tx).log()), engines))
                .map(keys -> new SigningBoundary(end, keys, seconds));
    }

    private boolean isPruned(LogRoots roots) {
        return roots.at(roots.first() + 1).isPresent()
                && rows(roots.first())
                        .flatMap(row -> AuditRecord.of(row).stream())
                        .filter(record -> record.event().is(AuditAction.LOG_PRUNE)
                                && record.event().number(Segments.BEFORE).orElse(0) == roots.first())
                        .anyMatch(record -> roots.at(record.seq() + 1).isPresent());
    }

    private record SigningBoundary(Checkpoint checkpoint, CheckpointKeys keys, long seconds)
            implements Anchor.Boundary {
        @Override
        public SignedNote note(AnchorPointer pointer) {
            return keys.sign(checkpoint, pointer, seconds);
        }
    }

    private Iterator<byte[]> leaves(long from) {
        return rows(from).map(row -> TreeHash.leaf(row.record())).iterator();
    }

    private Stream<AuditRow> rows(long from) {
        StoreSource rows = new StoreSource(store, null, from);
        return Stream.generate(() -> Optional.ofNullable(rows.next()))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow);
    }

    /** Compares an anchor's notes, and returns {@link Comparison#matched} unless one contradicts the log. */
    @FunctionalInterface
    interface Comparer {
        long requireMatch(List<SignedNote> notes) throws AnchorException;
    }

    /** A checkpoint for an anchor that is known to have the tree {@code known}. */
    record Delivery(AnchoredTree tree, SignedNote note, Checkpoint checkpoint, Frontier known, Comparer comparer)
            implements Anchor.Statement {
        @Override
        public List<byte[]> consistency(long old) throws AnchorException {
            if (old > 0 && old < tree.store.read(Segments::first)) {
                throw new AnchorException(
                        "its last checkpoint ends in records that were pruned while it was not configured", null);
            }
            return TreeProof.consistency(tree.at(old, known), checkpoint.size(), tree.leaves(old));
        }

        @Override
        public long newestSize() {
            return tree.store.read(Checkpoints::stored).orElse(note).claimedSize(checkpoint.origin());
        }

        @Override
        public boolean isCoveredBy(List<SignedNote> kept) throws AnchorException {
            return comparer.requireMatch(kept) >= checkpoint.size();
        }

        @Override
        public void requireMatch(List<SignedNote> kept) throws AnchorException {
            comparer.requireMatch(kept);
        }
    }
}
