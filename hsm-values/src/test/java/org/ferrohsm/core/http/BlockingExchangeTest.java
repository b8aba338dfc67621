// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@link HttpSender#sendOneOfFew} against a server that answers as it is told. */
class BlockingExchangeTest {
    private interface Script {
        void answer(OutputStream out) throws IOException;
    }

    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final String url = "http://127.0.0.1:" + server.getLocalPort();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private Duration limit = Duration.ofMinutes(1);
    private Proxies proxies = Proxies.NONE;
    private int maxAnswer = 1 << 20;

    BlockingExchangeTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private HttpAnswer send(String method, String to, Script script) throws IOException {
        Thread thread = new Thread(() -> {
            while (!server.isClosed()) {
                try (Socket client = server.accept()) {
                    BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
                    requests.add(in.lines()
                            .takeWhile(line -> !line.equals("body"))
                            .toList()
                            .get(0));
                    script.answer(client.getOutputStream());
                } catch (IOException e) {
                    // The client has hung up, or the test is over.
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
        return new HttpSender(limit, null, proxies, maxAnswer)
                .sendOneOfFew(method, URI.create(to + "/path"), Map.of(), "body\n".getBytes(US_ASCII));
    }

    private HttpAnswer post(Script script) throws IOException {
        return send("POST", url, script);
    }

    private static Script text(String answer) {
        return out -> out.write(answer.getBytes(US_ASCII));
    }

    private static void endless(OutputStream out) throws IOException {
        out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
        while (true) {
            out.write('x');
        }
    }

    @Test
    void a_refusal_keeps_its_body_and_its_headers() throws IOException {
        HttpAnswer answer = post(text("HTTP/1.1 401 No\r\nWWW-Authenticate: Bearer\r\nContent-Length: 3\r\n\r\nwhy"));
        assertEquals(401, answer.status());
        assertEquals("why", new String(answer.body(), US_ASCII));
        assertEquals(Optional.of("Bearer"), answer.header("www-authenticate"));
    }

    @Test
    void a_post_whose_answer_is_lost_is_not_repeated() {
        assertThrows(NoAnswerException.class, () -> post(out -> {}));
        assertEquals(List.of("POST /path HTTP/1.1"), requests);
    }

    @Test
    void a_redirect_is_not_followed() throws IOException {
        assertEquals(
                307, post(text("HTTP/1.1 307 Go\r\nLocation: /other\r\n\r\n")).status());
        assertEquals(1, requests.size());
    }

    @Test
    void half_an_answer_is_no_answer() {
        assertThrows(NoAnswerException.class, () -> post(text("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf")));
    }

    @Test
    void the_time_limit_covers_an_answer_that_never_pauses() {
        limit = Duration.ofMillis(200);
        maxAnswer = Integer.MAX_VALUE / 2;
        IOException failure = assertThrows(NoAnswerException.class, () -> post(BlockingExchangeTest::endless));
        assertTrue(failure.toString().contains("did not finish its answer"), failure::toString);
    }

    @Test
    void an_answer_that_is_too_long_is_refused_for_good() {
        IOException failure = assertThrows(
                IOException.class, () -> post(text("HTTP/1.1 200 OK\r\n\r\n" + "x".repeat(maxAnswer + 1))));
        assertFalse(failure instanceof NoAnswerException);
        assertTrue(failure.toString().endsWith("answered with more than 1 MiB"), failure::toString);
    }

    @Test
    void patch_and_proxies_still_work() throws IOException {
        Script empty = text("HTTP/1.1 204 Done\r\nConnection: close\r\n\r\n");
        assertEquals(204, send("PATCH", url, empty).status());
        proxies = new Proxies(url, "", "", Map.of());
        assertEquals(204, send("POST", "http://hsm.invalid", empty).status());
        assertEquals(List.of("PATCH /path HTTP/1.1", "POST http://hsm.invalid/path HTTP/1.1"), requests);
    }
}
