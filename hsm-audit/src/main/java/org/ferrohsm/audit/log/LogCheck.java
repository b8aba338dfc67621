// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;

/** Reads the log's rows as a process does that has just started, and so finds damage that this one's memory hides. */
final class LogCheck {
    /** Older records are left to {@code audit verify}, so that the check ends within seconds. */
    private static final long MOST_RECORDS = 100_000;

    private static final int PAGE = 512;

    private LogCheck() {}

    /** Fails with DEVICE_ERROR if the log's key or one of its newer records is damaged. */
    static void run(StoreReader tx, AuditLog log) {
        log.requireAppendable(tx);
        log.requireStoredKey(tx);
        AuditHead head = log.head(tx);
        long first = Math.max(Segments.first(tx), head.count() - MOST_RECORDS);
        byte[] expected = head.last();
        // Each record vouches for the one before it, so the first difference from the end is the damaged one.
        for (long seq = head.count() - 1; seq >= first; ) {
            long from = Math.max(first, seq + 1 - PAGE);
            Map<Long, AuditRow> page = new HashMap<>();
            tx.audit(from, PAGE).forEach(row -> page.put(row.seq(), row));
            for (; seq >= from; seq--) {
                AuditRow row = page.get(seq);
                if (row == null || !Arrays.equals(TreeHash.leaf(row.record()), expected)) {
                    throw Fault.DEVICE_ERROR.because("the audit log is damaged: record " + seq
                            + " has been changed or removed; follow docs/runbooks/damaged-store.md");
                }
                expected = AuditRecord.parse(row.record()).previous();
            }
        }
    }
}
