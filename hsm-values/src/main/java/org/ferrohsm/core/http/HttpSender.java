// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests, with limits on the size of the answer and on the time until its last byte. */
public final class HttpSender {
    private static final int MAX_ANSWER = 1 << 20;
    /** A server can refuse a longer body before it has read it all, and only {@link #client} hears that. */
    private static final int MAX_BLOCKING_BODY = 1 << 16;

    private static final Set<String> BLOCKING_METHODS = Set.of("GET", "POST", "DELETE");
    private static final int PROXY_WANTS_PASSWORD = 407;
    private static final String PASSWORD_REFUSED =
            "the proxy wants a valid user and password (status 407). See docs/operate/proxy.md";

    private final @Nullable SSLContext tls;
    private final Duration limit;
    private final Proxies proxies;
    private final int maxAnswer;

    /** Made on first use, because that takes longer than most programs run. */
    private @Nullable HttpClient client;

    /** Connections are used again only with the same factory. */
    private @Nullable SSLSocketFactory sockets;

    /** {@code tls} is null for {@link DefaultTrust}. */
    public HttpSender(Duration limit, @Nullable SSLContext tls, Proxies proxies) {
        this(limit, tls, proxies, MAX_ANSWER);
    }

    /** The same with another limit on the bytes of an answer, in whole MiB. */
    public HttpSender(Duration limit, @Nullable SSLContext tls, Proxies proxies, int maxAnswer) {
        this.maxAnswer = maxAnswer;
        this.proxies = proxies;
        this.limit = limit;
        this.tls = tls;
    }

    /** Sends a request and waits for its answer; {@link NoAnswerException} if there is none, but a later try may get one. */
    public HttpAnswer send(String method, URI uri, Map<String, String> headers, byte[] body) throws IOException {
        return send(method, uri, headers, body, limit);
    }

    /** The same with another time limit. */
    public HttpAnswer send(String method, URI uri, Map<String, String> headers, byte[] body, Duration within)
            throws IOException {
        return exchange(method, uri, headers, body, null, within);
    }

    /** The same as {@link #send}, for a program that ends after a few requests. It does without {@link #client} if it can. */
    public HttpAnswer sendOneOfFew(String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException {
        requireModule(uri);
        if (!BLOCKING_METHODS.contains(method)
                || body.length > MAX_BLOCKING_BODY
                || proxies.route(uri).isPresent()
                || !proxies.selector().select(uri).equals(List.of(Proxy.NO_PROXY))) {
            return send(method, uri, headers, body);
        }
        SSLSocketFactory secure = "https".equalsIgnoreCase(uri.getScheme()) ? sockets() : null;
        try {
            Optional<HttpAnswer> answer =
                    new BlockingExchange(method, uri, headers, body, secure, limit, maxAnswer).run();
            if (answer.isEmpty()) {
                throw tooLong(uri);
            }
            return unlessProxyRefuses(uri, answer.get());
        } catch (TimeoutException e) {
            throw tooSlow(uri, limit, e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IllegalArgumentException wrong) {
                throw wrong;
            }
            throw unreachable(uri, Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            throw interrupted(uri, e);
        }
    }

    private synchronized @Nullable SSLSocketFactory sockets() {
        if (sockets == null) {
            sockets = context().map(SSLContext::getSocketFactory).orElse(null);
        }
        return sockets;
    }

    private Optional<SSLContext> context() {
        return Optional.ofNullable(tls).or(DefaultTrust::context);
    }

    /** The same as {@link #send}, but the body of an answer with status 200 goes to {@code file}. It can have any size, and the time limit applies to each pause. */
    public HttpAnswer download(String method, URI uri, Map<String, String> headers, OutputStream file)
            throws IOException {
        return exchange(method, uri, headers, new byte[0], file, limit);
    }

    private HttpAnswer exchange(
            String method,
            URI uri,
            Map<String, String> headers,
            byte[] body,
            @Nullable OutputStream file,
            Duration within)
            throws IOException {
        requireModule(uri);
        HttpRequest.Builder request = request(uri)
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);

        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        CompletableFuture<Boolean> tooLong = new CompletableFuture<>();
        Consumer<byte[]> inMemory = bytes -> {
            if (answer.size() + bytes.length > maxAnswer) {
                tooLong.complete(true);
            } else {
                answer.writeBytes(bytes);
            }
        };
        FileBody toFile = file == null ? null : new FileBody(file);
        CompletableFuture<HttpResponse<Void>> exchange = client().sendAsync(request.build(), head -> {
            Consumer<byte[]> sink = toFile != null && head.statusCode() == 200 ? toFile : inMemory;
            return HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(sink));
        });
        try {
            // The request's own timeout would end with the headers (JDK-8258397).
            await(CompletableFuture.anyOf(exchange, tooLong), toFile, within);
            if (tooLong.isDone()) {
                throw tooLong(uri);
            }
            HttpResponse<Void> response = exchange.get();
            return unlessProxyRefuses(
                    uri, new HttpAnswer(response.statusCode(), answer.toByteArray(), response.headers()));
        } catch (TimeoutException e) {
            throw tooSlow(uri, within, e);
        } catch (ExecutionException e) {
            if (toFile != null && toFile.failure != null) {
                throw new UncheckedIOException(toFile.failure);
            }
            throw unreachable(uri, Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            throw interrupted(uri, e);
        } finally {
            exchange.cancel(true);
        }
    }

    /** The JDK's own tools start without this module. The failure would be an Error, which no caller reports. */
    private static void requireModule(URI uri) throws IOException {
        if (ModuleLayer.boot().findModule("java.net.http").isEmpty()) {
            throw new IOException(uri.getAuthority() + " cannot be reached: this JVM runs without the module"
                    + " java.net.http: add it, with -J--add-modules=ALL-DEFAULT if this is keytool or jarsigner");
        }
    }

    private HttpAnswer unlessProxyRefuses(URI uri, HttpAnswer answer) throws IOException {
        if (answer.status() == PROXY_WANTS_PASSWORD) {
            throw new IOException(name(uri) + " cannot be reached: " + PASSWORD_REFUSED);
        }
        return answer;
    }

    private IOException tooLong(URI uri) {
        return new IOException(uri.getAuthority() + " answered with more than " + (maxAnswer >> 20) + " MiB");
    }

    private IOException tooSlow(URI uri, Duration within, TimeoutException cause) throws IOException {
        return new NoAnswerException(
                name(uri) + " did not finish its answer within "
                        + within.plusMillis(500).toSeconds() + " s",
                cause);
    }

    private static IOException interrupted(URI uri, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IOException("interrupted while waiting for " + uri.getAuthority(), cause);
    }

    private void await(CompletableFuture<?> end, @Nullable FileBody file, Duration within)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            try {
                end.get(within.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                if (file == null || !file.hasGrown.getAndSet(false)) {
                    throw e;
                }
            }
        }
    }

