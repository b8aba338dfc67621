// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.InternalErrors;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.identity.Authenticator;
import org.ferrohsm.rest.transit.Vault;
import org.ferrohsm.rest.watch.Health;
import org.ferrohsm.rest.watch.Log;
import org.ferrohsm.rest.watch.Metrics;
import org.ferrohsm.rest.watch.Traces;
import org.ferrohsm.rest.watch.UnsavedChanges;

/** Takes a request through routing and authentication, turns failures into replies, and counts it. */
record Dispatcher(
        Router router,
        Authenticator authenticator,
        Metrics metrics,
        Health health,
        Optional<Traces> traces,
        UnsavedChanges unsaved,
        String url,
        Log log,
        LongSupplier nanos) {
    Reply answer(Exchange exchange) {
        long began = nanos.getAsLong();
        Router.Route route = null;
        Reply reply;
        try {
            route = router.find(exchange);
            reply = route.isPublic()
                    ? route.handler().apply(exchange)
                    : unsaved.addTo(authenticator.authenticated(exchange, traced(route)), route);
        } catch (RuntimeException | Error e) {
            reply = metrics.inPlaceOf(route, e).orElseGet(() -> failed(exchange, InternalErrors.withId(e)));
        }
        metrics.answered(route, reply.status(), nanos.getAsLong() - began);
        return reply;
    }

    private Function<Exchange, Reply> traced(Router.Route route) {
        return traces.isPresent() ? call -> traces.get().answer(call, route) : route.handler();
    }

    private Reply failed(Exchange exchange, RuntimeException failure) {
        Problem problem = health.explain(Problem.of(failure));
        UUID id = UUID.randomUUID();
        if (problem.status() >= 500) {
            log.failed(id, failure);
        }
        log.refused(failure);
        metrics.failed(problem);
        Reply reply = Vault.serves(exchange)
                ? Vault.error(problem)
                : problem.linkedAt(url).reply(id);
        return problem.status() == 405 ? reply.header("Allow", router.allowed(exchange)) : reply;
    }
}
