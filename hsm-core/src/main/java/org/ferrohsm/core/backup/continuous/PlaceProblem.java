// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.util.Optional;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the current problem of one backup place, and reports it to the failure log, the audit log and the store's
 * other processes.
 */
final class PlaceProblem {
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

    /** Writes a failure to the failure log, and returns a description that may be shown to users. Thread-safe. */
    String log(Throwable failure) {
        return stopped ? UnexpectedFailure.describe(failure) : parts.failures().failed(backup, failure);
    }

    /**
     * Sets the place's current problem, and saves it in the store so that all processes see it. Only the first of
     * consecutive failures gets an audit record.
     */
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
                        rows.record(tx, fault, why);
                    }
                }
                state.problem = StateEntries.shortened(why);
            });
            isRecorded = true;
            parts.failures().succeeded(recording);
        } catch (RuntimeException | Error e) {
            // The store is failing too. This process still reports the problem from memory.
            parts.failures().failed(recording, e);
        }
    }

    /** Clears the place's problem in this process, and in the store if this process or {@code seen} has one. */
    void clear(PlaceState seen) {
        if (current != null || !seen.problem.isEmpty()) {
            rows.update((tx, state) -> state.problem = "");
            parts.failures().succeeded(recording);
        }
        current = null;
        isRecorded = false;
        parts.failures().succeeded(backup);
    }

    /** Stops reporting failures. Once the store is closed, running work fails, and that is not the place's fault. */
    void stop() {
        stopped = true;
    }
}
