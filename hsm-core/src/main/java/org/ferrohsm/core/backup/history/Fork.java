// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.core.backup.continuous.StateEntries;

/**
 * Another history of the store that has been settled, with the outcome and the time of that decision.
 *
 * @param writer which node wrote the history's last record, and when; empty if its records were not known
 */
public record Fork(UUID log, long from, LogPoint end, LogFork.Outcome outcome, String writer, long millis)
        implements StateEntries.Encodable {
    public boolean isKnown() {
        return !writer.isEmpty();
    }

    AuditEvent.Builder event() {
        AuditEvent.Builder event = new LogFork(log, from, end.count(), end.hash(), outcome).event();
        return isKnown() ? event.detail("written-by", writer) : event;
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.write(RecordFields.bytes(log));
        out.writeLong(from);
        end.write(out);
        out.writeUTF(outcome.name());
        out.writeUTF(writer);
        out.writeLong(millis);
    }

    static Fork read(DataInput in) throws IOException {
        return new Fork(
                new UUID(in.readLong(), in.readLong()),
                in.readLong(),
                LogPoint.read(in),
                LogFork.Outcome.valueOf(in.readUTF()),
                in.readUTF(),
                in.readLong());
    }
}
