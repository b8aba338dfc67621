// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.RecordInfo;
import org.ferrohsm.core.admin.ServiceOperations.TraceRecord;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Trace;
import org.ferrohsm.rest.http.Causes;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/**
 * Gives each request that its caller has sampled a span and audit records, which name each other. Spans go to a collector as
 * OTLP/HTTP in JSON.
 */
public final class Traces {
    private static final Pattern SAMPLED =
            Pattern.compile("00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-[0-9a-f][13579bdf]");
    private static final int MAX_QUEUED = 4096;
    private static final long TIMEOUT_SECONDS = 20;
    private static final int KIND_SERVER = 2;
    private static final int STATUS_ERROR = 2;

    private final URI collector;
    private final ServiceOperations service;
    private final Log log;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BlockingQueue<JsonNode> finished = new ArrayBlockingQueue<>(MAX_QUEUED);

    public Traces(URI collector, ServiceOperations service, Log log, Clock clock) {
        this.collector = collector.resolve("/v1/traces");
        this.service = service;
        this.log = log;
        this.clock = clock;
    }

    /** Answers an authenticated request. */
    public Reply answer(Exchange call, Router.Route route) {
        Matcher parent = SAMPLED.matcher(call.header("traceparent").orElse(""));
        if (!parent.matches()) {
            return route.handler().apply(call);
        }
        String id = HexFormat.of().toHexDigits(random.nextLong());
        String name = route.method() + " " + route.path();
        ObjectNode span = Json.object()
                .put("traceId", parent.group(1))
                .put("parentSpanId", parent.group(2))
                .put("spanId", id)
                .put("name", name)
                .put("kind", KIND_SERVER)
                .put("startTimeUnixNano", now());
        attribute(span, "http.request.method", route.method());
        attribute(span, "http.route", route.path());
        try {
            Reply reply = recorded(call, route, new Trace(parent.group(1), id), span);
            finish(span, reply.status());
            return reply;
        } catch (RuntimeException e) {
            finish(span, Problem.of(e).status());
            throw e;
        }
    }

    private Reply recorded(Exchange call, Router.Route route, Trace trace, ObjectNode span) {
        TraceRecord first =
                service.trace(call.credential(), trace, span.path("name").asText());
        call.traced(trace);
        try {
            return route.handler().apply(call);
        } finally {
            Optional<RecordInfo> use = use(call, trace, first.seq());
            attribute(span, "ferrohsm.audit.log", first.log());
            attribute(span, "ferrohsm.audit.seq", use.map(RecordInfo::seq).orElse(first.seq()));
            use.ifPresent(record -> {
                attribute(span, "ferrohsm.operation", record.operation());
                record.details().stream()
                        .filter(detail -> Set.of("mechanism", "request").contains(detail.name()))
                        .forEach(detail -> attribute(span, "ferrohsm." + detail.name(), detail.value()));
            });
        }
    }

    /** A failure here must not cost the caller its result. */
    private Optional<RecordInfo> use(Exchange call, Trace trace, long from) {
        try {
            return service.tracedUse(call.credential(), trace, from);
        } catch (HsmException e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    public void exportInBackground() {
        export();
    }

    /** Sends the finished spans. They are dropped if the collector does not take them; the future never fails. */
    public CompletableFuture<Boolean> export() {
        List<JsonNode> spans = new ArrayList<>();
        if (finished.drainTo(spans) == 0) {
            return CompletableFuture.completedFuture(true);
        }
        ObjectNode batch = Json.object();
        ObjectNode resource = batch.putArray("resourceSpans").addObject();
        attribute(resource.putObject("resource"), "service.name", "ferrohsm");
        resource.putArray("scopeSpans").addObject().putArray("spans").addAll(spans);
        HttpRequest request = HttpRequest.newBuilder(collector)
                .timeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(batch.toString()))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .handle((response, failure) -> {
                    boolean sent = failure == null && response.statusCode() == 200;
                    if (!sent) {
                        log.say("dropped spans that " + collector + " did not take: "
                                + (failure == null ? "status " + response.statusCode() : Causes.of(failure)));
                    }
                    return sent;
                });
    }

    private void finish(ObjectNode span, int status) {
        attribute(span.put("endTimeUnixNano", now()), "http.response.status_code", status);
        if (status >= 500) {
            span.putObject("status").put("code", STATUS_ERROR);
        }
        if (!finished.offer(span)) {
            log.say("dropped spans because too many requests are sampled");
        }
    }

    private String now() {
        return Long.toString(ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant()));
    }

    private static void attribute(ObjectNode owner, String key, Object value) {
        owner.withArrayProperty("attributes")
                .addObject()
                .put("key", key)
                .putObject("value")
                .put(value instanceof Number ? "intValue" : "stringValue", value.toString());
    }
}
