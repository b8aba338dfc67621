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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.CosignerOperations;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.AnchorState;
import org.ferrohsm.core.admin.ServiceOperations.CheckResult;
import org.ferrohsm.core.admin.ServiceOperations.SealState;
import org.ferrohsm.core.admin.ServiceOperations.TokenStatus;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.jspecify.annotations.Nullable;

/** Metrics for Prometheus. No label holds a client, a key, or anything else that a caller chooses. */
public final class Metrics {
    private static final String PATH = "/metrics";

    private final Counter requests =
            counter("http_requests", "HTTP requests that were answered.", "route", "method", "status");
    private final Histogram durations = histogram("http_request", "Time to answer a request.", "route");
    private final Counter refused = counter("auth_failures", "Requests without a valid credential.", "reason");
    private final Counter limited = counter("rate_limited", "Requests that a limit has refused.", "limit");
    private final ListenerMetrics relay = new ListenerMetrics("remote", "network clients");
    private final ListenerMetrics kmip = new ListenerMetrics("kmip", "KMIP clients");
    private final Counter kmipOperations =
            counter("kmip_operations", "KMIP operations that were answered.", "operation", "result");
    private final Counter unknownIds =
            counter("kmip_unknown_ids", "KMIP operations with the id of a key that the client does not have.");
    private final OperationMetrics operations;
    private final ServiceOperations service;
    private final CosignerMetrics cosigners;
    private final RevocationMetrics lists;
    private final ProtectionMetrics protection;
    private final BackupMetrics backups;
    private final FindingMetrics findings;
    private final Health health;
    private final Supplier<Optional<ServiceDeadline>> certificate;
    private final Clock clock;

    public Metrics(
            ServiceOperations service,
            CosignerOperations cosigners,
            AuthorityOperations authorities,
            ProtectionOperations protection,
            StoreOperations store,
            FindingOperations findings,
            OperationMetrics operations,
            Health health,
            Supplier<Optional<ServiceDeadline>> certificate,
            Clock clock) {
        this.service = service;
        this.cosigners = new CosignerMetrics(cosigners);
        this.lists = new RevocationMetrics(authorities, clock);
        this.protection = new ProtectionMetrics(protection);
        this.backups = new BackupMetrics(store, clock);
        this.findings = new FindingMetrics(findings, clock);
        this.health = health;
        this.operations = operations;
        refused.initLabelValues("credential");
        limited.initLabelValues("rate-limited");
        this.certificate = certificate;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.add("GET", PATH, this::scrape);
    }

    public ListenerMetrics relay() {
        return relay;
    }

    public ListenerMetrics kmip() {
        return kmip;
    }

    public void answeredKmip(String operation, String result) {
        kmipOperations.labelValues(operation, result).inc();
    }

    public void unknownKmipId() {
        unknownIds.inc();
    }

    /** Counts a request; {@code route} is null if none matched. */
    public void answered(Router.@Nullable Route route, int status, long nanos) {
        String path = route == null ? "other" : route.path();
        requests.labelValues(path, route == null ? "other" : route.method(), Integer.toString(status))
                .inc();
        durations.labelValues(path).observe(nanos / 1e9);
    }

    public void failed(Problem problem) {
        if (problem.status() == 401 || problem.status() == 429) {
            (problem.status() == 401 ? refused : limited)
                    .labelValues(problem.label())
                    .inc();
        }
    }

    /**
     * The answer to a scrape whose credential the daemon cannot check, because it is not ready. It says no more than
     * {@code /health/ready} tells anybody. Empty for any other route or failure.
     */
    public Optional<Reply> inPlaceOf(Router.@Nullable Route route, Throwable failure) {
        return route != null && route.path().equals(PATH) && isStop(failure)
                ? Optional.of(reply(List.of(readiness())))
                : Optional.empty();
    }

    private boolean isStop(Throwable failure) {
        return failure instanceof HsmException known
                && (known.fault() == Fault.DEVICE_ERROR || known.fault() == Fault.DEVICE_MEMORY)
                && health.problem().isPresent();
    }

    private GaugeSnapshot readiness() {
        return gauge("ready", "1 if the service is ready.", health.problem().isEmpty() ? 1 : 0);
    }

