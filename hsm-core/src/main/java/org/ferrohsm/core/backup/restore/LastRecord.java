// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.time.Instant;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.store.api.AuditRow;

/** The number and time of the audit log's last record at the moment when a file of a backup chain was written. */
public record LastRecord(long number, Instant time) {
    /**
     * Takes the number and time from a record. A damaged record gets the time of its file, {@code written}, because it
     * must not prevent restoring the keys.
     */
    static LastRecord of(AuditRow row, Instant written) {
        return new LastRecord(
                row.seq(),
                AuditRecord.of(row)
                        .map(record -> Instant.ofEpochMilli(record.wallMillis()))
                        .orElse(written));
    }
}
