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
import org.ferrohsm.rest.watch.Health;

/** What Vault clients ask before they use a key. */
public record SystemRoutes(ServiceOperations service, Health health, Clock clock) {
    public void addTo(Router router) {
        router.publish("/v1/sys/health", call -> status(503));
        router.publish("/v1/sys/seal-status", call -> status(200));
        router.publish("/v1/sys/init", call -> Reply.json(Json.object().put("initialized", true)));
        // Any node answers any call, so there is no leader that a client should go to.
        router.publish("/v1/sys/leader", call -> Reply.json(Json.object().put("ha_enabled", false)));
        Vault.route(router, "GET", "/v1/auth/token/lookup-self", this::lookup);
    }

    private Reply status(int ifSealed) {
        boolean sealed = health.isSealed();
        if (!sealed) {
            health.requireReady();
        }
        return Reply.json(Json.object()
                        .put("initialized", true)
                        .put("sealed", sealed)
                        .put("standby", false)
                        .put("server_time_utc", clock.instant().getEpochSecond()))
                .status(sealed ? ifSealed : 200);
    }

    private Reply lookup(Exchange call) {
        Identity identity = service.identify(call.credential());
        long expires = Math.min(
                identity.credential().expires(),
                call.caller().until().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
        return Vault.data(Json.object()
                .put("accessor", identity.credential().id())
                .put("display_name", identity.client().name())
                .put("type", "service")
                .put("renewable", true)
                .put("expire_time", Json.time(expires))
                .put("ttl", TimeUnit.MILLISECONDS.toSeconds(expires - clock.millis()))
                .set("policies", Json.texts(identity.client().rights())));
    }
}
