// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class WebDocumentTest {
    @Test
    void a_refusal_advises_an_option_unless_the_caller_has_none() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/keys";
            HttpSender sender = WebDocument.sender("", Proxies.NONE);
            String problem = "cannot fetch " + url + ": the server answered with HTTP status 403";

            IOException advised = assertThrows(IOException.class, () -> WebDocument.fetch(sender, url, ""));
            IOException plain = assertThrows(IOException.class, () -> WebDocument.fetchWithoutAdvice(sender, url));

            String advice =
                    ". If it wants a token, as Kubernetes does, check --jwks-token-file of `ferrohsm client jwt`";
            assertEquals(problem + advice, advised.getMessage());
            assertEquals(problem, plain.getMessage());
        } finally {
            server.stop(0);
        }
    }
}
