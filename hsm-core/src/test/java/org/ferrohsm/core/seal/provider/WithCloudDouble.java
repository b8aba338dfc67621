// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.PinCost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * One server on 127.0.0.1 that stands for all services of a cloud. Its "encryption" returns the plaintext. A test must set every
 * address of its seal to {@link #address}.
 */
abstract class WithCloudDouble {
    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    static final String ARN = "arn:aws:kms:eu-central-1:111122223333:key/1234abcd";
    static final String AWS = "type = aws\nkey = " + ARN + "\naddress = HERE\n";
    static final String GCP = "type = gcp\nkey = projects/p/locations/l/keyRings/r/cryptoKeys/k\naddress = HERE\n";
    static final String AZURE = "type = azure\nkey = seal\naddress = HERE\n";
    static final String TRANSIT = "type = transit\nkey = seal\naddress = HERE\n";
    private static final String VERSION = "0".repeat(32);

    record Request(String method, URI uri, Map<String, String> headers, String body) {
        String header(String name) {
            return headers.getOrDefault(name, "");
        }

        String json(String pointer) {
            return FlatJson.read(body.getBytes(UTF_8)).getOrDefault(pointer, "");
        }

        /** The fields of the query, or else of a form. */
        Map<String, String> fields() {
            return Stream.of(Objects.requireNonNullElse(uri.getRawQuery(), body).split("&", -1))
                    .map(field -> field.split("=", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
        }
    }

    record Answer(int status, String body, Map<String, String> headers) {
        /** Single quotes stand for double ones. */
        static Answer of(int status, String body) {
            return new Answer(status, body.replace('\'', '"'), Map.of());
        }
    }

    final Map<String, String> environment = new HashMap<>();
    final List<Duration> pauses = new ArrayList<>();
    final List<Request> requests = new CopyOnWriteArrayList<>();
    final Map<String, Function<Request, Answer>> routes = new ConcurrentHashMap<>();

    /** Answers that the next requests get, whatever they ask for. */
    final Queue<Answer> failures = new ConcurrentLinkedQueue<>();

    @TempDir
    Path folder;

    String address;
    SealSettings settings;
    SealProviders providers;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        settings = new SealSettings(
                folder.resolve("seal.key"),
                false,
                () -> folder,
                "",
                new AllowedSeals(""),
                RootPin.NONE,
                new PinCost(19_456, 2, 1),
                Proxies.NONE,
                environment,
                new Retries(pauses::add, () -> 0),
                Clock.fixed(NOW, ZoneOffset.UTC));
        providers = new SealProviders(settings);

        routes.put(
                "/",
                call -> Answer.of(
                        200,
                        "{'CiphertextBlob':'%s','Plaintext':'%s'}"
                                .formatted(call.json("/Plaintext"), call.json("/CiphertextBlob"))));
        String key = "/v1/projects/p/locations/l/keyRings/r/cryptoKeys/k";
        routes.put(key + ":encrypt", call -> Answer.of(200, call.body().replace("plaintext", "ciphertext")));
        routes.put(key + ":decrypt", call -> Answer.of(200, call.body().replace("ciphertext", "plaintext")));
        routes.put("/keys/seal", call -> Answer.of(200, "{'key':{'kid':'seal/" + VERSION + "'}}"));
        routes.put("/keys/seal/" + VERSION + "/wrapkey", call -> Answer.of(200, call.body()));
        routes.put("/keys/seal/" + VERSION + "/unwrapkey", call -> Answer.of(200, call.body()));
        routes.put(
                "/v1/transit/encrypt/seal",
                call -> Answer.of(200, "{'data':{'ciphertext':'" + call.json("/plaintext") + "'}}"));
        routes.put(
                "/v1/transit/decrypt/seal",
                call -> Answer.of(200, "{'data':{'plaintext':'" + call.json("/ciphertext") + "'}}"));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, String> headers = new HashMap<>();
            exchange.getRequestHeaders()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
            Request request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI(),
                    headers,
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            requests.add(request);
            Answer answer = Objects.requireNonNullElseGet(
                    failures.poll(),
                    () -> routes.getOrDefault(request.uri().getPath(), call -> Answer.of(404, ""))
                            .apply(request));
            answer.headers().forEach(exchange.getResponseHeaders()::add);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(answer.status(), 0);
            exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
        }
    }

    /** Writes a private file, in which HERE stands for the server's address. */
    Path write(String name, String content) throws IOException {
        Path file = Files.writeString(folder.resolve(name), content.replace("HERE", address));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Defines the seal "kms", and makes it, which also opens it. */
    SealSlot add(String definition) throws IOException {
        write("kms.conf", definition);
        return providers
                .create(
                        "kms",
                        providers.typeOf("kms", Optional.empty()),
                        SecretBytes.adopt(new byte[0]),
                        RootKey.generate(new SecureRandom()))
                .slot();
    }

    void assertRefused(String definition, String words) {
        String message = assertThrows(HsmException.class, () -> add(definition)).toString();
        assertTrue(message.contains(words) && !message.contains("s3cret"), message);
    }

    Request last() {
        return requests.get(requests.size() - 1);
    }
}
