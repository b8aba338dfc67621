// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.time.Instant;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.store.api.AuditRow;

/** The record with which the log ended when a file of a chain was written. */
public record LastRecord(long number, Instant time) {
    /** A damaged record must not keep keys from being restored, so it gets the time of its file. */
    static LastRecord of(AuditRow row, Instant written) {
        return new LastRecord(
                row.seq(),
                AuditRecord.of(row)
                        .map(record -> Instant.ofEpochMilli(record.wallMillis()))
                        .orElse(written));
    }
}