    /** Keeps a failure to write apart from those of the network. */
    private static final class FileBody implements Consumer<byte[]> {
        private final OutputStream out;
        private final AtomicBoolean hasGrown = new AtomicBoolean();
        private volatile @Nullable IOException failure;

        FileBody(OutputStream out) {
            this.out = out;
        }

        @Override
        public void accept(byte[] bytes) {
            try {
                out.write(bytes);
                hasGrown.set(true);
            } catch (IOException e) {
                failure = e;
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Why a request of {@link #client} has failed, for people. */
    public IOException unreachable(URI uri, Throwable failure) throws IOException {
        String start = name(uri) + " cannot be reached: ";
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return new SSLException(start + "its certificate is not accepted: " + cause.getMessage(), failure);
            }
            root = cause;
        }
        String message = Objects.toString(failure.getMessage(), "");
        if (message.matches("Tunnel failed, got: 4\\d\\d")) {
            return new IOException(
                    start + "the proxy refuses with status " + message.substring(message.length() - 3), failure);
        }
        String reason = root instanceof UnresolvedAddressException || root instanceof UnknownHostException
                ? "the host is unknown"
                : failure instanceof ConnectException && (message.isEmpty() || message.startsWith("Connection refused"))
                        ? "the connection was refused, or there is no route"
                        : failure.toString();
        return new NoAnswerException(start + reason, failure);
    }

    private String name(URI uri) throws IOException {
        return uri.getAuthority()
                + proxies.route(uri)
                        .map(proxy -> " (through the proxy " + proxy + ")")
                        .orElse("");
    }

    /** Begins a request for {@link #client}, with the proxy's password if it needs one. */
    public HttpRequest.Builder request(URI uri) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        // An Authenticator would make the client drop our own Authorization headers (JDK-8326949).
        proxies.route(uri)
                .flatMap(Proxies.Route::authorization)
                .ifPresent(value -> request.header("Proxy-Authorization", value));
        return request;
    }

    /** For streams and libraries, which must set their own limits. */
    public synchronized HttpClient client() {
        if (client == null) {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(limit)
                    .proxy(proxies.selector())
                    .followRedirects(HttpClient.Redirect.NEVER);
            context().ifPresent(builder::sslContext);
            client = builder.build();
        }
        return client;
    }
}
