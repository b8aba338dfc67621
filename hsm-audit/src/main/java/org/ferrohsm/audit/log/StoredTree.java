// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.InclusionProof;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.tlog.TreeProof;
import org.ferrohsm.audit.tlog.TreeProof.Range;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Proves a record without reading the log. Each checkpoint saves the hashes of the large subtrees that it completes, so a proof needs a few
 * of those and at most two blocks of records. The hashes need no protection: a proof is checked against the signed checkpoint, and
 * missing or wrong ones are computed again.
 */
final class StoredTree {
    /** The width of the smallest subtree whose hash is saved. */
    static final int BLOCK = 1024;

    /** A long log without saved hashes keeps its progress if the call is cut short. */
    private static final int SAVE_EVERY = 256;

    private final TokenStore store;
    private final boolean useSaved;
    private final Frontier archived;
    private final Map<Range, byte[]> computed = new HashMap<>();
    private List<AuditRow> block = List.of();

    private StoredTree(TokenStore store, boolean useSaved) {
        this.store = store;
        this.useSaved = useSaved;
        this.archived = store.read(tx -> Segments.first(tx) == 0 ? new Frontier() : Segments.archivedTree(tx));
    }

    static InclusionProof prove(TokenStore store, long seq, SignedNote checkpoint) throws NoteException {
        InclusionProof proof = new StoredTree(store, true).prove(seq, checkpoint);
        if (!proof.isRight()) {
            proof = new StoredTree(store, false).prove(seq, checkpoint);
        }
        if (!proof.isRight()) {
            throw Fault.DEVICE_ERROR.because(
                    "the audit log does not match its checkpoint: run `ferrohsm audit verify`");
        }
        return proof;
    }

    /** The root of the first {@code size} records of {@code whole}; empty if the stored records are not those of that tree. */
    static Optional<byte[]> rootAt(TokenStore store, long size, Frontier whole) {
        return new StoredTree(store, true)
                .rootAt(size, whole)
                .or(() -> new StoredTree(store, false).rootAt(size, whole));
    }

    /** A record of {@code whole}; empty if the stored records are not those of that tree. */
    static Optional<AuditRecord> record(TokenStore store, long seq, Frontier whole) {
        return Stream.of(true, false)
                .map(useSaved -> new StoredTree(store, useSaved))
                .flatMap(tree -> {
                    byte[] record = tree.record(seq);
                    byte[] root =
                            TreeProof.root(TreeHash.leaf(record), seq, whole.size(), tree.siblings(seq, whole.size()));
                    return Arrays.equals(root, whole.root()) ? Stream.of(AuditRecord.parse(record)) : Stream.empty();
                })
                .findFirst();
    }

    /** The tree of the first {@code size} records, unchecked. */
    static Frontier frontier(TokenStore store, long size) {
        StoredTree stored = new StoredTree(store, true);
        Frontier tree = new Frontier();
        while (tree.size() < size) {
            long width = Long.highestOneBit(size - tree.size());
            tree.addSubtree(stored.hash(new Range(tree.size(), tree.size() + width)), width);
        }
        return tree;
    }

    private Optional<byte[]> rootAt(long size, Frontier whole) {
        long seq = size - 1;
        byte[] leaf = TreeHash.leaf(record(seq));
        List<byte[]> hashes = siblings(seq, whole.size());
        return Arrays.equals(TreeProof.root(leaf, seq, whole.size(), hashes), whole.root())
                ? Optional.of(TreeProof.rootAfter(leaf, seq, whole.size(), hashes))
                : Optional.empty();
    }

    static void save(StoreWriter tx, Map<Range, byte[]> hashes) {
        hashes.forEach((subtree, hash) -> entry(subtree).put(tx, hash));
    }

    /** Deletes the hashes of the subtrees whose last record is from {@code from} to before {@code before}. */
    static void drop(StoreWriter tx, long from, long before) {
        for (long end = (from / BLOCK + 1) * BLOCK; end <= before; end += BLOCK) {
            for (long width = BLOCK; end % width == 0; width *= 2) {
                entry(new Range(end - width, end)).remove(tx);
            }
        }
    }

    private InclusionProof prove(long seq, SignedNote checkpoint) throws NoteException {
        return new InclusionProof(
                record(seq),
                seq,
                siblings(seq, Checkpoint.parse(checkpoint.text()).size()),
                checkpoint);
    }

    private List<byte[]> siblings(long seq, long size) {
        List<byte[]> hashes =
                TreeProof.siblings(seq, size).stream().map(this::hash).toList();
        saveComputed();
        return hashes;
    }

    private byte[] hash(Range subtree) {
        if (subtree.to() <= archived.size()) {
            return archived.hash(subtree.from(), subtree.to());
        }
        if (subtree.width() == 1) {
            return TreeHash.leaf(record(subtree.from()));
        }
        if (subtree.width() < BLOCK || Long.bitCount(subtree.width()) > 1) {
            return fromChildren(subtree);
        }
        return saved(subtree).orElseGet(() -> {
            byte[] hash = fromChildren(subtree);
            computed.put(subtree, hash);
            if (computed.size() >= SAVE_EVERY) {
                saveComputed();
            }
            return hash;
        });
    }

    private byte[] fromChildren(Range subtree) {
        return TreeHash.node(hash(subtree.left()), hash(subtree.right()));
    }

    private Optional<byte[]> saved(Range subtree) {
        return useSaved
                ? store.read(entry(subtree)::get).filter(hash -> hash.length == TreeHash.LENGTH)
                : Optional.empty();
    }

    private void saveComputed() {
        if (!computed.isEmpty()) {
            store.write(tx -> {
                save(tx, computed);
                return true;
            });
            computed.clear();
        }
    }

    private byte[] record(long seq) {
        if (inBlock(seq).isEmpty() && seq >= archived.size()) {
            long first = Math.max(archived.size(), seq - seq % BLOCK);
            block = store.read(tx -> tx.audit(first, (int) (BLOCK - first % BLOCK)));
        }
        return inBlock(seq)
                .orElseThrow(() -> Fault.FUNCTION_FAILED.because("record " + seq
                        + " has just been archived, or is missing: try again, and then run `ferrohsm audit verify`"))
                .record();
    }

    private Optional<AuditRow> inBlock(long seq) {
        long index = block.isEmpty() ? -1 : seq - block.get(0).seq();
        return index >= 0 && index < block.size()
                ? Optional.of(block.get((int) index)).filter(row -> row.seq() == seq)
                : Optional.empty();
    }

    private static StoreEntry<byte[]> entry(Range subtree) {
        return EntryKind.LOG_SUBTREE.inStore(subtree.from() + "-" + subtree.to());
    }
}
