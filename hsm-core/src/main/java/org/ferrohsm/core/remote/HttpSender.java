// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.remote;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests, with limits on the size of the answer and on the time until its last byte. */
public final class HttpSender {
    private static final int MAX_ANSWER = 1 << 20;

    private final @Nullable SSLContext tls;
    private final Duration limit;

    /** Made on first use, because that takes longer than most programs run. */
    private @Nullable HttpClient client;

    /** {@code tls} is null for the JVM's own trust store. */
    public HttpSender(Duration limit, @Nullable SSLContext tls) {
        this.limit = limit;
        this.tls = tls;
    }

    /** Sends a request and waits for its answer; {@link IOException} if there is none. */
    public HttpAnswer send(String method, URI uri, Map<String, String> headers, byte[] body) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);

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
                throw new IOException(uri.getAuthority() + " answered with more than 1 MiB");
            }
            return new HttpAnswer(
                    exchange.get().statusCode(),
                    answer.toByteArray(),
                    exchange.get().headers());
        } catch (TimeoutException e) {
            throw new IOException(
                    uri.getAuthority() + " did not finish its answer within " + limit.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(uri.getAuthority() + " cannot be reached: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + uri.getAuthority(), e);
        } finally {
            exchange.cancel(true);
        }
    }

    private synchronized HttpClient client() {
        if (client == null) {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(limit)
                    .followRedirects(HttpClient.Redirect.NEVER);
            client = (tls == null ? builder : builder.sslContext(tls)).build();
        }
        return client;
    }
}
