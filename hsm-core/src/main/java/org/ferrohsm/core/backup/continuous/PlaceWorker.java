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
 * Runs the long tasks for one backup place: writing full backups and deleting old backup chains. They run outside the
 * sender's steps, so that increments continue meanwhile.
 *
 * <p>A lease in the store keeps other processes from running the same tasks. It only avoids duplicate work: nothing
 * breaks if two processes believe that they have it.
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

    /**
     * Whether a task is running, and how the last one failed. It needs no lock: the task writes it once, when it ends,
     * and the sender writes it only while no task is running.
     */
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

    /** Makes the next retention run do a trial restore of the newest chain, even if nothing is due for deletion. */
    void askForTrial() {
        wantsTrial = true;
    }

    boolean wantsTrial() {
        return wantsTrial;
    }

    void forgetFailure() {
        state = state.idle();
    }

    /**
     * Starts a full backup on {@code executor}. Returns false if another process has the lease, or has replaced the
     * chain since {@code seen} was read.
     */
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
                // The place may be full, so delete the expired chains and try again.
                retain(leased);
                backup.run(leased);
            }
        });
    }

    /**
     * Starts a retention run on {@code executor}. Returns false if another process has the lease, or has replaced the
     * chain since {@code seen} was read.
     */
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
            // No thread could be started. If the task still counted as running, this process would never start another.
            state = before;
            throw e;
        }
        return true;
    }

    /** Runs a task in a new thread, for which {@link #stop} waits. */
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
            // The task must stop counting as running, even if handling its failure ran out of memory.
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

    /** Cancels the running task at its next row or file, and waits up to a second for it to end. */
    void stop() throws InterruptedException {
        stopped = true;
        Thread running = thread;
        if (running != null) {
            running.join(1000);
        }
        try {
            fullBackups.close();
        } catch (IOException e) {
            // The file descriptor is released anyway, and the temporary backup is no longer needed.
        }
    }
}
