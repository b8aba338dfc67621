// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;

/**
 * The log that a restore or a salvage has replaced, the state that it took, and when it did so.
 *
 * @param inPlace how many records of that log the restored place had then; {@link Long#MAX_VALUE} if the source was no place
 */
public record RestoredFrom(UUID log, LogPoint point, long millis, long inPlace) {
    /** The detail of a record RESTORE that has {@link #inPlace}. */
    public static final String IN_PLACE = "old-records-in-place";

    /** Empty for any record but the last one of a restore. */
    public static Optional<RestoredFrom> of(AuditRecord record) {
        AuditEvent event = record.event();
        try {
            return event.text("old-log")
                    .filter(log -> event.is(AuditAction.RESTORE))
                    .map(log -> new RestoredFrom(
                            UUID.fromString(log),
                            LogPoint.of(
                                    event.number("old-records").orElse(0),
                                    Arrays.copyOf(
                                            HexFormat.of()
                                                    .parseHex(event.text("old-head")
                                                            .orElse("")),
                                            TreeHash.LENGTH)),
                            record.wallMillis(),
                            event.number(IN_PLACE).orElse(Long.MAX_VALUE)));
        } catch (IllegalArgumentException e) {
            // A salvaged store may have had no head, and so no name for its log.
            return Optional.empty();
        }
    }

    public static void write(DataOutput out, Optional<RestoredFrom> origin) throws IOException {
        out.writeBoolean(origin.isPresent());
        if (origin.isPresent()) {
            out.write(RecordFields.bytes(origin.get().log));
            origin.get().point.write(out);
            out.writeLong(origin.get().millis);
            out.writeLong(origin.get().inPlace);
        }
    }

    public static Optional<RestoredFrom> read(DataInput in) throws IOException {
        return in.readBoolean()
                ? Optional.of(new RestoredFrom(
                        new UUID(in.readLong(), in.readLong()), LogPoint.read(in), in.readLong(), in.readLong()))
                : Optional.empty();
    }
}
