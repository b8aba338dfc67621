// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.OverviewOperations;
import org.ferrohsm.core.admin.OverviewOperations.Finding;
import org.ferrohsm.core.admin.OverviewOperations.KeyView;
import org.ferrohsm.core.admin.OverviewOperations.SystemView;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.admin.SealOperations.Seal;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** What an operator needs when something is wrong: the findings, all about a key, and the emergency stop. */
public record OperatorRoutes(
        OverviewOperations overview,
        ProtectionOperations protection,
        ClientKeyOperations keys,
        Supplier<Optional<X509Certificate>> certificate,
        Clock clock) {
    private static final Duration EXPIRES_SOON = Duration.ofDays(14);

    public void addTo(Router router) {
        router.add("GET", "/api/v1/system", this::system);
        router.add("GET", "/api/v1/keys/{label}/overview", this::key);
        router.add("POST", "/api/v1/keys/{label}/suspend", this::suspend);
    }

    private Reply system(Exchange call) {
        SystemView system = overview.system(call.credential());
        List<Finding> findings = new ArrayList<>(system.findings());
        ObjectNode view = Json.object()
                .put(
                        "version",
                        Objects.toString(OperatorRoutes.class.getPackage().getImplementationVersion(), "unknown"));
        system.lastBackup().ifPresent(time -> view.put("lastBackup", Json.time(time)));
        certificate.get().ifPresent(inUse -> {
            view.put(
                    "certificateExpires",
                    Json.time(inUse.getNotAfter().toInstant().toEpochMilli()));
            certificateFinding(inUse)
                    .ifPresent(finding -> findings.add(finding.urgent() ? 0 : findings.size(), finding));
        });
        view.putPOJO(
                "protection",
                Report.of(() -> protection.monitor(call.credential())).fields());
        view.set("seals", Json.array(system.seals(), OperatorRoutes::seal));
        return Reply.json(view.set(
                "findings",
                Json.array(
                        findings,
                        finding -> Json.object()
                                .put("urgent", finding.urgent())
                                .put("text", finding.text())
                                .put("command", finding.command()))));
    }

    /** A short-lived certificate is always about to expire, so it counts only in the last quarter of its life. */
    private Optional<Finding> certificateFinding(X509Certificate inUse) {
        Instant end = inUse.getNotAfter().toInstant();
        Duration life = Duration.between(inUse.getNotBefore().toInstant(), end);
        Duration left = Duration.between(clock.instant(), end);
        String when = left.isNegative() ? "has expired" : "expires within " + EXPIRES_SOON.toDays() + " days";
        return left.compareTo(EXPIRES_SOON) >= 0 || left.compareTo(life.dividedBy(4)) >= 0
                ? Optional.empty()
                : Optional.of(new Finding(
                        left.isNegative(),
                        "the TLS certificate " + when
                                + ": replace `tls.crt` and `tls.key` in the service's folder, or see in its log why ACME has not",
                        "journalctl -u ferrohsm-serve"));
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
