// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.WebServer;
import org.ferrohsm.rest.watch.Health;

/** Has Java load and compile the code for HTTP, JSON and signatures before the first caller would wait for it. */
final class WarmUp {
    private static final int MAX_REQUESTS = 2000;
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String REQUEST =
            "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 15\r\n\r\n{\"data\":\"AQ==\"}";

    private WarmUp() {}

    /** The daemon signs with a test key, so this needs no credential and leaves no record. */
    static void run(Health health) throws IOException {
        long began = System.nanoTime();
        try (WebServer server = new WebServer(2)) {
            server.serveInMemory(
                    REQUEST, count -> count < MAX_REQUESTS && System.nanoTime() - began < MAX_NANOS, call -> {
                        health.check();
                        return Reply.json(
                                Json.object().put("data", call.fields("data").bytes("data")));
                    });
        }
    }
}
