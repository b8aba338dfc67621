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
import org.ferrohsm.core.admin.ServiceOperations.Identity;
import org.ferrohsm.core.admin.ServiceOperations.RecordInfo;
import org.ferrohsm.core.admin.ServiceOperations.RecordPage;
import org.ferrohsm.core.admin.ServiceOperations.TokenStatus;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Who the caller is, how its token is doing, and what has happened to it. */
public record StatusRoutes(ServiceOperations service) {
    public void addTo(Router router) {
        router.add("GET", "/api/v1/whoami", this::whoami);
        router.add("GET", "/api/v1/status", this::status);
        router.add("GET", "/api/v1/audit/records", this::records);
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
                .put("auditRecords", status.auditRecords())
                .put("pendingRequests", status.pendingRequests());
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

    private Reply records(Exchange call) {
        RecordPage page = service.records(
                call.credential(),
                call.query("search").orElse(""),
                call.number("cursor", 0, Long.MAX_VALUE).orElse(Long.MAX_VALUE),
                call.number("limit", 1, 1000).orElse(100L));
        return Reply.json(Json.page(page.records(), StatusRoutes::record, page.next()));
    }

    private static JsonNode record(RecordInfo record) {
        ObjectNode view = Json.object()
                .put("seq", record.seq())
                .put("time", Json.time(record.time()))
                .put("operation", record.operation())
                .put("result", record.result())
                .put("actor", record.actor());
        ObjectNode details = view.putObject("details");
        record.details().forEach(detail -> details.put(detail.name(), detail.value()));
        return view;
    }
}
