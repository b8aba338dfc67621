// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.fault.HsmException;

/**
 * Runs {@code ferrohsm maintain} in the leading pod. A CronJob could only reach the daemon with the right to run commands in that pod,
 * which is as good as having the store.
 */
final class DailyMaintenance {
    /** Soon after the start, so that pods which never live for a day have it too. */
    private static final Duration FIRST = Duration.ofMinutes(10);

    private static final Duration DAY = Duration.ofDays(1);

    private final Consumer<String> log;
    private final Executor executor;
    private Instant last;

    /** {@code executor} must not run it on the caller's thread, which has to keep the pod's lead meanwhile. */
    DailyMaintenance(Instant start, Consumer<String> log, Executor executor) {
        this.log = log;
        this.executor = executor;
        this.last = start.minus(DAY).plus(FIRST);
    }

    void startIfDue(Instant now, Supplier<Hsm> opener) {
        if (Duration.between(last, now).abs().compareTo(DAY) >= 0) {
            Hsm hsm = opener.get();
            last = now;
            executor.execute(() -> run(hsm));
        }
    }

    private void run(Hsm hsm) {
        try (hsm) {
            for (Maintenance.Step step : hsm.admin().store().maintain().steps()) {
                log.accept("Maintenance, " + step.name() + ": " + step.text());
            }
        } catch (HsmException e) {
            log.accept("Maintenance has failed: " + e.getMessage());
        }
    }
}
