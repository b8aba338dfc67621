// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.search.Block.Outline;
import org.ferrohsm.audit.search.Block.Positions;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The blocks of the index in a store. Any process may write any of them, and all write the same.
 *
 * @param writable false for a store that must stay as it is
 */
record StoredIndex(LogRows.Stored rows, LogEntries entries, boolean writable) {
    /** The first block that the background has yet to look at. Only a hint. */
    private static final StoreEntry<Long> PROGRESS =
            EntryKind.LOG_INDEX.inStore("next").as(EntryCodec.NUMBER);

    /** The outline of a block, if the block still ends with the record that it was made from. */
    Optional<Outline> outline(long block) {
        return load(LogEntries.outline(block));
    }

    /** The outline of the group that has the records from {@code from} to before {@code end}, if all its blocks have one. */
    Optional<Outline> group(long from, long end) {
        StoreEntry<byte[]> entry = LogEntries.group(from / Block.SIZE / LogEntries.GROUP);
        return load(entry).filter(group -> group.from() <= from).or(() -> {
            List<Outline> blocks = new ArrayList<>();
            for (long block = end / Block.SIZE - 1; block >= from / Block.SIZE; block--) {
                Optional<Outline> outline = outline(block);
                if (outline.isEmpty()) {
                    return Optional.empty();
                }
                blocks.add(0, outline.get());
            }
            Optional<Outline> joined = Outline.join(blocks).filter(group -> group.from() <= from);
            joined.ifPresent(group -> write(tx -> {
                if (Segments.first(tx) < end) {
                    entries.save(tx, entry, group.encode());
                }
            }));
            return joined;
        });
    }

    private Optional<Outline> load(StoreEntry<byte[]> entry) {
        return rows.inTransaction(tx -> entries.load(tx, entry)
                .flatMap(Outline::decode)
                .filter(outline -> tx.audit(outline.end() - 1, 1).stream()
                        .anyMatch(row -> Arrays.equals(TreeHash.leaf(row.record()), outline.last()))));
    }

    Optional<Positions> positions(long block, Outline outline) {
        return rows.inTransaction(tx -> entries.load(tx, LogEntries.positions(block)))
                .map(Positions::new)
                .filter(positions -> positions.belongTo(outline));
    }

    /** Saves a complete block. One with a broken chain is not saved, or records could be changed just while it is made. */
    boolean save(long number, Block block) {
        return block.chained()
                && write(tx -> {
                    // Otherwise the entries would outlive records that were pruned meanwhile.
                    if (Segments.first(tx) < block.outline().end()) {
                        entries.save(
                                tx, LogEntries.outline(number), block.outline().encode());
                        entries.save(
                                tx,
                                LogEntries.positions(number),
                                block.positions().encoded());
                    }
                });
    }

    long progress() {
        return rows.inTransaction(tx -> entries.load(tx, PROGRESS)).orElse(0L);
    }

    boolean saveProgress(long block) {
        return write(tx -> entries.save(tx, PROGRESS, block));
    }

    private boolean write(Consumer<StoreWriter> work) {
        try {
            return writable
                    && rows.store().write(tx -> {
                        work.accept(tx);
                        return true;
                    });
        } catch (StoreException | HsmException e) {
            // A full disk must not stop a search, which has the records themselves.
            return false;
        }
    }
}
