// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.Identity;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** What Vault clients ask before they use a key. {@code checkReady} throws unless the service is ready. */
public record SystemRoutes(ServiceOperations service, Runnable checkReady, Clock clock) {
    public void addTo(Router router) {
        router.publish("/v1/sys/health", call -> health());
        router.publish("/v1/sys/seal-status", call -> health());
        Vault.route(router, "GET", "/v1/auth/token/lookup-self", this::lookup);
    }

    private Reply health() {
        checkReady.run();
        return Reply.json(Json.object()
                .put("initialized", true)
                .put("sealed", false)
                .put("standby", false)
                .put("server_time_utc", clock.instant().getEpochSecond()));
    }

    private Reply lookup(Exchange call) {
        Identity identity = service.identify(call.credential());
        long expires = Math.min(
                identity.credential().expires(),
                call.caller().until().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
        return Vault.data(Json.object()
                .put("accessor", identity.credential().id())
                .put("display_name", identity.client().name())
                .put("type", call.credential().startsWith("fhsm_") ? "service" : "batch")
                .put("renewable", false)
                .put("expire_time", Json.time(expires))
                .put("ttl", TimeUnit.MILLISECONDS.toSeconds(expires - clock.millis()))
                .set("policies", Json.texts(identity.client().rights())));
    }
}
