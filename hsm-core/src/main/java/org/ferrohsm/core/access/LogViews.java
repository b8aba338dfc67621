// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditExport;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.core.admin.AuditOperations.SignedCheckpoint;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.AnchorState;
import org.ferrohsm.core.admin.ServiceOperations.ExportPart;
import org.ferrohsm.core.admin.ServiceOperations.LogStatus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.maintenance.StoredLog;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;

/** Checkpoints, proofs and exports for clients. All tokens share the log, but a client needs a right of its own for another token's records. */
public record LogViews(StoredLog log, UUID id, Checkpoints checkpoints, Anchoring anchoring) {
    private static final int RECORDS_PER_PART = 256;

    public LogStatus status() {
        long covered = covered();
        return new LogStatus(
                log.last().orElse(-1) + 1,
                covered,
                row(covered).flatMap(AuditRecord::of).map(AuditRecord::wallMillis),
                anchoring.statuses().stream()
                        .map(each -> new AnchorState(each.name(), each.awaySince() == 0, each.pending()))
                        .toList());
    }

    public SignedCheckpoint checkpoint(Viewer caller) {
        caller.require(Right.AUDIT);
        return new SignedCheckpoint(
                checkpoints.latest().orElseGet(checkpoints::make).format(),
                checkpoints.publicKeys().stream().map(NoteKey::text).toList());
    }

    public String prove(Viewer caller, long seq) {
        caller.require(Right.AUDIT);
        if (seq < log.first()
                || row(seq).filter(row -> caller.token()
                                .equals(RecordViews.decode(row).event().token()))
                        .isEmpty()) {
            throw Fault.OBJECT_HANDLE_INVALID.because(
                    "this token has no record with that number, or it has been archived");
        }
        RunningCall.slow();
        return checkpoints.prove(seq).format();
    }

    public ExportPart export(Viewer caller, long from) {
        boolean all = caller.has(Right.AUDIT_ALL);
        if (!all) {
            caller.require(Right.AUDIT);
        }
        if (!all && new UncheckedStore(log.store()).read(StoreReader::tokens).size() > 1) {
            throw shared(caller);
        }
        if (from != 0 && from < log.first()) {
            throw Fault.FUNCTION_FAILED.because("record " + from + " has just been archived: try again");
        }
        StringWriter text = new StringWriter();
        try (AuditSource source = log.open(from, false)) {
            if (from == 0) {
                AuditExport.writeStart(source.claimedLog(), source.checkpoint(), text);
            }
            int count = 0;
            for (AuditRow row = source.next(); row != null; row = source.next()) {
                if (count++ == RECORDS_PER_PART) {
                    return new ExportPart(text.toString(), Optional.of(row.seq()));
                }
                UUID token = RecordViews.decode(row).event().token();
                if (!all && token != null && !token.equals(caller.token())) {
                    throw shared(caller);
                }
                AuditExport.writeRecord(row, text);
            }
            AuditExport.writeHead(source.end().head(), text);
            return new ExportPart(text.toString(), Optional.empty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HsmException shared(Viewer caller) {
        return caller.refuse("needs the right \"audit-all\" to export a log that has records of other tokens");
    }

    private long covered() {
        return checkpoints
                .latest()
                .map(note -> Math.max(0, note.claimedSize(Checkpoints.origin(id))))
                .orElse(0L);
    }

    private Optional<AuditRow> row(long seq) {
        return new UncheckedStore(log.store())
                .read(tx -> tx.audit(seq, 1)).stream()
                        .filter(row -> row.seq() == seq)
                        .findFirst();
    }
}
