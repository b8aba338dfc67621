// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ferrohsm.core.audit.AnchorException;
import org.jspecify.annotations.Nullable;

/** One HTTP request at a time, with limits on the size of the answer and on the time until its last byte. */
final class HttpCall {
    private static final int MAX_ANSWER = 1 << 20;

    private final Optional<String> authorization;
    private final Duration limit;

    /** Made on first use, because that takes longer than most programs run. */
    private @Nullable HttpClient client;

    HttpCall(Optional<String> authorization) {
        this(authorization, Duration.ofSeconds(10));
    }

    HttpCall(Optional<String> authorization, Duration limit) {
        this.authorization = authorization;
        this.limit = limit;
    }

    /** What the server answered; the body has at most 1 MiB. */
    record Answer(int status, byte[] body, HttpHeaders headers) {
        Optional<String> header(String name) {
            return headers.firstValue(name);
        }

        /** The status for a message. */
        String describe() {
            return "HTTP status " + status
                    + header("location")
                            .map(to -> " (redirects are not followed: " + Endpoint.redact(to) + ")")
                            .orElse("");
        }
    }

    /** Sends a request and waits for its answer; {@link AnchorException} if there is none. */
    Answer send(String method, URI uri, Map<String, String> headers, byte[] body) throws AnchorException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        authorization.ifPresent(value -> request.header("Authorization", value));
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        CompletableFuture<Boolean> tooLong = new CompletableFuture<>();
        CompletableFuture<HttpResponse<Void>> exchange = client().sendAsync(
                        request.build(),
                        HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> {
                            if (answer.size() + bytes.length > MAX_ANSWER) {
                                tooLong.complete(true);
                            } else {
                                answer.writeBytes(bytes);
                            }
                        })));
        try {
            // The request's own timeout would end with the headers (JDK-8258397).
            CompletableFuture.anyOf(exchange, tooLong).get(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (tooLong.isDone()) {
                throw new AnchorException(uri.getAuthority() + " answered with more than 1 MiB", null);
            }
            return new Answer(
                    exchange.get().statusCode(),
                    answer.toByteArray(),
                    exchange.get().headers());
        } catch (TimeoutException e) {
            throw new AnchorException(
                    uri.getAuthority() + " did not finish its answer within " + limit.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new AnchorException(uri.getAuthority() + " cannot be reached: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AnchorException("interrupted while waiting for " + uri.getAuthority(), e);
        } finally {
            exchange.cancel(true);
        }
    }

    private HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(limit)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .build();
        }
        return client;
    }
}
