// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Liveness and readiness. The check runs in the background, so probes cost nothing and a stuck daemon cannot hold them up. */
public final class Health {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final String SEALED = "sealed";

    private record CheckResult(long at, Optional<Problem> problem) {}

    private final ServiceOperations service;
    private final SealOperations seals;
    private final Runnable report;
    private final Log log;
    private final LongSupplier nanos;
    private volatile CheckResult last;

    /** {@code report} tells the daemon of the service's deadlines. */
    public Health(ServiceOperations service, SealOperations seals, Runnable report, Log log, LongSupplier nanos) {
        this.seals = seals;
        this.service = service;
        this.report = report;
        this.log = log;
        this.nanos = nanos;
        last = new CheckResult(nanos.getAsLong() - VALID_NANOS, Optional.empty());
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
            report.run();
            service.checkReady();
            if (last.problem.isPresent()) {
                log.say("ready again");
            }
            last = new CheckResult(nanos.getAsLong(), Optional.empty());
        } catch (HsmException e) {
            log.say("not ready: " + e.getMessage());
            last = new CheckResult(nanos.getAsLong(), Optional.of(causeOf(e)));
        }
    }

    /** Anybody can ask, so this names the kind of cause. The failure's own words can name files and servers. */
    private Problem causeOf(HsmException failure) {
        Problem problem = Problem.of(failure);
        if (failure.fault() != Fault.DEVICE_ERROR) {
            return problem;
        }
        String advice = ": `ferrohsm doctor` and the service's log have the reason";
        try {
            return seals.status().sealed()
                    ? new Problem(503, SEALED, "the daemon is sealed: open it with `ferrohsm seal unseal`")
                    : problem.saying("the daemon can read its store, but has stopped the use of keys" + advice);
        } catch (HsmException e) {
            return problem.saying("the daemon cannot use its store, or has failed a self-test" + advice);
        }
    }

    public boolean isSealed() {
        return problem().filter(problem -> problem.label().equals(SEALED)).isPresent();
    }

    /** A request's problem, or the seal if that is behind it. */
    public Problem explain(Problem problem) {
        return problem.status() == 503 && isSealed() ? problem().orElse(problem) : problem;
    }

    public void requireReady() {
        problem().ifPresent(problem -> {
            throw problem;
        });
    }

    Optional<Problem> problem() {
        CheckResult result = last;
        return nanos.getAsLong() - result.at < VALID_NANOS
                ? result.problem
                : Optional.of(new Problem(503, "daemon-unavailable", "the daemon has not answered for 30 seconds"));
    }
}
