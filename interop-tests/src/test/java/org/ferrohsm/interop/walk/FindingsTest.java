// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.FindingOperations.ServicePart;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.named.Chains;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.PemBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deadlines in the list of findings, as the days pass. */
class FindingsTest {
    private volatile Duration passed = Duration.ZERO;
    private Node node;

    @BeforeEach
    void start(@TempDir Path home) {
        node = new Node(home, "sqlite:" + home.resolve("store.db"));
        node.start(((InstantSource) () -> Instant.now().plus(passed)).withZone(ZoneOffset.UTC), store -> store);
        addToken("shop");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void addToken(String label) {
        node.asOfficer("token init --label {} --pin env:PIN", label).succeeded();
    }

    private void day(int number) {
        passed = Duration.ofDays(number);
    }

    private <T> T ask(Function<FindingOperations, T> call) {
        try (Cryptoki daemon = node.connect()) {
            return call.apply(daemon.administration().findings());
        }
    }

    private List<String> problems(String kind) {
        return problems(kind, ask(findings -> findings.examine(Optional.empty())));
    }

    private static List<String> problems(String kind, List<Finding> all) {
        return all.stream()
                .filter(each -> each.isProblem() && each.kind().equals(kind))
                .map(each -> each.level() + " " + each.subject())
                .toList();
    }

    @Test
    void a_credential_is_a_finding_until_one_of_its_own_form_replaces_it_or_it_is_revoked() {
        node.asOfficer("client add web --owner ann --allow sign,remote --keys web")
                .succeeded();
        node.asOfficer("client token web --days 30").succeeded();
        day(8);
        assertEquals(List.of(), problems("credential"));
        day(10);
        assertEquals(List.of("WARNING web api-token"), problems("credential"));

        day(900);
        node.asOfficer(
                        "client remote web --nodes localhost:1 --ca {} --out {}",
                        selfSigned("ca", 365),
                        node.file("web.remote"))
                .succeeded();
        assertEquals(List.of("ERROR web api-token"), problems("credential"));
        Answer doctor = node.run("doctor");
        assertEquals(15, doctor.code(), doctor.text());
        assertTrue(doctor.text().contains("the last API token of the client \"web\" expired at"), doctor.text());

        Matcher revoke = Pattern.compile("`ferrohsm (client revoke [^`]+)`").matcher(doctor.text());
        assertTrue(revoke.find(), doctor.text());
        node.asOfficer(revoke.group(1)).succeeded();
        assertEquals(List.of(), problems("credential"));
    }

    @Test
    void a_monitor_learns_only_the_kind_and_the_first_date_of_other_tokens_findings() {
        node.asOfficer("client add watch --owner ops --allow monitor,review").succeeded();
        String monitor =
                node.asOfficer("client token watch --days 366").result().strip();
        addToken("payroll");
        for (String client : List.of("secret1", "secret2")) {
            node.asOfficer("client add {} --token payroll --owner ann --allow sign --keys web", client)
                    .succeeded();
            node.asOfficer("client token {} --token payroll --days 2", client).succeeded();
        }
        List<Finding> seen = ask(findings -> findings.monitor(monitor));
        assertEquals(List.of("WARNING "), problems("credential", seen));
        assertEquals(List.of("WARNING secret1 api-token", "WARNING secret2 api-token"), problems("credential"));
        String text = seen.toString();
        assertFalse(text.matches("(?s).*(secret|payroll|slot:1|Optional\\[1]|store\\.db).*"), text);
    }

    @Test
    void a_cas_end_counts_in_the_chain_of_its_certificate_until_the_chain_is_replaced() {
        selfSigned("ca", 40);
        node.asUser("key generate --type ec:P-256 --label web").succeeded();
        node.asUser("cert request web --subject CN=web --out {}", node.file("web.csr"))
                .succeeded();
        issue(30);
        day(10);
        assertEquals(List.of("WARNING web"), problems("certificate"));
        day(900);
        assertEquals(List.of("URGENT web", "URGENT ca"), problems("certificate"));

        day(0);
        node.asUser("key retire ca --yes").succeeded();
        day(900);
        assertEquals(List.of("URGENT web", "URGENT web issuer 1"), problems("certificate"));
        node.asUser("cert self-sign web --subject CN=web --days 2000 --out {}", node.file("own.pem"))
                .succeeded();
        assertEquals(List.of(), problems("certificate"));
    }

    @Test
    void the_certificate_of_a_rotated_key_is_no_finding() {
        selfSigned("web", 10);
        assertEquals(List.of("WARNING web"), problems("certificate"));
        node.asUser("key rotate web --yes").succeeded();
        assertEquals(List.of(), problems("certificate"));
    }

    @Test
    void a_monitor_reads_fifty_certificates_at_a_look_and_comes_to_all() throws Exception {
        node.asOfficer("client add watch --owner ops --allow monitor").succeeded();
        String monitor = node.asOfficer("client token watch").result().strip();
        byte[] lasting = PemBlock.certificates(Files.readAllBytes(selfSigned("ca", 365)))
                .get(0)
                .getEncoded();
        try (Cryptoki daemon = node.connect()) {
            Session session = daemon.open(0);
            session.login(Cku.CKU_USER, SecretBytes.adopt(Node.PIN.getBytes(StandardCharsets.UTF_8)));
            for (int i = 0; i < 110; i++) {
                session.create(CertificateTemplate.of(Chains.parse(lasting).orElseThrow(), new byte[0], "copy" + i));
            }
        }
        selfSigned("last", 10);
        List<Integer> found = Stream.generate(() -> ask(findings -> findings.monitor(monitor)))
                .limit(3)
                .map(seen -> problems("certificate", seen).size())
                .toList();
        assertEquals(List.of(0, 0, 1), found);
    }

    @Test
    void what_a_service_reports_reaches_the_doctor_but_no_other_services_monitor() {
        node.asOfficer("client add watch --owner ops --allow monitor").succeeded();
        String monitor = node.asOfficer("client token watch").result().strip();
        long now = System.currentTimeMillis();
        ask(service -> {
            service.reportService(List.of(new ServiceDeadline(ServicePart.ISSUER, "CN=middle", 0, now)));
            assertEquals(List.of("ERROR CN=middle"), problems("service-certificate", service.monitor(monitor)));
            assertEquals(List.of("ERROR CN=middle"), problems("service-certificate"));
            assertEquals(List.of(), problems("service-certificate", ask(other -> other.monitor(monitor))));
            return true;
        });
    }

    @Test
    void the_end_date_of_a_key_is_found_with_a_login() {
        node.asUser("key generate --type aes:256 --label data").succeeded();
        try (Cryptoki daemon = node.connect()) {
            Session session = daemon.open(0);
            session.login(Cku.CKU_USER, SecretBytes.adopt(Node.PIN.getBytes(StandardCharsets.UTF_8)));
            String end = LocalDate.now(ZoneOffset.UTC).plusDays(5).format(DateTimeFormatter.BASIC_ISO_DATE);
            session.change(
                    session.search(Template.builder().put(Cka.CKA_LABEL, "data").build())[0],
                    Template.builder().put(Cka.CKA_END_DATE, end).build());
        }
        String said = node.asUser("doctor --keys").succeeded().text();
        assertTrue(said.matches("(?s).*WARNING +slot:0 keys +the key \"data\" expires at.*"), said);
    }

    @Test
    void one_so_without_a_policy_is_a_finding_until_there_is_a_second() {
        assertEquals(List.of("WARNING "), problems("single-so"));
        node.asOfficer("user add bob --so --new-pin env:PIN").succeeded();
        assertEquals(List.of(), problems("single-so"));
    }

    private Path selfSigned(String label, int days) {
        Path file = node.file(label + ".pem");
        node.asUser("key generate --type ec:P-256 --label {}", label).succeeded();
        node.asUser("cert self-sign {} --ca --subject {} --days {} --out {}", label, "CN=" + label, days, file)
                .succeeded();
        return file;
    }

    private void issue(int days) {
        Path file = node.file("issued.pem");
        node.asUser("cert sign ca --request {} --days {} --out {}", node.file("web.csr"), days, file)
                .succeeded();
        node.asUser("cert import {}", file).succeeded();
    }
}
