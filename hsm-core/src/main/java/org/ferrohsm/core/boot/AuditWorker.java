// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.UsageLeases;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * Makes checkpoints when they are due, in the background and when the program ends, starts their delivery, and indexes the log.
 * A failed checkpoint is recorded once, until the work succeeds again.
 */
final class AuditWorker implements AutoCloseable {
    private static final String CHECKPOINTS = "making checkpoints";
    private static final String DELIVERY = "starting deliveries to anchors";
    private static final String INDEXING = "indexing the audit log";
    private static final String RECORDING = "recording a failed checkpoint";

    private static final long MILLIS_TO_END = 20_000;
    /** So that indexing an old log neither delays a checkpoint nor takes a whole core. */
    private static final int BLOCKS_PER_SECOND = 8;

    private final Runnable watching;
    private final Checkpoints checkpoints;
    private final Duration interval;
    private final Anchoring anchoring;
    private final AuditLog audit;
    private final UsageLeases leases;
    private final EventLog events;
    private final FailureLog failures;
    private final Thread thread;
    private final CountDownLatch ending = new CountDownLatch(1);
    private boolean failing;

    AuditWorker(
            Runnable watching,
            Checkpoints checkpoints,
            Duration interval,
            Anchoring anchoring,
            AuditLog audit,
            UsageLeases leases,
            EventLog events,
            FailureLog failures) {
        this.watching = watching;
        this.leases = leases;
        this.checkpoints = checkpoints;
        this.interval = interval;
        this.anchoring = anchoring;
        this.audit = audit;
        this.events = events;
        this.failures = failures;
        this.thread = new Thread(this::run, "ferrohsm-audit");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Does one second's work in place of the thread, and waits for the anchors. */
    void step() {
        step(anchoring::deliverDue);
    }

    private void step(Runnable delivery) {
        watching.run();
        boolean signed = attempt(CHECKPOINTS, this::work);
        if (attempt(DELIVERY, delivery) && signed) {
            failing = false;
        }
        attemptIndexing(this::index);
    }

    private void run() {
        try {
            attempt(DELIVERY, anchoring::deliverInBackground);
            while (!ending.await(1, TimeUnit.SECONDS)) {
                step(anchoring::deliverInBackground);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void work() {
        try {
            audit.refusals().closeExpired();
            if (checkpoints.isDue(interval.toMillis())) {
                checkpoints.make();
            }
        } catch (RuntimeException | Error e) {
            anchoring.checkpointFailed(e);
            throw e;
        }
        anchoring.checkpointsWork();
        leases.closeTallied(checkpoints::untallied);
    }

    private void index() {
        int done = 0;
        while (done < BLOCKS_PER_SECOND && ending.getCount() > 0 && events.indexMore()) {
            done++;
        }
    }

    /** A failure is not recorded in the audit log, because a search reads what is not indexed. */
    private void attemptIndexing(Runnable indexing) {
        try {
            indexing.run();
            failures.succeeded(INDEXING);
        } catch (RuntimeException | Error e) {
            failures.failed(INDEXING, e);
        }
    }

    /** Nothing may end the thread, not even a lack of memory: the log would silently get no more checkpoints. */
    private boolean attempt(String work, Runnable task) {
        try {
            task.run();
            failures.succeeded(work);
            return true;
        } catch (RuntimeException | Error e) {
            String reason = failures.failed(work, e);
            Fault fault = e instanceof HsmException known ? known.fault() : Fault.GENERAL_ERROR;
            if (!failing && fault != Fault.DEVICE_MEMORY) {
                failing = true;
                record(fault, reason);
            }
            return false;
        }
    }

    private void record(Fault fault, String reason) {
        try {
            audit.append(AuditEvent.of(AuditAction.CHECKPOINT)
                    .failed(fault)
                    .detail("reason", reason)
                    .build());
            failures.succeeded(RECORDING);
        } catch (RuntimeException | Error e) {
            failures.failed(RECORDING, e);
            failing = false;
        }
    }

    /** Makes a last checkpoint if it is due. Without interrupting: that would close the store's files. Idempotent. */
    @Override
    public synchronized void close() {
        if (ending.getCount() == 0) {
            return;
        }
        ending.countDown();
        try {
            thread.join(MILLIS_TO_END);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!thread.isAlive()) {
            attempt(CHECKPOINTS, this::work);
            attemptIndexing(events::indexNewest);
        }
        anchoring.close();
    }
}
