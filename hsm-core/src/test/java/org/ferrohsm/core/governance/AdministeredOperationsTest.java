// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.policy.Ask;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under version 2 of the policy, every administrative operation is governed, or is listed as free with its reason. */
class AdministeredOperationsTest {
    private static final String GOVERNED = "governed ";
    private static final String POLICY = GovernedToken.NEXT;

    @TempDir
    Path folder;

    @Test
    void every_operation_is_governed_or_has_a_reason_to_be_free() throws IOException {
        Set<String> operations = new TreeSet<>();
        Administration.GROUPS.forEach((group, type) -> Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .forEach(method -> operations.add(group + "." + method.getName())));
        Map<String, String> listed = listed();
        assertEquals(
                List.of(),
                operations.stream().filter(name -> !listed.containsKey(name)).toList(),
                "govern these, or give a reason not to, and say so in administration.txt");
        assertEquals(operations, listed.keySet());
        PolicyDocument policy = PolicyReader.read(bytes(POLICY));
        for (String heading : listed.values()) {
            if (heading.startsWith(GOVERNED)) {
                GovernedOperation operation = GovernedOperation.valueOf(
                        heading.substring(GOVERNED.length()).toUpperCase(Locale.ROOT));
                List<Ask> asks = List.of(Ask.called(operation, new KeyFacts(Set.of(), -1, "")));
                assertInstanceOf(
                        Decision.NeedsApproval.class,
                        policy.decide(asks, null, RequesterId.parse("uid:0"), Instant.EPOCH));
            } else {
                assertTrue(heading.matches("free .{10,}"), heading);
            }
        }
    }

    @Test
    void what_the_so_and_the_owner_do_waits_for_the_quorum() throws IOException {
        try (GovernedToken governed = new GovernedToken(folder)) {
            Session user = governed.user();
            long stored = governed.fixture.aesKey(
                    user,
                    32,
                    Template.builder()
                            .put(Cka.CKA_TOKEN, true)
                            .put(Cka.CKA_WRAP, true)
                            .put(Cka.CKA_UNWRAP, true));
            String id =
                    user.access().open(stored, Fault.KEY_HANDLE_INVALID).id().toString();
            governed.fixture.hsm.sessions().close(user);
            Session officer = governed.officer();
            governed.apply(officer, POLICY, governed.olga);
            Administration admin = new LocalAdministration(governed.fixture.hsm, officer.application()).operations();
            long so = officer.handle();
            Client client = new Client("ci", List.of("dev"), List.of(Right.SIGN), List.of("*"), List.of(), List.of());
            Template template = Template.builder().put(Cka.CKA_SENSITIVE, true).build();
            Map<String, Runnable> attempts = new LinkedHashMap<>();
            attempts.put("keys.trust", () -> admin.keys().trust(so, id, true));
            attempts.put("keys.impose", () -> admin.keys().impose(so, id, Cka.CKA_UNWRAP_TEMPLATE, template));
            attempts.put("clients.put", () -> admin.clients().put(so, client, false));
            attempts.put("clients.createCredential", () -> admin.clients().createCredential(so, "ci", 1));
            attempts.put(
                    "webhooks.put",
                    () -> admin.webhooks()
                            .put(so, new Webhook("team", "slack", "chat.example", "0".repeat(64)), new byte[32]));
            attempts.put("webhooks.remove", () -> admin.webhooks().remove(so, "team"));
            attempts.put("governance.removeApprover", () -> admin.governance().removeApprover(so, "carol"));
            attempts.put("audit.endSegment", () -> admin.audit().endSegment());
            Map<String, String> listed = listed();
            attempts.forEach((name, attempt) -> {
                UUID request = refused(attempt);
                assertEquals(
                        listed.get(name),
                        GOVERNED + governed.request(request).request().subject().operation());
                governed.approve(request, governed.olga);
                attempt.run();
            });
            prune(governed.fixture.hsm, admin);
            refused(() -> admin.audit().endSegment());
            admin.keys().trust(so, id, false);
            assertFault(
                    Fault.FUNCTION_REJECTED,
                    () -> governed.fixture.aesKey(
                            officer,
                            32,
                            Template.builder()
                                    .put(Cka.CKA_PRIVATE, false)
                                    .put(Cka.CKA_WRAP, true)
                                    .put(Cka.CKA_TRUSTED, true)));
        }
    }

