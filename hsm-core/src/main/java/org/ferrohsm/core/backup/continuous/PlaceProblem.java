// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.util.Optional;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/** Keeps what is wrong with one place, and reports it to the failure log, the audit log and the store's other processes. */
final class PlaceProblem {
    private static final int MOST_STORED_CHARS = 2000;

    private final SenderParts parts;
    private final PlaceRows rows;
    private final String place;
    private final String backup;
    private final String recording;

    private volatile @Nullable String current;
    private volatile boolean stopped;
    private boolean isRecorded;

    PlaceProblem(SenderParts parts, PlaceRows rows, String place) {
        this.parts = parts;
        this.rows = rows;
        this.place = place;
        this.backup = "the backup to " + place;
        this.recording = "recording the state of " + place;
    }

    static Fault faultOf(Throwable failure) {
        return failure instanceof HsmException known ? known.fault() : Fault.DEVICE_ERROR;
    }

    Optional<String> current() {
        return Optional.ofNullable(current);
    }

    /** Writes a failure to the failure log, and returns what users may be told. Any thread may call it. */
    String log(Throwable failure) {
        return stopped ? UnexpectedFailure.describe(failure) : parts.failures().failed(backup, failure);
    }

    /** Makes this the place's problem in all processes. The first of a series gets an audit record. */
    void set(Fault fault, String text) {
        String why = text.contains(place) ? text : "cannot back up to " + place + ": " + text;
        boolean isNew = !why.equals(current);
        current = why;
        try {
            if (stopped || (!isNew && !parts.store().read(rows::load).problem.isEmpty())) {
                return;
            }
            rows.update((tx, state) -> {
                if (state.problem.isEmpty()) {
                    state.failingSince = parts.clock().millis();
                    if (!isRecorded) {
                        rows.record(tx, fault, AuditText.bounded(why));
                    }
                }
                state.problem = why.substring(0, Math.min(why.length(), MOST_STORED_CHARS));
            });
            isRecorded = true;
            parts.failures().succeeded(recording);
        } catch (RuntimeException | Error e) {
            // The store fails too. This process's status still has the problem.
            parts.failures().failed(recording, e);
        }
    }

    /** Ends the problem of this process, and that in {@code seen}. */
    void clear(PlaceState seen) {
        if (current != null || !seen.problem.isEmpty()) {
            rows.update((tx, state) -> state.problem = "");
            parts.failures().succeeded(recording);
        }
        current = null;
        isRecorded = false;
        parts.failures().succeeded(backup);
    }

    /** Reports nothing from now on, because work fails by itself once the store is closed. */
    void stop() {
        stopped = true;
    }
}
