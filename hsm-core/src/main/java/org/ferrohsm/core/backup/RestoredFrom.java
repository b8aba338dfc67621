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
 * The origin of a restored or salvaged store. Both operations begin a new audit log, and this names the old one.
 *
 * @param log the id of the old audit log
 * @param point the state of the old log that was restored
 * @param millis when the restore ran
 * @param inPlace how many records of the old log the backup place had at that time; {@link Long#MAX_VALUE} if the
 *     source was not a backup place
 */
public record RestoredFrom(UUID log, LogPoint point, long millis, long inPlace) {
    /** The name of the detail in a RESTORE record that stores {@link #inPlace}. */
    public static final String IN_PLACE = "old-records-in-place";

    /** Reads the origin from the last RESTORE record of a restore. Returns empty for any other audit record. */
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
            // A salvaged store may have lost the head of its audit log, so the old log's id may be unknown.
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
