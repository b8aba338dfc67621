// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.tlog.TreeProof;
import org.ferrohsm.crypto.engine.Engines;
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
        return store.read(tx -> CheckpointKeys.load(tx, log.head(tx).log(), settings.key(), engines))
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

    /** The tree of the first {@code size} records, built from {@code known} if possible. */
    Frontier at(long size, Frontier known) throws AnchorException {
        if (known.size() == size || size == 0) {
            return size == 0 ? new Frontier() : known;
        }
        Frontier archived = store.read(Segments::archivedTree);
        Frontier tree = known.size() < size && known.size() >= archived.size() ? known.copy() : archived;
        Iterator<byte[]> leaves = leaves(tree.size());
        while (tree.size() < size && leaves.hasNext()) {
            tree.add(leaves.next());
        }
        if (tree.size() != size) {
            throw new AnchorException("it needs record " + size + ", which is not in the store", null);
        }
        return tree;
    }

    private Iterator<byte[]> leaves(long from) {
        StoreSource rows = new StoreSource(store, null, from);
        return Stream.generate(() -> Optional.ofNullable(rows.next()))
                .takeWhile(Optional::isPresent)
                .map(row -> TreeHash.leaf(row.orElseThrow().record()))
                .iterator();
    }

    /** A checkpoint for an anchor that is known to have the tree {@code known}. */
    record Delivery(AnchoredTree tree, SignedNote note, Checkpoint checkpoint, Frontier known)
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
            Optional<Checkpoint> later = genuine(kept, checkpoint.size()).findFirst();
            if (later.isPresent()) {
                compare(later.get());
            }
            return later.isPresent();
        }

        @Override
        public void requireMatch(List<SignedNote> kept) throws AnchorException {
            for (Checkpoint other :
                    genuine(kept, tree.store.read(Segments::first)).toList()) {
                compare(other);
            }
        }

        private Stream<Checkpoint> genuine(List<SignedNote> notes, long minimumSize) {
            List<NoteKey> keys = tree.keys();
            return notes.stream()
                    .filter(other -> other.claimedSize(checkpoint.origin()) >= minimumSize)
                    // A torn note lacks a signature.
                    .filter(other -> other.signatures().size() >= keys.size())
                    .flatMap(other -> tree.verified(other, keys).stream());
        }

        private void compare(Checkpoint other) throws AnchorException {
            if (other.size() > tree.size()
                    || !Arrays.equals(other.root(), tree.at(other.size(), known).root())) {
                throw new AnchorException(
                        "it has a checkpoint of " + other.size()
                                + " records that does not match this log: an older copy of the store was put back, or two copies are in use",
                        null);
            }
        }
    }
}
