// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CheckReport;
import org.ferrohsm.core.admin.ServiceOperations.Identity;
import org.ferrohsm.core.admin.ServiceOperations.TokenStatus;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Who the caller is, and how its token is doing. */
public record StatusRoutes(ServiceOperations service) {
    public void addTo(Router router) {
        router.add("GET", "/api/v1/whoami", this::whoami);
        router.add("GET", "/api/v1/status", this::status);
        router.add("GET", "/api/v1/self-check", call -> selfCheck(call, false));
        router.add("POST", "/api/v1/self-check", call -> selfCheck(call, true));
    }

    private Reply whoami(Exchange call) {
        Identity identity = service.identify(call.credential());
        Client client = identity.client();
        ObjectNode view = Json.object()
                .put("name", client.name())
                .put("token", identity.token())
                .put("credential", identity.credential().id())
                .put("expires", Json.time(identity.credential().expires()));
        view.set("owners", Json.texts(client.owners()));
        view.set("rights", Json.texts(client.rights()));
        view.set("keys", Json.texts(client.keys()));
        view.set("issuers", Json.texts(client.issuers()));
        view.set("subjects", Json.texts(client.subjects()));
        return Reply.json(view);
    }

    private Reply status(Exchange call) {
        TokenStatus status = service.status(call.credential());
        ObjectNode view = Json.object()
                .put("auditRecords", status.log().records())
                .put("checkpointRecords", status.log().covered())
                .put("pendingRequests", status.pendingRequests());
        view.set(
                "anchors",
                Json.array(
                        status.log().anchors(),
                        anchor -> Json.object()
                                .put("name", anchor.name())
                                .put("up", anchor.up())
                                .put("pending", anchor.pending())));
        return Reply.json(view.set("issuers", Json.array(status.issuers(), StatusRoutes::issuer)));
    }

    private static JsonNode issuer(IssuerInfo issuer) {
        IssuerSettings settings = issuer.settings();
        return Json.object()
                .put("name", settings.name())
                .put("url", settings.url())
                .put("algorithm", settings.algorithm())
                .set(
                        "keys",
                        Json.array(
                                issuer.keys(),
                                key -> Json.object()
                                        .put("kid", key.kid())
                                        .put("state", key.state().name().toLowerCase(Locale.ROOT))
                                        .put("until", Json.time(key.until()))));
    }

    private Reply selfCheck(Exchange call, boolean fresh) {
        CheckReport report = service.selfCheck(call.credential(), fresh);
        return Reply.json(Json.object()
                .put(
                        "ok",
                        report.checks().stream()
                                .allMatch(check -> check.problem().isEmpty()))
                .put("time", Json.time(report.time()))
                .set("checks", Json.array(report.checks(), check -> {
                    ObjectNode item = Json.object()
                            .put("name", check.name())
                            .put("ok", check.problem().isEmpty());
                    check.problem().ifPresent(problem -> item.put("problem", problem));
                    return item;
                })));
    }
}
