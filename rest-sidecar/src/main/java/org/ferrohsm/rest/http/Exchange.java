// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.ferrohsm.core.text.Trace;
import org.jspecify.annotations.Nullable;

/** A request. Its body is read only when a route asks for it. */
public final class Exchange {
    private static final int MAX_BODY = 1 << 20;
    private static final int MAX_LOGIN_BODY = 32 * 1024;
    private static final int CHUNK = 2048;
    private static final long BODY_DEADLINE = TimeUnit.SECONDS.toNanos(30);

    private final Request request;
    private Map<String, String> variables = Map.of();
    private final Runnable onAuthenticated;
    private final List<Runnable> cleanUps = new ArrayList<>(2);
    private @Nullable Principal caller;
    private IntConsumer meter = calls -> {};

    Exchange(Request request, Runnable onAuthenticated) {
        this.onAuthenticated = onAuthenticated;
        this.request = request;
    }

    public String method() {
        return request.getMethod();
    }

    /** The path as it was sent. */
    public String path() {
        return Objects.toString(request.getHttpURI().getPath(), "");
    }

    public List<String> headers(String name) {
        return request.getHeaders().getValuesList(name);
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeaders().get(name));
    }

    /** What the caller says it is doing, for approvers. */
    public String purpose() {
        return new String(
                header("FerroHSM-Purpose").orElse("").getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** The chain whose key the caller has proved to hold. It has not been validated. */
    public List<X509Certificate> certificates() {
        EndPoint.SslSessionData tls =
                request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
        return tls == null || tls.peerCertificates() == null ? List.of() : List.of(tls.peerCertificates());
    }

    /** Sets the caller's credential, and what counts its calls. */
    public void authenticated(Principal who, IntConsumer rateLimit) {
        caller = who;
        onAuthenticated.run();
        meter = rateLimit;
    }

    public String credential() {
        return caller().credential();
    }

    public Principal caller() {
        return Objects.requireNonNull(caller, "the route is public");
    }

    /** Makes the request's calls to the daemon part of a trace. */
    public void traced(Trace trace) {
        caller = new Principal(trace.attachTo(credential()), caller().until());
    }

    /** Runs {@code cleanUp} once the reply is complete, which for a stream is long after its route has returned. */
    public void whenAnswered(Runnable cleanUp) {
        cleanUps.add(cleanUp);
    }

    void answered() {
        cleanUps.forEach(Runnable::run);
        cleanUps.clear();
    }

    /** Counts calls against the client's rate limit. */
    public void charge(int calls) {
        meter.accept(calls);
    }

    void matched(Map<String, String> found) {
        variables = found;
    }

    /** A variable of the route's path; empty if this route has none of that name. */
    public String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    /** The variable {@code id}. */
    public UUID id() {
        try {
            return UUID.fromString(variable("id"));
        } catch (IllegalArgumentException e) {
            throw Problem.notFound("the id is not a UUID");
        }
    }

    public Optional<String> query(String name) {
        List<String> values;
        try {
            values = Request.extractQueryParameters(request).getValuesOrEmpty(name);
        } catch (IllegalArgumentException | IllegalStateException | HttpException.RuntimeException e) {
            throw Problem.invalid("the query is malformed");
        }
        if (values.size() > 1) {
            throw Problem.invalid("the query has \"" + name + "\" twice");
        }
        return values.stream().findFirst();
    }

    public Optional<Long> number(String name, long least, long most) {
        return query(name).map(text -> {
            long number = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
            if (number < least || number > most) {
                throw Problem.invalid("\"" + name + "\" must be a number from " + least + " to " + most);
            }
            return number;
        });
    }

    public boolean hasType(String type) {
        return header("Content-Type").orElse("").split(";", 2)[0].strip().equalsIgnoreCase(type);
    }

    /** The JSON body, which can have only the fields that are {@code known}. */
    public Fields fields(String... known) {
        if (!hasType("application/json")) {
            throw new Problem(
                    415, "unsupported-media-type", "send JSON with Content-Type: application/json (curl --json)");
        }
        return new Fields(Json.parse(body()), false).only(List.of(known));
    }

    public byte[] body() {
        return body(MAX_BODY);
    }

    /** The body of a request that has no credential yet. */
    public byte[] loginBody() {
        return body(MAX_LOGIN_BODY);
    }

    private byte[] body(int limit) {
        requireSize(request.getLength(), limit);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK];
        try (InputStream in = Request.asInputStream(request)) {
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                body.write(chunk, 0, length);
                requireSize(body.size(), limit);
                if (System.nanoTime() - request.getHeadersNanoTime() > BODY_DEADLINE) {
                    throw new Problem(408, "timeout", "the body did not arrive within 30 seconds");
                }
            }
        } catch (IOException | HttpException.RuntimeException e) {
            throw Problem.invalid("the body is incomplete");
        }
        return body.toByteArray();
    }

    private static void requireSize(long length, int limit) {
        if (length > limit) {
            throw new Problem(
                    413,
                    "too-large",
                    limit == MAX_BODY
                            ? "a body can have at most 1 MiB: sign a digest, or encrypt a data key"
                            : "a login can have at most 32 KiB");
        }
    }
}
