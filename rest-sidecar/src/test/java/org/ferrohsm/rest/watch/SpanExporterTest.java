// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.WebServer;
import org.ferrohsm.rest.tls.ServerCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpanExporterTest {
    private final WebServer collector = new WebServer(8);
    private final Queue<Reply> answers = new ConcurrentLinkedQueue<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    Path folder;

    private SpanExporter exporter;

    @BeforeEach
    void start() throws IOException {
        ServerCertificate own = new ServerCertificate(folder);
        own.createIfAbsent("localhost", Instant.now());
        int port = collector.listen(
                URI.create("https://127.0.0.1:0"), own.loadIfChanged().orElseThrow(), true);
        collector.start(call -> {
            received.add(Json.parse(call.body()).findValuesAsText("name") + " "
                    + call.header("api-key").orElse("") + " "
                    + call.certificates().size());
            return Objects.requireNonNullElseGet(answers.poll(), () -> Reply.empty(200));
        });
        Path headers = Files.writeString(folder.resolve("headers"), "\ufeff# mine\r\nApi-Key: a=b\r\n");
        exporter = new SpanExporter(
                new Collector(
                        URI.create("https://127.0.0.1:" + port + "/v1/traces"),
                        Optional.of(headers),
                        Optional.of(own.file()),
                        Optional.of(new Collector.Identity(own.file(), folder.resolve("tls.key"))),
                        Proxies.NONE),
                new Log(log::add, nanos::get),
                nanos::get);
    }

    @AfterEach
    void stop() throws IOException {
        exporter.close();
        collector.close();
    }

    private void add(String name) {
        exporter.add(Json.object().put("name", name));
    }

    private void exportAfter(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        exporter.export().join();
    }

    @Test
    void a_batch_is_sent_again_when_the_collector_says_with_the_headers_of_that_time() throws IOException {
        answers.addAll(List.of(Reply.empty(429).header("Retry-After", "30"), Reply.empty(502)));
        add("first");
        exportAfter(0);
        add("second");
        exportAfter(29);
        assertEquals(List.of("[first] a=b 2"), received);
        Files.writeString(folder.resolve("headers"), "api-key=new");
        exportAfter(1);
        exportAfter(2);
        assertEquals(List.of("[first] a=b 2", "[first] new 2", "[first] new 2", "[second] new 2"), received);
        assertEquals(List.of(), log);
    }

    @Test
    void a_failure_that_will_not_pass_and_a_partial_success_are_logged_and_not_repeated() {
        answers.add(Reply.json(Json.object().put("message", "broken")).status(500));
        answers.add(Reply.text(
                "application/json", "{\"partialSuccess\":{\"rejectedSpans\":\"1\",\"errorMessage\":\"too old\"}}"));
        for (String name : List.of("first", "second")) {
            add(name);
            exportAfter(60);
        }
        exportAfter(60);
        assertEquals(2, received.size());
        assertTrue(
                log.get(0).endsWith("HTTP status 500: broken") && log.get(1).endsWith("rejected some spans: too old"),
                log::toString);
    }

    @Test
    void a_batch_is_given_up_after_five_minutes_and_the_last_is_sent_on_closing() {
        answers.addAll(List.of(Reply.empty(503), Reply.empty(503)));
        add("old");
        exportAfter(0);
        exportAfter(300);
        assertTrue(log.get(0).contains("dropped spans"));
        add("last");
        exporter.close();
        assertEquals("[last] a=b 2", received.get(2));
    }
}
