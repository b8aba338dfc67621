// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.text.PemBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnCertificateTest {
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final String HOST = "hsm.example.org";

    @TempDir
    Path folder;

    @Test
    void a_client_that_was_enrolled_on_the_first_day_trusts_the_service_for_twenty_years() throws Exception {
        ServerCertificate server = started(folder);
        X509Certificate enrolled = first(folder.resolve("ca.crt"));
        String key = Files.readString(folder.resolve("tls.key"));
        for (int month = 0; month < 240; month++) {
            Instant now = START.plus(Duration.ofDays(30L * month));
            server.renewIfDue(HOST, now);
            assertTrusted(enrolled, server.read(), now.plus(Duration.ofDays(90)));
        }
        assertEquals(key, Files.readString(folder.resolve("tls.key")));
        assertTrue(server.loadIfChanged().isPresent());
    }

    @Test
    void a_clock_that_was_ahead_and_a_new_host_name_cause_a_renewal_and_nothing_else_does() throws Exception {
        ServerCertificate server = new ServerCertificate(folder);
        server.createIfAbsent(HOST, START.plus(Duration.ofDays(4000)));
        server.renewIfDue(HOST, START);
        X509Certificate renewed = server.read();
        assertTrusted(first(folder.resolve("ca.crt")), renewed, START);
        server.renewIfDue("[::1]", START.plus(Duration.ofDays(200)));
        assertEquals(renewed, server.read());
        server.renewIfDue("new.example.org", START);
        String names = String.valueOf(server.read().getSubjectAlternativeNames());
        assertTrue(names.contains("new.example.org") && names.contains(HOST), names);
    }

    @Test
    void a_new_machine_needs_only_the_ca_and_never_changes_to_another_by_itself(@TempDir Path next) throws Exception {
        started(folder);
        for (String file : List.of("ca.crt", "ca.key")) {
            Files.copy(folder.resolve(file), next.resolve(file));
        }
        assertTrusted(first(folder.resolve("ca.crt")), started(next).read(), START);

        Path other = folder.resolve("other");
        ServerCertificate server = started(other);
        Files.copy(folder.resolve("tls.crt"), server.file(), StandardCopyOption.REPLACE_EXISTING);
        String said = String.valueOf(assertThrows(
                        IOException.class, () -> server.renewIfDue(HOST, START.plus(Duration.ofDays(300))))
                .getMessage());
        assertTrue(said.contains("is not the CA that has issued it"), said);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".ca.crt.new",
                ".ca.crt.new ca.key",
                "ca.crt ca.key .tls.crt.new",
                "ca.crt ca.key .tls.crt.new tls.key"
            })
    void a_first_start_that_crashed_is_finished_by_the_next_with_the_ca_whose_key_it_has_left(
            String left, @TempDir Path crashed) throws Exception {
        started(folder);
        for (String file : left.split(" ", -1)) {
            Files.copy(folder.resolve(file.replaceAll("^\\.|\\.new$", "")), crashed.resolve(file));
        }
        ServerCertificate server = started(crashed);
        assertTrue(server.loadIfChanged().isPresent());
        X509Certificate ca = first(crashed.resolve("ca.crt"));
        assertEquals(left.contains("ca.key"), ca.equals(first(folder.resolve("ca.crt"))));
        Instant later = START.plus(Duration.ofDays(400));
        server.renewIfDue(HOST, later);
        assertTrusted(ca, server.read(), later);
    }

    @Test
    void an_operators_key_that_has_no_certificate_yet_is_not_replaced() throws Exception {
        Path key = Files.writeString(folder.resolve("tls.key"), "mine");
        assertThrows(IOException.class, started(folder)::loadIfChanged);
        assertEquals("mine", Files.readString(key));
    }

    @Test
    void the_ca_vouches_only_for_servers_and_for_no_other_ca() throws Exception {
        started(folder);
        X509Certificate ca = first(folder.resolve("ca.crt"));
        assertEquals(List.of("1.3.6.1.5.5.7.3.1"), ca.getExtendedKeyUsage());
        assertEquals(0, ca.getBasicConstraints());
    }

    private static ServerCertificate started(Path folder) throws IOException {
        ServerCertificate server = new ServerCertificate(folder);
        server.createIfAbsent(HOST, START);
        return server;
    }

    private static X509Certificate first(Path file) throws Exception {
        return PemBlock.certificates(Files.readAllBytes(file)).get(0);
    }

    private static void assertTrusted(X509Certificate ca, X509Certificate server, Instant when) throws Exception {
        ca.checkValidity(Date.from(when));
        PKIXParameters rules = new PKIXParameters(Set.of(new TrustAnchor(ca, null)));
        rules.setRevocationEnabled(false);
        rules.setDate(Date.from(when));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(server)), rules);
    }
}
