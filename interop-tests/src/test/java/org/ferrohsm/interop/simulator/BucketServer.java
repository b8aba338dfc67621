// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.ferrohsm.interop.walk.Node.unchecked;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.http.Retries;

/** A double of S3 that keeps its objects on the place's disk, and answers that disk's faults with errors. It checks no signature. */
final class BucketServer implements AutoCloseable {
    /** How many objects one answer lists. It is small, so that most lists have several pages. */
    private static final int PAGE = 4;

    /** One in so many requests fails in a way that the client has to answer by repeating it. */
    private static final int TRANSIENT_EVERY = 13;

    private record Reply(int status, byte[] body) {
        static Reply empty(int status) {
            return new Reply(status, new byte[0]);
        }

        static Reply error(int status, String code) {
            return new Reply(status, ("<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8));
        }
    }

    /** The product's client for this bucket. */
    final Place client;

    private final BackupDisk disk;
    private final Place objects;
    private final HttpServer server;
    private int requests;

    BucketServer(BackupDisk disk) {
        this.disk = disk;
        objects = new FolderPlace(disk.volume.folder);
        Folders.write(disk.volume.folder.resolve(FolderPlace.MARKER), "");
        server = unchecked(() -> HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
        server.createContext("/bucket", this::serve);
        server.start();
        Path home = disk.volume.folder.resolveSibling("bucket");
        Folders.write(home.resolve("s3.key"), "access-key-id = KEYID\nsecret-access-key = secret\n");
        client = BackupPlaces.of(
                HsmConfig.of(ConfigValues.only(Map.of(), home)),
                "s3:http://127.0.0.1:" + server.getAddress().getPort() + "/bucket",
                new Retries(time -> {}, () -> 0));
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = answer(exchange, exchange.getRequestBody().readAllBytes());
            byte[] body = exchange.getRequestMethod().equals("HEAD") ? new byte[0] : reply.body;
            // On a connection that stays open, each body would wait 40 ms for the acknowledgement of its headers.
            exchange.getResponseHeaders().add("connection", "close");
            exchange.sendResponseHeaders(reply.status, body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Reply answer(HttpExchange exchange, byte[] body) throws IOException {
        String name = exchange.getRequestURI().getPath().replaceFirst("^/bucket/?", "");
        if (++requests % TRANSIENT_EVERY == 0) {
            return exchange.getRequestMethod().equals("PUT")
                    ? requests % 2 == 0
                            ? Reply.error(409, "ConditionalRequestConflict")
                            : Reply.error(400, "RequestTimeout")
                    : Reply.error(503, "SlowDown");
        }
        if (disk.volume.isAway()) {
            return Reply.error(404, "NoSuchBucket");
        }
        if (name.isEmpty()) {
            String query = exchange.getRequestURI().getQuery();
            return query.startsWith("object-lock")
                    ? Reply.error(404, "ObjectLockConfigurationNotFoundError")
                    : list(query);
        }
        boolean exists = Files.exists(disk.path(name));
        if (exchange.getRequestMethod().equals("PUT")) {
            return exists ? Reply.error(412, "PreconditionFailed") : put(name, body);
        }
        if (!exists) {
            return Reply.error(404, "NoSuchKey");
        }
        return switch (exchange.getRequestMethod()) {
            case "HEAD" -> Reply.empty(200);
            case "DELETE" -> {
                if (disk.refusesDeletion()) {
                    yield Reply.error(403, "AccessDenied");
                }
                objects.delete(name);
                yield Reply.empty(204);
            }
            default ->
                disk.isUnreadable(name)
                        ? Reply.error(403, "InvalidObjectState")
                        : new Reply(200, Folders.read(disk.path(name)));
        };
    }

    private Reply put(String name, byte[] body) throws IOException {
        if (!disk.hasRoom()) {
            // Servers differ in the status that they give for this.
            return Reply.error(disk.files().size() % 2 == 0 ? 403 : 507, "QuotaExceeded");
        }
        objects.add(name, new ByteArrayInputStream(body));
        return Reply.empty(200);
    }

    private Reply list(String query) throws IOException {
        List<Place.Item> items = objects.list(query.replaceFirst(".*prefix=", ""));
        int from = query.startsWith("continuation-token") ? Integer.parseInt(query.split("[=&]", -1)[1]) : 0;
        String more = from + PAGE < items.size()
                ? "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
                        .formatted(from + PAGE)
                : "";
        return new Reply(
                200,
                items.stream()
                        .skip(from)
                        .limit(PAGE)
                        .map(item ->
                                "<Contents><Key>%s</Key><Size>%s</Size></Contents>".formatted(item.name(), item.size()))
                        .collect(joining("", "<ListBucketResult>", more + "</ListBucketResult>"))
                        .getBytes(UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