    private Reply scrape(Exchange call) {
        // This call checks the scraper's right, so its failure is never passed over.
        List<MetricSnapshot> all = new ArrayList<>(statusGauges(service.status(call.credential())));
        all.addAll(List.of(
                requests.collect(),
                durations.collect(),
                refused.collect(),
                limited.collect(),
                kmipOperations.collect(),
                unknownIds.collect(),
                readiness(),
                gauges(
                        "build_info",
                        "The service's version.",
                        "version",
                        List.of(Objects.toString(Metrics.class.getPackage().getImplementationVersion(), "unknown")),
                        version -> version,
                        version -> 1)));
        all.addAll(operations.collect());
        all.addAll(relay.collect());
        all.addAll(kmip.collect());
        certificate.get().ifPresent(present -> all.addAll(certificateGauges(present)));
        List<Function<String, List<? extends MetricSnapshot>>> sources = List.of(
                this::selfCheckGauges,
                backups::collect,
                cosigners::collect,
                lists::collect,
                protection::collect,
                findings::collect,
                this::sealGauges);
        for (Function<String, List<? extends MetricSnapshot>> source : sources) {
            try {
                all.addAll(source.apply(call.credential()));
            } catch (HsmException e) {
                // The gauge for readiness says why metrics are missing.
                if (!isStop(e)) {
                    throw e;
                }
            }
        }
        return reply(all);
    }

    private List<GaugeSnapshot> selfCheckGauges(String credential) {
        return List.of(gauges(
                "self_check_ok",
                "1 if this part of the last self-check passed.",
                "check",
                service.selfCheck(credential, false).checks(),
                CheckResult::name,
                check -> check.problem().isEmpty() ? 1 : 0));
    }

    private List<GaugeSnapshot> statusGauges(TokenStatus status) {
        return List.of(
                gauges(
                        "issuer_key_age_seconds",
                        "How long an issuer's key has been active.",
                        "issuer",
                        status.issuers(),
                        issuer -> issuer.settings().name(),
                        issuer -> age(issuer.keys().get(0).since())),
                gauges(
                        "audit_anchor_up",
                        "1 unless the last delivery to the anchor failed.",
                        "anchor",
                        status.log().anchors(),
                        AnchorState::name,
                        anchor -> anchor.up() ? 1 : 0),
                gauge(
                        "audit_checkpoint_lag_seconds",
                        "The age of the oldest record that no checkpoint covers.",
                        status.log().uncoveredSince().map(this::age).orElse(0L)),
                gauge(
                        "audit_records",
                        "Records that the audit log has had.",
                        status.log().records()),
                gauge("requests_pending", "Requests that are waiting for approval.", status.pendingRequests()),
                gauge(
                        "request_oldest_seconds",
                        "How long the oldest of them has waited.",
                        status.oldestPending().map(this::age).orElse(0L)));
    }

    private static Reply reply(List<MetricSnapshot> all) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(text, new MetricSnapshots(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Reply.of(PrometheusTextFormatWriter.CONTENT_TYPE, text.toByteArray());
    }

    private List<GaugeSnapshot> certificateGauges(ServiceDeadline first) {
        return List.of(
                gauge(
                        "certificate_expiry_seconds",
                        "Time until the first certificate of the TLS chain expires.",
                        -age(first.notAfter())),
                gauge(
                        "certificate_lifetime_seconds",
                        "The whole validity of that certificate.",
                        TimeUnit.MILLISECONDS.toSeconds(first.notAfter() - first.notBefore())));
    }

    private List<GaugeSnapshot> sealGauges(String credential) {
        List<SealState> seals = service.sealStates(credential);
        return List.of(
                gauges(
                        "seal_ok",
                        "1 if the seal opened at the daemon's last check.",
                        "seal",
                        seals,
                        SealState::name,
                        seal -> seal.works() ? 1 : 0),
                gauges(
                        "seal_credential_expiry_seconds",
                        "Time until a seal's credentials expire, if nothing renews them.",
                        "seal",
                        seals.stream()
                                .filter(seal -> seal.expires().isPresent())
                                .toList(),
                        SealState::name,
                        seal -> -age(seal.expires().orElseThrow())));
    }

    static <T> GaugeSnapshot gauges(
            String name, String help, String label, List<T> items, Function<T, String> key, ToLongFunction<T> value) {
        GaugeSnapshot.Builder all =
                GaugeSnapshot.builder().name("ferrohsm_" + name).help(help);
        items.forEach(item -> all.dataPoint(point(value.applyAsLong(item), Labels.of(label, key.apply(item)))));
        return all.build();
    }

    static Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name("ferrohsm_" + name + "_total")
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .build();
    }

    static Histogram histogram(String name, String help, String... labels) {
        return Histogram.builder()
                .name("ferrohsm_" + name + "_seconds")
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5)
                .withoutExemplars()
                .build();
    }

    private long age(long millis) {
        return TimeUnit.MILLISECONDS.toSeconds(clock.millis() - millis);
    }

    static GaugeSnapshot gauge(String name, String help, long value) {
        return GaugeSnapshot.builder()
                .name("ferrohsm_" + name)
                .help(help)
                .dataPoint(point(value, Labels.EMPTY))
                .build();
    }

    static GaugeDataPointSnapshot point(long value, Labels labels) {
        return GaugeDataPointSnapshot.builder()
                .value((double) value)
                .labels(labels)
                .build();
    }
}
