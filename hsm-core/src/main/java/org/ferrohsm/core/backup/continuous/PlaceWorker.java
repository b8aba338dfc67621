// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.Scopes;
import org.jspecify.annotations.Nullable;

/**
 * Writes a place's full backups and deletes its old chains, outside the sender's steps, so that increments go on meanwhile. A lease in the
 * store keeps other processes from doing the same. It only saves work: nothing breaks if two have it.
 */
final class PlaceWorker {
    private interface Work {
        void run(PlaceState state) throws IOException;
    }

    private final SenderParts parts;
    private final PlaceRows rows;
    private final FullBackups fullBackups;
    private final Retention retention;
    private final PlaceProblem problem;
    private final UUID process;
    private final Runnable onEnd;

    private volatile @Nullable Thread thread;
    private volatile boolean stopped;
    private volatile boolean wantsTrial;

    /** The work changes it once, when it ends, and the sender only while no work is running. */
    private volatile WorkerState state = WorkerState.NEW;

    PlaceWorker(
            SenderParts parts,
            Place place,
            PlaceRows rows,
            ChainCheck check,
            PlaceProblem problem,
            UUID process,
            Runnable onEnd) {
        this.parts = parts;
        this.rows = rows;
        this.fullBackups = new FullBackups(parts, place, rows, check);
        this.retention = new Retention(parts, place, rows, check);
        this.problem = problem;
        this.process = process;
        this.onEnd = onEnd;
    }

    WorkerState state() {
        return state;
    }

    boolean isRunning() {
        return state.isRunning();
    }

    /** Has the next retention restore the newest chain on trial in any case. */
    void askForTrial() {
        wantsTrial = true;
    }

    boolean wantsTrial() {
        return wantsTrial;
    }

    void forgetFailure() {
        state = state.idle();
    }

    /** Returns false if another process has taken the lease, or has changed the chain. */
    boolean beginChain(
            PlaceState seen, ChainReason why, boolean isRetentionDue, boolean isFlushing, Executor executor) {
        Work backup = leased -> fullBackups.send(leased, why.text, (done, total) -> requireRunning());
        return start(seen, isFlushing, executor, leased -> {
            try {
                backup.run(leased);
            } catch (IOException e) {
                if (!isRetentionDue) {
                    throw e;
                }
                // The place may be full of chains that are due.
                retain(leased);
                backup.run(leased);
            }
        });
    }

    /** Returns false if another process has taken the lease, or has changed the chain. */
    boolean applyRetention(PlaceState seen, boolean isFlushing, Executor executor) {
        return start(seen, isFlushing, executor, this::retain);
    }

    private void retain(PlaceState leased) {
        boolean tries = wantsTrial;
        if (leased.chain != null && retention.apply(leased.chain, tries, this::requireRunning) && tries) {
            wantsTrial = false;
        }
    }

    private boolean start(PlaceState seen, boolean isFlushing, Executor executor, Work work) {
        long now = parts.clock().millis();
        PlaceState leased = rows.update((tx, current) -> {
            boolean isSame =
                    current.chain == null ? seen.chain == null : seen.chain != null && current.chain.isSame(seen.chain);
            if (current.hasWorker(now) && !current.worker.equals(process)) {
                return;
            }
            current.worker = isSame ? process : Scopes.STORE;
            current.workerMillis = now;
            current.workerChange = parts.notes().settle(tx).last;
        });
        if (!leased.worker.equals(process)) {
            return false;
        }
        WorkerState before = state;
        state = before.started(isFlushing);
        try {
            executor.execute(() -> run(work, leased));
        } catch (RuntimeException | Error e) {
            // No thread could be started. If the work counted as running, this process would never begin another.
            state = before;
            throw e;
        }
        return true;
    }

    /** Runs work in a thread for which {@link #stop} waits. */
    void startThread(Runnable work) {
        Thread started = new Thread(work, "ferrohsm-backup-full");
        started.setDaemon(true);
        started.setUncaughtExceptionHandler((ended, e) -> problem.log(e));
        thread = started;
        started.start();
    }

    private void run(Work work, PlaceState leased) {
        WorkerState after = WorkerState.NEW;
        try {
            try {
                work.run(leased);
            } finally {
                rows.update((tx, current) -> {
                    if (current.worker.equals(process)) {
                        current.worker = Scopes.STORE;
                    }
                });
            }
            after = state.idle();
        } catch (IOException | RuntimeException | Error e) {
            after = state.failed(
                    PlaceProblem.faultOf(e),
                    problem.log(e),
                    e instanceof IOException,
                    parts.nanos().getAsLong());
        } finally {
            // Even if there is no memory for the failure, the work must not count as running.
            state = after;
            onEnd.run();
        }
    }

    void renewLease(long now) {
        rows.update(
                (tx, current) -> current.workerMillis = current.worker.equals(process) ? now : current.workerMillis);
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
