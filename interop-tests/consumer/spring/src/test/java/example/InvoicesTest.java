// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.ferrohsm.spring.test.WithTestToken;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@WithTestToken(keys = "invoices")
class InvoicesTest {
    @Test
    void signs_over_tls(@LocalServerPort int port, @Autowired SslBundles bundles) throws Exception {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(bundles.getBundle(WithTestToken.TRUST_BUNDLE).createSslContext())
                .build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/sign"))
                .POST(BodyPublishers.ofString("invoice 17"))
                .build();
        assertEquals(200, client.send(request, BodyHandlers.discarding()).statusCode());
    }
}
