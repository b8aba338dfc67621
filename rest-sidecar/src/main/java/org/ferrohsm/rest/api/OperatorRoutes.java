// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.OverviewOperations;
import org.ferrohsm.core.admin.OverviewOperations.KeyView;
import org.ferrohsm.core.admin.OverviewOperations.SystemView;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.admin.SealOperations.Seal;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** What an operator needs when something is wrong: the findings, all about a key, and the emergency stop. */
public record OperatorRoutes(
        OverviewOperations overview,
        FindingOperations findings,
        ProtectionOperations protection,
        ClientKeyOperations keys,
        Supplier<Optional<ServiceDeadline>> certificate) {
    public void addTo(Router router) {
        router.add("GET", "/api/v1/system", this::system);
        router.add("GET", "/api/v1/keys/{label}/overview", this::key);
        router.add("POST", "/api/v1/keys/{label}/suspend", this::suspend);
    }

    private Reply system(Exchange call) {
        SystemView system = overview.system(call.credential());
        ObjectNode view = Json.object()
                .put(
                        "version",
                        Objects.toString(OperatorRoutes.class.getPackage().getImplementationVersion(), "unknown"));
        system.lastBackup().ifPresent(time -> view.put("lastBackup", Json.time(time)));
        certificate.get().ifPresent(first -> view.put("certificateExpires", Json.time(first.notAfter())));
        view.putPOJO("protection", protection.monitor(call.credential()).fields());
        view.set("seals", Json.array(system.seals(), OperatorRoutes::seal));
        return Reply.json(view.set(
                "findings",
                Json.array(
                        findings.monitor(call.credential()).stream()
                                .filter(each -> each.isProblem() && !each.isOwnVerdict())
                                .toList(),
                        OperatorRoutes::finding)));
    }

    private static JsonNode finding(FindingOperations.Finding finding) {
        ObjectNode view = Json.object()
                .put("urgent", finding.isUrgent())
                .put("text", finding.text())
                .put("command", finding.command())
                .put("kind", finding.kind())
                .put("subject", finding.subject())
                .put("advice", finding.advice());
        finding.due().ifPresent(time -> view.put("due", Json.time(time)));
        return view;
    }

    private static JsonNode seal(Seal seal) {
        ObjectNode view = Json.object().put("name", seal.name()).put("type", seal.type());
        return seal.shares() == 0
                ? view
                : view.put("threshold", seal.threshold()).put("shares", seal.shares());
    }

    private Reply key(Exchange call) {
        KeyView key = overview.key(call.credential(), call.label());
        ObjectNode view = Json.object().set("rules", ApprovalRoutes.rules(key.rules()));
        overview.heldKey(call.credential(), call.label()).ifPresent(held -> {
            ObjectNode fields = view.putObject("held").put("client", held.client());
            held.lastFetch().ifPresent(time -> fields.put("lastFetch", Json.time(time)));
            held.fetchedWith().ifPresent(id -> fields.put("fetchedWith", id));
        });
        key.lastUse().ifPresent(use -> {
            ObjectNode last = view.putObject("lastUse")
                    .put("time", Json.time(use.time()))
                    .put("operation", use.operation())
                    .put("counted", use.counted());
            use.by().ifPresent(who -> last.put("by", who));
        });
        return Reply.json(view.set(
                "arrivals",
                Json.array(
                        key.arrivals(),
                        arrival -> Json.object()
                                .put("id", arrival.version().toString())
                                .put("time", Json.time(arrival.time())))));
    }

    private Reply suspend(Exchange call) {
        // In an emergency, `curl -X POST` must be enough.
        String reason = call.header("Content-Type").isEmpty()
                ? ""
                : call.fields("reason").optionalText("reason").orElse("");
        overview.suspendKey(call.credential(), call.label(), reason);
        return KeyRoutes.reply(keys.describe(call.credential(), call.label()));
    }
}
