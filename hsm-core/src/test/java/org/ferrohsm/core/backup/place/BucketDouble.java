// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A bucket named {@code bucket} on this machine, which lists two files on a page and checks no signature. */
final class BucketDouble implements AutoCloseable {
    private record Reply(int status, byte[] body) {
        Reply(int status, String body) {
            this(status, body.getBytes(UTF_8));
        }
    }

    /** How many of the next writes are carried out, but answered with a failure. */
    final AtomicInteger lostAnswers = new AtomicInteger();

    volatile boolean refuses;
    volatile boolean refusesDeletion;
    volatile boolean ignoresDelimiter;

    /** The status for a conditional write to a name that is taken. */
    volatile int statusIfTaken = 412;

    /** The status and the code with which each of the next writes fails. */
    final Queue<Map.Entry<Integer, String>> errors = new ConcurrentLinkedQueue<>();

    private final TreeMap<String, byte[]> objects = new TreeMap<>();
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private final HttpServer server;

    BucketDouble() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/bucket", exchange -> {
            Reply reply = answer(exchange, exchange.getRequestBody().readAllBytes());
            boolean isEmpty =
                    reply.body.length == 0 || exchange.getRequestMethod().equals("HEAD");
            exchange.getResponseHeaders().add("etag", "\"1\"");
            exchange.sendResponseHeaders(reply.status, isEmpty ? -1 : reply.body.length);
            if (!isEmpty) {
                exchange.getResponseBody().write(reply.body);
            }
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private Reply answer(HttpExchange exchange, byte[] body) {
        String key = exchange.getRequestURI().getPath().replaceFirst("^/bucket/?", "");
        String query = Objects.toString(exchange.getRequestURI().getQuery(), "");
        if (refuses) {
            return new Reply(403, "<Error><Code>RequestTimeTooSkewed</Code></Error>");
        }
        if (refusesDeletion && (exchange.getRequestMethod().equals("DELETE") || query.startsWith("object-lock"))) {
            return new Reply(403, "<Error><Code>AccessDenied</Code></Error>");
        }
        if (key.isEmpty()) {
            return list(query);
        }
        if (query.startsWith("uploads")) {
            return new Reply(200, "<UploadId>u</UploadId>");
        }
        if (query.startsWith("partNumber")) {
            parts.writeBytes(body);
            return new Reply(200, "");
        }
        return switch (exchange.getRequestMethod()) {
            case "PUT" -> put(key, body);
            case "POST" -> put(key, parts.toByteArray());
            case "DELETE" -> new Reply(objects.remove(key) == null ? 404 : 204, "");
            default -> get(objects.get(key), exchange.getRequestHeaders().getFirst("range"));
        };
    }

    private Reply put(String key, byte[] content) {
        Map.Entry<Integer, String> error = errors.poll();
        if (error != null) {
            return new Reply(error.getKey(), "<Error><Code>" + error.getValue() + "</Code></Error>");
        }
        if (objects.putIfAbsent(key, content) != null) {
            return new Reply(statusIfTaken, "");
        }
        return new Reply(lostAnswers.getAndDecrement() > 0 ? 503 : 200, "");
    }

    private static Reply get(byte @Nullable [] content, @Nullable String range) {
        if (content == null || range == null) {
            return new Reply(content == null ? 404 : 200, "");
        }
        String[] ends = range.substring("bytes=".length()).split("-", -1);
        int from = Integer.parseInt(ends[0]);
        return from >= content.length
                ? new Reply(416, "")
                : new Reply(
                        206,
                        Arrays.copyOfRange(content, from, Math.min(content.length, Integer.parseInt(ends[1]) + 1)));
    }

    private Reply list(String query) {
        String prefix = query.replaceFirst(".*prefix=", "");
        if (query.contains("delimiter=/") && !ignoresDelimiter) {
            return new Reply(
                    200,
                    objects.keySet().stream()
                            .filter(key -> key.startsWith(prefix) && key.indexOf('/', prefix.length()) >= 0)
                            .map(key -> key.substring(0, key.indexOf('/', prefix.length()) + 1))
                            .distinct()
                            .map(folder -> "<CommonPrefixes><Prefix>" + folder + "</Prefix></CommonPrefixes>")
                            .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>")));
        }
        String after = query.startsWith("continuation") ? query.replaceFirst("[^=]*=([^&]*).*", "$1") : "";
        List<Map.Entry<String, byte[]>> page = objects.tailMap(after, false).entrySet().stream()
                .filter(object -> object.getKey().startsWith(prefix))
                .limit(2)
                .toList();
        StringBuilder xml = new StringBuilder("<ListBucketResult>");
        page.forEach(object -> xml.append("<Contents><Key>%s</Key><Size>%s</Size></Contents>"
                .formatted(object.getKey(), object.getValue().length)));
        if (page.size() == 2) {
            xml.append("<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
                    .formatted(page.get(1).getKey()));
        }
        return new Reply(200, xml + "</ListBucketResult>");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
