// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * What a process remembers of the last records that it has read or written, so that it can tell what a store has lost. Some of them
 * were never committed, so only those count that lead to an authentic head.
 */
final class RecentRecords {
    private static final int KEPT = 1 << 13;

    private record Seen(byte[] leaf, byte[] previous, boolean isChange) {}

    private final AtomicReferenceArray<@Nullable Seen> seen = new AtomicReferenceArray<>(KEPT);

    void add(AuditRecord record, byte[] leaf) {
        seen.set(
                Math.floorMod(record.seq(), KEPT),
                new Seen(leaf, record.previous(), Impact.of(record.event()).isChange()));
    }

    /** Goes back from {@code lost} to a record that {@code tx} has, or that this process does not know. */
    LogHistory.Loss lossOf(StoreReader tx, LogPoint lost) {
        Set<LogPoint> stored = tx.audit(Math.max(0, lost.count() - KEPT), KEPT).stream()
                .map(row -> LogPoint.of(row.seq() + 1, TreeHash.leaf(row.record())))
                .collect(Collectors.toSet());
        Deque<byte[]> uses = new ArrayDeque<>();
        LogPoint needed = lost;
        LogPoint at = lost;
        while (!stored.contains(at)) {
            Seen last = seen.get(Math.floorMod(at.count() - 1, KEPT));
            if (last == null || !Arrays.equals(last.leaf, at.bytes())) {
                return new LogHistory.Loss(0, needed, List.copyOf(uses));
            }
            LogPoint before = LogPoint.of(at.count() - 1, last.previous);
            if (needed.equals(at) && !last.isChange) {
                uses.addFirst(last.leaf);
                needed = before;
            }
            at = before;
        }
        return new LogHistory.Loss(at.count(), needed, List.copyOf(uses));
    }
}
