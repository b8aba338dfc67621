// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.TestPem;
import org.ferrohsm.jca.TestProcess;
import org.ferrohsm.jca.TestToken;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that show a certificate of the token to OpenSSL's server, which insists on one and verifies it. */
@Tag("slow")
class ClientTest {
    private static final byte[] REQUEST = "GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** How OpenSSL calls what each kind of key signs with. */
    private static final Map<String, String> SIGNATURES = Map.of(
            "RSA", "RSA-PSS",
            "RSASSA-PSS", "RSA-PSS",
            "EC", "ECDSA",
            "Ed25519", "ed25519");

    @TempDir
    Path folder;

    /** What the server says of a connection, and what the client does. */
    private record Visit(String page, SSLSession session) {}

    @ParameterizedTest
    @CsvSource({"last,", "first,", "last, -no_ticket"})
    void openssl_knows_a_client_by_each_kind_of_key_and_resumes_its_session(String place, @Nullable String option)
            throws Exception {
        Provider provider = TestToken.in(folder).provider();
        TlsKeys.register(provider, place);
        Process server = null;
        try {
            KeyStore store = TestToken.keyStore(provider);
            TlsKeys.make(provider, store);
            KeyStore trusted = makeServer();
            server = serve(store, option);
            int port = port(server);
            for (String kind : TlsKeys.KINDS) {
                for (String protocol : new String[] {"TLSv1.2", "TLSv1.3"}) {
                    assertKnown(TlsKeys.context(store, kind, trusted), port, kind, protocol);
                }
            }
        } finally {
            Security.removeProvider(FerroHsmProvider.NAME);
            if (server != null) {
                server.destroy();
                server.waitFor();
            }
        }
    }

    private static void assertKnown(SSLContext context, int port, String kind, String protocol) throws IOException {
        Visit first = visit(context, port, protocol);
        assertTrue(first.page.contains("\nNew, " + protocol), kind + ": " + first.page);
        assertTrue(first.page.contains("Subject: CN=" + kind + "\n"), kind + ": " + first.page);
        assertTrue(
                first.page.contains("Peer signature type: " + SIGNATURES.get(kind) + "\n"), kind + ": " + first.page);
        X509Certificate shown = (X509Certificate) first.session.getLocalCertificates()[0];
        assertEquals("CN=" + kind, shown.getSubjectX500Principal().getName());

        Visit second = visit(context, port, protocol);
        assertTrue(second.page.contains("\nReused, " + protocol), kind + ": " + second.page);
        assertEquals(first.session.getCreationTime(), second.session.getCreationTime(), kind + " " + protocol);
    }

    private static Visit visit(SSLContext context, int port, String protocol) throws IOException {
        try (SSLSocket client = (SSLSocket) context.getSocketFactory().createSocket("localhost", port)) {
            client.setEnabledProtocols(new String[] {protocol});
            client.getOutputStream().write(REQUEST);
            String page = new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return new Visit(page, client.getSession());
        }
    }

    /** Makes the server's key and certificate; gives what trusts it. */
    private KeyStore makeServer() throws Exception {
        TestProcess.Result made = TestProcess.run(
                folder,
                List.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "ec",
                        "-pkeyopt",
                        "ec_paramgen_curve:P-256",
                        "-nodes",
                        "-subj",
                        "/CN=localhost",
                        "-keyout",
                        "server.key",
                        "-out",
                        "server.pem"));
        assertEquals(0, made.status(), made.output());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (var certificate = Files.newInputStream(folder.resolve("server.pem"))) {
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(certificate));
        }
        return trusted;
    }

    private Process serve(KeyStore store, @Nullable String option) throws Exception {
        StringBuilder clients = new StringBuilder();
        for (String kind : TlsKeys.KINDS) {
            clients.append(TestPem.of((X509Certificate) store.getCertificate(kind)));
        }
        Files.writeString(folder.resolve("clients.pem"), clients);
        List<String> command = new ArrayList<>(Arrays.asList(
                "openssl",
                "s_server",
                "-accept",
                "0",
                "-cert",
                "server.pem",
                "-key",
                "server.key",
                "-CAfile",
                "clients.pem",
                "-Verify",
                "1",
                "-verify_return_error",
                "-www"));
        if (option != null) {
            command.add(option);
        }
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static int port(Process server) throws IOException {
        BufferedReader output = server.inputReader(StandardCharsets.UTF_8);
        StringBuilder said = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("ACCEPT ")) {
                return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
            }
            said.append(line).append('\n');
        }
        throw new IOException("the server does not start: " + said);
    }
}
