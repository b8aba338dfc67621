// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.TokenStatus;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.jspecify.annotations.Nullable;

/** Metrics for Prometheus. No label holds a client, a key, or anything else that a caller chooses. */
public final class Metrics {
    private final Counter requests = Counter.builder()
            .name("ferrohsm_http_requests_total")
            .help("HTTP requests that were answered.")
            .labelNames("route", "method", "status")
            .withoutExemplars()
            .build();
    private final Histogram durations = Histogram.builder()
            .name("ferrohsm_http_request_seconds")
            .help("Time to answer a request.")
            .labelNames("route")
            .classicOnly()
            .classicUpperBounds(.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5)
            .withoutExemplars()
            .build();
    private final Counter refused = Counter.builder()
            .name("ferrohsm_auth_failures_total")
            .help("Requests without a valid credential.")
            .withoutExemplars()
            .build();

    private final ServiceOperations service;
    private final Health health;
    private final Supplier<Optional<Instant>> certificateExpiry;
    private final Clock clock;

    public Metrics(
            ServiceOperations service, Health health, Supplier<Optional<Instant>> certificateExpiry, Clock clock) {
        this.service = service;
        this.health = health;
        this.certificateExpiry = certificateExpiry;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.add("GET", "/metrics", this::scrape);
    }

    /** Counts a request; {@code route} is null if none matched. */
    public void answered(Router.@Nullable Route route, int status, long nanos) {
        String path = route == null ? "other" : route.path();
        requests.labelValues(path, route == null ? "other" : route.method(), Integer.toString(status))
                .inc();
        durations.labelValues(path).observe(nanos / 1e9);
    }

    public void authenticationFailed() {
        refused.inc();
    }

    private Reply scrape(Exchange call) {
        TokenStatus status = service.status(call.credential());
        List<MetricSnapshot> all = new ArrayList<>(List.of(
                requests.collect(),
                durations.collect(),
                refused.collect(),
                keyAges(status),
                gauge("ready", "1 if the service is ready.", health.problem().isEmpty() ? 1 : 0),
                gauge("audit_records", "Records that the audit log has had.", status.auditRecords()),
                gauge("requests_pending", "Requests that are waiting for approval.", status.pendingRequests()),
                gauge(
                        "request_oldest_seconds",
                        "How long the oldest of them has waited.",
                        status.oldestPending().map(this::age).orElse(0L))));
        status.nextExpiry()
                .ifPresent(time -> all.add(gauge(
                        "credential_expiry_seconds",
                        "Time until the next client is left without a valid credential.",
                        -age(time))));
        certificateExpiry
                .get()
                .ifPresent(time -> all.add(gauge(
                        "certificate_expiry_seconds",
                        "Time until the TLS certificate expires.",
                        -age(time.toEpochMilli()))));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(text, new MetricSnapshots(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Reply.of(PrometheusTextFormatWriter.CONTENT_TYPE, text.toByteArray());
    }

    private GaugeSnapshot keyAges(TokenStatus status) {
        GaugeSnapshot.Builder ages = GaugeSnapshot.builder()
                .name("ferrohsm_issuer_key_age_seconds")
                .help("How long an issuer's key has been active.");
        status.issuers()
                .forEach(issuer -> ages.dataPoint(point(
                        age(issuer.keys().get(0).since()),
                        Labels.of("issuer", issuer.settings().name()))));
        return ages.build();
    }

    private long age(long millis) {
        return TimeUnit.MILLISECONDS.toSeconds(clock.millis() - millis);
    }

    private static GaugeSnapshot gauge(String name, String help, long value) {
        return GaugeSnapshot.builder()
                .name("ferrohsm_" + name)
                .help(help)
                .dataPoint(point(value, Labels.EMPTY))
                .build();
    }

    private static GaugeDataPointSnapshot point(long value, Labels labels) {
        return GaugeDataPointSnapshot.builder()
                .value((double) value)
                .labels(labels)
                .build();
    }
}
