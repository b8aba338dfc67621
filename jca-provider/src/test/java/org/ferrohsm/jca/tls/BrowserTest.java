// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.tls;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.TestProcess;
import org.ferrohsm.jca.TestToken;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page that Chromium loads from a server whose key is on a token. */
@Tag("slow")
class BrowserTest {
    /** The kinds of keys that browsers take. */
    private static final List<String> KINDS = List.of("RSA", "EC");

    @TempDir
    Path folder;

    @Test
    void chromium_shows_a_page_that_comes_by_tls_with_a_key_of_the_token() throws Exception {
        Provider provider = TestToken.in(folder).provider();
        TlsKeys.register(provider, "last");
        try {
            KeyStore store = TestToken.keyStore(provider);
            TlsKeys.make(provider, store);
            for (String kind : KINDS) {
                HttpsServer server = serve(store, kind);
                try {
                    for (String protocol : List.of("1.2", "1.3")) {
                        String page = load(server.getAddress().getPort(), store.getCertificate(kind), protocol);
                        assertTrue(page.contains("CN=" + kind + " by TLSv" + protocol), page);
                    }
                } finally {
                    server.stop(0);
                }
            }
        } finally {
            Security.removeProvider(FerroHsmProvider.NAME);
        }
    }

    private static HttpsServer serve(KeyStore store, String kind) throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(TlsKeys.context(store, kind, store)));
        server.createContext("/", BrowserTest::answer);
        server.start();
        return server;
    }

    private static void answer(HttpExchange exchange) throws IOException {
        var session = ((HttpsExchange) exchange).getSSLSession();
        byte[] page = (session.getLocalPrincipal() + " by " + session.getProtocol()).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, page.length);
        exchange.getResponseBody().write(page);
        exchange.close();
    }

    /** The page as the browser has it. It trusts this certificate's key and no other. */
    private String load(int port, Certificate certificate, String protocol) throws Exception {
        byte[] key = MessageDigest.getInstance("SHA-256")
                .digest(certificate.getPublicKey().getEncoded());
        List<String> command = new ArrayList<>(List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + folder.resolve("browser"),
                "--ignore-certificate-errors-spki-list=" + Base64.getEncoder().encodeToString(key),
                "--ssl-version-max=tls" + protocol,
                "--dump-dom"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox");
        }
        command.add("https://127.0.0.1:" + port + "/");
        return TestProcess.run(folder, command).output();
    }
}
