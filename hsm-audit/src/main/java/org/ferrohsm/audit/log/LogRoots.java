// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;

/**
 * The roots that a log has had, up to one moment. Each is proved against the log's head, so that whoever changes rows of the store can
 * make a root unknown, but not wrong.
 *
 * @param size the number of records
 * @param first the first record that has not been archived
 * @param saved the tree of the newest checkpoint
 * @param whole the tree of all records; empty if the log is damaged
 */
record LogRoots(TokenStore store, long size, long first, Frontier saved, Optional<Frontier> whole) {
    private static final int PAGE = 512;

    static LogRoots read(TokenStore store, AuditLog log, AuditSettings settings) {
        return store.read(tx -> {
            AuditHead head = log.head(tx);
            long first = Segments.first(tx);
            try {
                TreeState tree = TreeState.load(tx, settings.sealer(head.log()));
                Frontier saved = tree.frontier().copy();
                return new LogRoots(store, head.count(), first, saved, extend(tx, tree, head));
            } catch (HsmException e) {
                return new LogRoots(store, head.count(), first, new Frontier(), Optional.empty());
            }
        });
    }

    private static Optional<Frontier> extend(StoreReader tx, TreeState tree, AuditHead head) {
        while (tree.size() < head.count()) {
            List<AuditRow> page = tx.audit(tree.size(), (int) Math.min(PAGE, head.count() - tree.size()));
            if (page.isEmpty()) {
                break;
            }
            tree.add(page);
        }
        return Arrays.equals(tree.last(), head.last()) ? Optional.of(tree.frontier()) : Optional.empty();
    }

    /** The root of the first {@code records}; empty if there are not so many, or they are archived or damaged. */
    Optional<byte[]> at(long records) {
        if (whole.isEmpty() || records > size) {
            return Optional.empty();
        }
        if (records == saved.size()) {
            return Optional.of(saved.root());
        }
        try {
            return records <= first ? Optional.empty() : StoredTree.rootAt(store, records, whole.get());
        } catch (HsmException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A record; empty if it is archived or damaged. */
    Optional<AuditRecord> record(long seq) {
        try {
            return whole.flatMap(tree -> StoredTree.record(store, seq, tree));
        } catch (HsmException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
