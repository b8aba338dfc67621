// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * One request without a proxy, by {@link HttpURLConnection}. That starts much faster than {@code HttpClient}, and sets up no TLS for
 * plain HTTP.
 *
 * @param sockets null for Java's own
 */
record BlockingExchange(
        String method,
        URI uri,
        Map<String, String> headers,
        byte[] body,
        @Nullable SSLSocketFactory sockets,
        Duration within,
        int maxAnswer)
        implements Callable<Optional<HttpAnswer>> {
    private static final int PART = 1 << 13;

    static {
        // Otherwise a POST whose answer is lost is sent again in silence. Streaming the body would prevent that too,
        // but loses the body of a 401.
        System.setProperty("sun.net.http.retryPost", "false");
        // Each connection asks for the default, also if it is then given sockets of its own.
        HttpsURLConnection.setDefaultSSLSocketFactory(new LazySockets());
    }

    /** Empty if the answer is too long. The connection limits only each pause, so another thread waits for it. */
    Optional<HttpAnswer> run() throws ExecutionException, InterruptedException, TimeoutException {
        FutureTask<Optional<HttpAnswer>> task = new FutureTask<>(this);
        Thread thread = new Thread(task, "ferrohsm-http");
        thread.setDaemon(true);
        thread.start();
        try {
            return task.get(within.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public Optional<HttpAnswer> call() throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (sockets != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets);
        }
        // These only end the thread after the caller has given up.
        int pause = Math.toIntExact(within.plusSeconds(1).toMillis());
        connection.setConnectTimeout(pause);
        connection.setReadTimeout(pause);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Accept", "*/*");
        headers.forEach(connection::setRequestProperty);
        Optional<HttpAnswer> answer = Optional.empty();
        try {
            if (body.length > 0) {
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(body);
                }
            }
            answer = read(connection);
            return answer;
        } finally {
            if (answer.isEmpty()) {
                connection.disconnect();
            }
        }
    }

    private Optional<HttpAnswer> read(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) {
            throw new IOException("its answer is not HTTP");
        }
        InputStream stream = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (InputStream in = stream == null ? InputStream.nullInputStream() : stream) {
            byte[] part = new byte[PART];
            for (int length = in.read(part); length >= 0; length = in.read(part)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new SocketTimeoutException();
                }
                if (answer.size() + length > maxAnswer) {
                    return Optional.empty();
                }
                answer.write(part, 0, length);
            }
        }
        // The stream just ends if the connection does.
        if (answer.size() < connection.getContentLengthLong()) {
            throw new IOException("the connection ended in the middle of the answer");
        }
        Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        connection.getHeaderFields().forEach((name, values) -> {
            if (name != null && !name.isBlank()) {
                fields.put(name.strip(), values);
            }
        });
        return Optional.of(new HttpAnswer(status, answer.toByteArray(), HttpHeaders.of(fields, (name, value) -> true)));
    }
}
