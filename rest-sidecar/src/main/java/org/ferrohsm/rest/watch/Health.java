// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Liveness and readiness. The check runs in the background, so probes cost nothing and a stuck daemon cannot hold them up. */
public final class Health {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Finding(long at, Optional<Problem> problem) {}

    private final ServiceOperations service;
    private final Log log;
    private final LongSupplier nanos;
    private volatile Finding last;

    public Health(ServiceOperations service, Log log, LongSupplier nanos) {
        this.service = service;
        this.log = log;
        this.nanos = nanos;
        last = new Finding(nanos.getAsLong() - VALID_NANOS, Optional.empty());
    }

    public void addTo(Router router) {
        router.publish("/health/live", call -> Reply.json(Json.object().put("status", "live")));
        router.publish("/health/ready", call -> {
            requireReady();
            return Reply.json(Json.object().put("status", "ready"));
        });
    }

    public void check() {
        try {
            service.checkReady();
            if (last.problem.isPresent()) {
                log.say("ready again");
            }
            last = new Finding(nanos.getAsLong(), Optional.empty());
        } catch (HsmException e) {
            log.say("not ready: " + e.getMessage());
            last = new Finding(nanos.getAsLong(), Optional.of(Problem.of(e)));
        }
    }

    public void requireReady() {
        problem().ifPresent(problem -> {
            throw problem;
        });
    }

    Optional<Problem> problem() {
        Finding finding = last;
        return nanos.getAsLong() - finding.at < VALID_NANOS
                ? finding.problem
                : Optional.of(new Problem(503, "daemon-unavailable", "the daemon has not answered for 30 seconds"));
    }
}
