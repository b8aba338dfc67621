// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.jca.TestProcess;
import org.ferrohsm.jca.TestToken;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with keys of the token, seen from OpenSSL's client. */
@Tag("slow")
class ServerTest {
    private static final Pattern GREETING = Pattern.compile("session of (\\d+) served");

    /** What the client asks for, and whose certificate it is to see. */
    private record Wish(String protocol, String algorithms, String subject, List<String> more) {
        /** Whether OpenSSL's client has the cipher that is asked for: some distributions have taken Diffie-Hellman out. */
        boolean isPossible(String ciphers) {
            return !more.contains("-cipher")
                    || List.of(ciphers.strip().split(":"))
                            .contains(more.get(more.indexOf("-cipher") + 1).replaceFirst(":.*", ""));
        }
    }

    private static final List<Wish> WISHES = List.of(
            new Wish("-tls1_2", "RSA-PSS+SHA256", "RSA", List.of()),
            new Wish("-tls1_2", "RSA+SHA256", "RSA", List.of()),
            new Wish("-tls1_2", "RSA+SHA256", "RSA", List.of("-groups", "P-256")),
            new Wish("-tls1_2", "RSA+SHA256", "RSA", List.of("-cipher", "AES256-GCM-SHA384:@SECLEVEL=0")),
            new Wish("-tls1_2", "RSA+SHA256", "RSA", List.of("-cipher", "DHE-RSA-AES256-GCM-SHA384")),
            new Wish("-tls1_2", "ECDSA+SHA256", "EC", List.of()),
            new Wish("-tls1_3", "RSA-PSS+SHA256:RSA+SHA256", "RSA", List.of()),
            new Wish("-tls1_3", "RSA-PSS+SHA512:RSA+SHA256", "RSA", List.of("-groups", "P-384")),
            new Wish("-tls1_3", "rsa_pss_pss_sha256", "RSASSA-PSS", List.of()),
            new Wish("-tls1_3", "rsa_pss_pss_sha384:rsa_pss_pss_sha256", "RSASSA-PSS", List.of()),
            new Wish("-tls1_3", "ECDSA+SHA256", "EC", List.of()),
            new Wish("-tls1_3", "ECDSA+SHA256", "EC", List.of("-groups", "P-256")),
            new Wish("-tls1_3", "ed25519", "Ed25519", List.of()));

    /** In TLS 1.2 JSSE would answer these with its RSA and its EC key, if it had them, and fail. */
    private static final List<Wish> WISHES_OF_ONE_KEY = List.of(
            new Wish("-tls1_2", "rsa_pss_pss_sha256", "RSASSA-PSS", List.of()),
            new Wish("-tls1_2", "ed25519", "Ed25519", List.of()));

    private static final List<Wish> RESUMED = List.of(
            new Wish("-tls1_2", "RSA-PSS+SHA256:RSA+SHA256", "RSA", List.of()),
            new Wish("-tls1_2", "RSA-PSS+SHA256:RSA+SHA256", "RSA", List.of("-no_ticket")),
            new Wish("-tls1_3", "RSA-PSS+SHA256:RSA+SHA256", "RSA", List.of()),
            new Wish("-tls1_3", "ECDSA+SHA256", "EC", List.of()));

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"last", "first"})
    void openssl_agrees_with_a_server_and_resumes_its_sessions_wherever_the_provider_stands(String place)
            throws Exception {
        TestToken token = TestToken.in(folder);
        Path everythingOn = Files.writeString(folder.resolve("security"), "jdk.tls.disabledAlgorithms=\n");
        Process server = new ProcessBuilder(ChildJvm.command(
                        "-Djava.security.properties=" + everythingOn,
                        TlsServer.class.getName(),
                        token.configFile().toString(),
                        place))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
            String port = output.readLine();
            Map<String, String> portsOfKinds = new HashMap<>();
            for (String kind : TlsKeys.KINDS) {
                portsOfKinds.put(kind, output.readLine());
            }
            String ciphers = TestProcess.run(folder, List.of("openssl", "ciphers", "ALL:@SECLEVEL=0"))
                    .output();
            for (Wish wish : WISHES) {
                if (wish.isPossible(ciphers)) {
                    assertGets(port, wish);
                }
            }
            for (Wish wish : WISHES_OF_ONE_KEY) {
                assertGets(portsOfKinds.get(wish.subject), wish);
            }
            for (Wish wish : RESUMED) {
                assertResumes(port, wish);
            }
        } finally {
            server.getOutputStream().close();
            assertEquals(0, server.waitFor());
        }
    }

    private void assertGets(@Nullable String port, Wish wish) throws IOException, InterruptedException {
        String seen = connect(port, wish, List.of());
        assertTrue(seen.contains("subject=CN = " + wish.subject + "\n"), wish + ": " + seen);
        assertTrue(GREETING.matcher(seen).find(), wish + ": " + seen);
    }

    /** The client says that it has resumed, and to the server the session is the one of before. */
    private void assertResumes(String port, Wish wish) throws IOException, InterruptedException {
        Path session = folder.resolve("session");
        String first = connect(port, wish, List.of("-sess_out", session.toString()));
        String second = connect(port, wish, List.of("-sess_in", session.toString()));
        String third = connect(port, wish, List.of());
        assertTrue(first.contains("\nNew, "), wish + ": " + first);
        assertTrue(second.contains("\nReused, "), wish + ": " + second);
        assertEquals(sessionOf(first), sessionOf(second), wish.toString());
        assertNotEquals(sessionOf(first), sessionOf(third), wish.toString());
    }

    private static String sessionOf(String seen) {
        Matcher greeting = GREETING.matcher(seen);
        assertTrue(greeting.find(), seen);
        return greeting.group(1);
    }

    private String connect(@Nullable String port, Wish wish, List<String> more)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "openssl",
                "s_client",
                "-connect",
                "localhost:" + port,
                wish.protocol,
                "-sigalgs",
                wish.algorithms,
                "-ign_eof",
                "-showcerts"));
        command.addAll(wish.more);
        command.addAll(more);
        return TestProcess.run(folder, command).output();
    }
}
