// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.ferrohsm.rest.tls.ServerCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreadBodyTest {
    /** More than the sockets' buffers take, so the client is still sending when the service has answered. */
    private static final int LENGTH = 12 << 20;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_client_that_reads_only_after_it_has_sent_its_body_gets_the_refusal(boolean usesTls, @TempDir Path folder)
            throws Exception {
        ServerCertificate certificate = new ServerCertificate(folder);
        certificate.createIfAbsent("localhost", Instant.now());
        SSLContext tls = certificate.loadIfChanged().orElseThrow();
        SocketFactory sockets = usesTls ? trusting(certificate) : SocketFactory.getDefault();
        try (WebServer server = new WebServer(4)) {
            int port = server.listen(URI.create("http://127.0.0.1:0"), usesTls ? tls : null, false);
            server.start(call -> Reply.empty(413));
            try (Socket client = sockets.createSocket("127.0.0.1", port)) {
                assertRefused(client, LENGTH);
            }
        }
    }

    @Test
    void a_refused_client_that_stays_silent_does_not_keep_the_service_from_stopping() throws Exception {
        try (Socket client = new Socket();
                WebServer server = new WebServer(4)) {
            int port = server.listen(URI.create("http://127.0.0.1:0"), null, false);
            server.start(call -> Reply.empty(413));
            client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            assertRefused(client, 1);
        }
    }

    private static void assertRefused(Socket client, int sent) throws IOException {
        client.setSoTimeout(120_000);
        client.getOutputStream()
                .write(("POST / HTTP/1.1\r\nHost: hsm\r\nContent-Length: " + LENGTH + "\r\n\r\n").getBytes(US_ASCII));
        client.getOutputStream().write(new byte[sent]);
        String answer = new String(client.getInputStream().readAllBytes(), US_ASCII);
        assertTrue(answer.startsWith("HTTP/1.1 413"), answer);
    }

    private static SocketFactory trusting(ServerCertificate certificate) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("service", certificate.inUse().orElseThrow());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }
}
