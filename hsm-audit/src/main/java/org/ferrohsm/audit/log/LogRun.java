// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.List;
import java.util.function.BiFunction;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;

/**
 * One process's run of the audit log: it stamps records with their origin and time, and records its own start and a clock that was
 * set back. The log's lock guards it.
 */
final class LogRun {
    private final AuditSettings settings;
    private final long openedNanos;

    /** Where this run's LOG_START went; it may have been undone with its transaction until it is confirmed. */
    private long startSeq = -1;

    /** The time of the last record that this run wrote or, before that, found. */
    private long lastMillis;

    private boolean startConfirmed;

    LogRun(AuditSettings settings) {
        this.settings = settings;
        this.openedNanos = settings.nanos().getAsLong();
    }

    /** The first record of a new log, which is this run's start too. */
    AuditEvent creation() {
        startSeq = 0;
        return start(AuditAction.LOG_CREATE).with(Tally.BEGINS, settings.clock().millis());
    }

    /** To be called when an append of this run has been committed. */
    void confirmStart() {
        startConfirmed = true;
    }

    /** To be called when the store has lost records, among which this run's start may be. */
    void doubtStart() {
        startConfirmed = false;
    }

    /** Adds LOG_START and CLOCK_SET where they are due, and returns the chain's new end. */
    ChainState addOwnRecords(StoreReader tx, ChainState end, BiFunction<ChainState, AuditEvent, ChainState> add) {
        ChainState state = end;
        if (!startIsWritten(tx, state)) {
            startSeq = state.count();
            long before = timeOfLastRecord(tx, state);
            state = add.apply(state, start(AuditAction.LOG_START));
            lastMillis = before;
        }
        long setBack = lastMillis - settings.clock().millis();
        if (setBack > AuditLog.CLOCK_TOLERANCE.toMillis()) {
            state = add.apply(
                    state,
                    AuditEvent.of(AuditAction.CLOCK_SET)
                            .detail("back-ms", setBack)
                            .build());
        }
        return state;
    }

    /** The record of an event at the chain's end. */
    AuditRecord record(ChainState state, AuditEvent event) {
        lastMillis = settings.clock().millis();
        return new AuditRecord(
                state.log(),
                state.count(),
                settings.origin().node(),
                settings.origin().boot(),
                lastMillis,
                settings.nanos().getAsLong() - openedNanos,
                event,
                state.last());
    }

    /** 0 if another node wrote it, or if it is damaged, which is for the verifier to report. */
    private long timeOfLastRecord(StoreReader tx, ChainState state) {
        return tx.audit(state.count() - 1, 1).stream()
                .findFirst()
                .flatMap(AuditRecord::of)
                .filter(record -> record.node().equals(settings.origin().node()))
                .map(AuditRecord::wallMillis)
                .orElse(0L);
    }

    private AuditEvent start(AuditAction action) {
        return AuditEvent.of(action)
                .detail("program", settings.origin().program())
                .build();
    }

    private boolean startIsWritten(StoreReader tx, ChainState state) {
        if (startConfirmed) {
            return true;
        }
        if (startSeq < 0 || startSeq >= state.count()) {
            return false;
        }
        try {
            List<AuditRow> rows = tx.audit(startSeq, 1);
            return !rows.isEmpty()
                    && AuditRecord.parse(rows.get(0).record())
                            .boot()
                            .equals(settings.origin().boot());
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("record " + startSeq + " of the audit log is damaged", e);
        }
    }
}