    private void prune(HsmRuntime hsm, Administration admin) throws IOException {
        Path file = folder.resolve("archive");
        try (OutputStream out = Files.newOutputStream(file)) {
            hsm.pruning().archive(out);
        }
        Pruning.Archive archive = AuditService.verifyExport(List.of(file), AuditEvidence.NONE, seq -> {})
                .asArchive("archive");
        admin.audit().prune(archive.name(), archive.first(), archive.end(), archive.lastLeaf());
    }

    @Test
    void a_token_takes_no_policy_of_format_1() {
        try (GovernedToken governed = new GovernedToken(folder)) {
            Session officer = governed.officer();
            byte[] old = bytes(POLICY.replace("\"ferrohsm-policy\": 3", "\"ferrohsm-policy\": 1"));
            assertFault(Fault.ARGUMENTS_BAD, () -> governed.governance().apply(officer, old), "policy upgrade");
            Session other = governed.fixture.open(governed.fixture.newToken("new"));
            governed.fixture.hsm.sessions().login(other, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
            governed.governance().enroll(other, governed.olga.approver());
            assertFault(Fault.ARGUMENTS_BAD, () -> governed.governance().apply(other, old), "policy upgrade");
        }
    }

    @Test
    void a_token_that_was_erased_with_approval_has_no_say_in_backups() {
        try (GovernedToken governed = new GovernedToken(folder)) {
            HsmRuntime hsm = governed.fixture.hsm;
            Application owner = governed.fixture.application;
            Runnable erase = () -> hsm.slots()
                    .initToken(owner, governed.slot, HsmFixture.pin(HsmFixture.SO_PIN), "erased", Profile.DEFAULT);
            Runnable backUp = () -> hsm.backups().create(owner, folder.resolve("backup"), (done, total) -> {});
            governed.administered(erase);
            Session officer = governed.officer();
            governed.apply(
                    officer,
                    POLICY.replace("\"administration\": {", "\"administration\": {\"backups\": \"approve\", "),
                    governed.olga);
            hsm.sessions().close(officer);
            refused(backUp);
            UUID request = refused(erase);
            assertTrue(String.valueOf(governed.request(request).request().description())
                    .contains("no say in seals"));
            governed.approve(request, governed.olga);
            erase.run();
            backUp.run();
        }
    }

    @Test
    void officers_apply_a_first_policy_only_while_no_token_has_one_unless_the_setting_says_so() {
        try (GovernedToken governed = new GovernedToken(new HsmFixture(folder), "", officer -> {})) {
            long slot = governed.fixture.newToken("second");
            proposeAsOfficer(governed.fixture.hsm, slot);
            governed.apply(governed.officer(), POLICY, governed.olga);
            assertFault(Fault.ACTION_PROHIBITED, () -> proposeAsOfficer(governed.fixture.hsm, slot));
            proposeAsOfficer(governed.fixture.hsm, governed.slot);
            try (HsmFixture allowing = new HsmFixture(folder, Map.of("daemon.officers.first-policy", "true"))) {
                proposeAsOfficer(allowing.hsm, slot);
            }
        }
    }

    private static void proposeAsOfficer(HsmRuntime hsm, long slot) {
        Application application = hsm.newApplication(new Caller("uid:1000", 1, "test", Caller.Privilege.OFFICER), "");
        Session session = hsm.sessions().open(application, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(session, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        hsm.governance().requirePolicyProposer(session);
    }

    /** The heading of each operation in administration.txt. */
    private static Map<String, String> listed() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        try (InputStream in = AdministeredOperationsTest.class.getResourceAsStream("administration.txt")) {
            assertNotNull(in);
            String heading = "";
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (!line.startsWith(" ")) {
                    heading = line;
                    continue;
                }
                for (String name : line.strip().split(" ", -1)) {
                    listed.put(name, heading);
                }
            }
        }
        return listed;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
