// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.ServiceOperations.SealState;
import org.ferrohsm.core.seal.provider.Expiry;

/** Keeps trying to open a store that is away or sealed. Afterwards it tests the seals, so that a lost one is noticed before a restart. */
public final class SealMonitor implements Runnable {
    private static final String WORK = "checking the seals";
    private static final Duration WHILE_AWAY = Duration.ofSeconds(3);
    private static final Duration WHILE_SEALED = Duration.ofSeconds(10);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
    private static final Duration WHILE_HEALTHY = Duration.ofMinutes(10);

    private final HsmHost host;
    private final Consumer<String> log;
    private Set<String> failing = Set.of();
    private Set<String> expiring = Set.of();

    public SealMonitor(HsmHost host, Consumer<String> log) {
        this.host = host;
        this.log = log;
    }

    /** Runs in the background until the process ends. */
    public void start() {
        Thread thread = new Thread(this, "seals");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void run() {
        try {
            Thread.sleep((host.isSealed() ? untilRetry() : AFTER_FAILURE).toMillis());
            while (true) {
                Thread.sleep(poll().toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tries once, and returns how long to wait. */
    Duration poll() {
        FailureLog failures = host.config().failures();
        try {
            if (host.isSealed()) {
                host.retry();
                return untilRetry();
            }
            if (host.runtime().config().isTrial()) {
                // Its key services are those of the real store, so it asks them no more than it must.
                return WHILE_HEALTHY;
            }
            report(host.check());
            reportExpiring(host.runtime().seals().states());
            failures.succeeded(WORK);
            return failing.isEmpty() ? WHILE_HEALTHY : AFTER_FAILURE;
        } catch (RuntimeException | Error e) {
            failures.failed(WORK, e);
            return AFTER_FAILURE;
        }
    }

    private Duration untilRetry() {
        return host.awaitsStore() ? WHILE_AWAY : WHILE_SEALED;
    }

    private void reportExpiring(List<SealState> seals) {
        long soon = Machine.clock().instant().plus(Expiry.NOTICE).toEpochMilli();
        Set<String> expiringNow = new HashSet<>();
        for (SealState seal : seals) {
            seal.expires().filter(time -> time < soon).ifPresent(time -> {
                expiringNow.add(seal.name());
                if (!expiring.contains(seal.name())) {
                    log.accept("the credentials of the seal " + seal.name() + " expire at "
                            + Instant.ofEpochMilli(time).truncatedTo(ChronoUnit.SECONDS) + ": replace them");
                }
            });
        }
        expiring = expiringNow;
    }

    private void report(List<SealOperations.Check> checks) {
        Set<String> failingNow = new HashSet<>();
        for (SealOperations.Check check : checks) {
            if (check.health() == SealOperations.Health.FAILED) {
                failingNow.add(check.name());
                if (!failing.contains(check.name())) {
                    log.accept("the seal " + check.name() + " does not work: " + check.detail());
                }
            } else if (check.health() == SealOperations.Health.OK && failing.contains(check.name())) {
                log.accept("the seal " + check.name() + " works again");
            }
        }
        failing = failingNow;
    }
}
