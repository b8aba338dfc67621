// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection that has kept its thread behaves like any other. */
class BusyConnectionsTest {
    private static final int REQUESTS = 500;

    private final WebServer server = new WebServer(2);
    private Socket socket;
    private BufferedReader answers;

    @BeforeEach
    void makeConnectionBusy() throws IOException {
        int port = server.listen(URI.create("http://127.0.0.1:0"), null, false);
        server.start(call -> Reply.text("text/plain", call.path() + "\n"));
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        for (int i = 0; i < REQUESTS; i++) {
            send(request(i, ""));
            assertAnswer(i);
        }
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        server.close();
    }

    @Test
    void pipelined_requests_are_all_answered_in_order() throws IOException {
        StringBuilder requests = new StringBuilder();
        for (int i = 0; i < REQUESTS; i++) {
            requests.append(request(i, ""));
        }
        send(requests.toString());
        for (int i = 0; i < REQUESTS; i++) {
            assertAnswer(i);
        }
    }

    @Test
    void the_server_closes_it_when_the_caller_asks() throws IOException {
        send(request(1, "Connection: close\r\n"));
        assertAnswer(1);
        assertEquals(-1, answers.read());
    }

    @Test
    void the_server_can_stop_while_it_is_open() throws IOException {
        server.close();
        assertEquals(-1, answers.read());
    }

    private static String request(int number, String headers) {
        return "GET /" + number + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
    }

    private void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void assertAnswer(int number) {
        assertEquals(
                "/" + number,
                answers.lines().filter(line -> line.startsWith("/")).findFirst().orElse("no answer"));
    }
}
