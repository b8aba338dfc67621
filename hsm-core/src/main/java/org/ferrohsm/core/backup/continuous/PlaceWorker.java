// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.Scopes;
import org.jspecify.annotations.Nullable;

/**
 * Writes a place's full backups and deletes its old chains, in a thread of its own, so that increments go on meanwhile. A lease in the
 * store keeps other processes from doing the same. It only saves work: nothing breaks if two have it.
 */
final class PlaceWorker {
    private static final long LONGEST_PAUSE_SECONDS = 60;

    private interface Work {
        void run(PlaceState state) throws IOException;
    }

    private final SenderParts parts;
    private final PlaceRows rows;
    private final FullBackups fullBackups;
    private final Retention retention;
    private final UUID process;
    private final Runnable onEnd;

    private volatile @Nullable Thread thread;
    private volatile boolean isRunning;
    private volatile boolean stopped;
    private volatile boolean wantsTrial;
    private volatile @Nullable Throwable failure;
    private volatile long pauseSeconds;
    private volatile long failedNanos;
    private boolean hasTriedAtEnd;

    PlaceWorker(SenderParts parts, Place place, PlaceRows rows, ChainCheck check, UUID process, Runnable onEnd) {
        this.parts = parts;
        this.rows = rows;
        this.fullBackups = new FullBackups(parts, place, rows, check);
        this.retention = new Retention(parts, place, rows, check);
        this.process = process;
        this.onEnd = onEnd;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Has the next retention restore the newest chain on trial in any case. */
    void askForTrial() {
        wantsTrial = true;
    }

    boolean wantsTrial() {
        return wantsTrial;
    }

    /** Why the last work failed. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Says that no work is due, so that an earlier failure no longer matters. */
    void nothingDue() {
        failure = null;
    }

    /** Returns whether it has begun. */
    boolean beginChain(PlaceState seen, String why, boolean isEnding) {
        return start(seen, isEnding, state -> fullBackups.send(state, why, (done, total) -> requireRunning()));
    }

    /** Returns whether it has begun. */
    boolean applyRetention(PlaceState seen, boolean isEnding) {
        return start(seen, isEnding, state -> {
            boolean tries = wantsTrial;
            if (state.chain != null && retention.apply(state.chain, tries, this::requireRunning) && tries) {
                wantsTrial = false;
            }
        });
    }

    private boolean start(PlaceState seen, boolean isEnding, Work work) {
        long now = parts.clock().millis();
        if (isTaken(seen, now) || (failure != null && !mayRetry(isEnding))) {
            return false;
        }
        PlaceState state = rows.update((tx, current) -> {
            boolean isSame =
                    current.chain == null ? seen.chain == null : seen.chain != null && current.chain.isSame(seen.chain);
            if (isTaken(current, now)) {
                return;
            }
            current.worker = isSame ? process : Scopes.STORE;
            current.workerMillis = now;
            current.workerChange = parts.notes().settle(tx).last;
        });
        if (!state.worker.equals(process)) {
            return false;
        }
        hasTriedAtEnd = isEnding;
        Thread started = new Thread(() -> run(work, state), "ferrohsm-backup-full");
        started.setDaemon(true);
        isRunning = true;
        thread = started;
        started.start();
        return true;
    }

    private boolean isTaken(PlaceState state, long now) {
        return state.hasWorker(now) && !state.worker.equals(process);
    }

    private boolean mayRetry(boolean isEnding) {
        return isEnding ? !hasTriedAtEnd : System.nanoTime() - failedNanos >= TimeUnit.SECONDS.toNanos(pauseSeconds);
    }

    private void run(Work work, PlaceState state) {
        try {
            try {
                work.run(state);
            } finally {
                rows.update((tx, current) -> {
                    if (current.worker.equals(process)) {
                        current.worker = Scopes.STORE;
                    }
                });
            }
            failure = null;
        } catch (IOException | RuntimeException | Error e) {
            // Asking a place again is cheap, but reading the whole store again is not.
            pauseSeconds = e instanceof IOException || failure == null
                    ? Math.min(failure == null ? 1 : pauseSeconds + 1, 5)
                    : Math.min(2 * pauseSeconds, LONGEST_PAUSE_SECONDS);
            failedNanos = System.nanoTime();
            failure = e;
        } finally {
            isRunning = false;
            onEnd.run();
        }
    }

    void keepLease(PlaceState seen, long now) {
        if (isRunning
                && seen.worker.equals(process)
                && Math.abs(now - seen.workerMillis) > PlaceState.LEASE_MILLIS / 3) {
            rows.update((tx, state) -> state.workerMillis = state.worker.equals(process) ? now : state.workerMillis);
        }
    }

    private void requireRunning() {
        if (stopped) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("the process is ending");
        }
    }

    /** Ends the work at its next row or file. */
    void stop() throws InterruptedException {
        stopped = true;
        Thread running = thread;
        if (running != null) {
            running.join(1000);
        }
        try {
            fullBackups.close();
        } catch (IOException e) {
            // The descriptor is released even so, and the content is no longer needed.
        }
    }
}
