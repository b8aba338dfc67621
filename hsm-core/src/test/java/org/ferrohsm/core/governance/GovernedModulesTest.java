// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.module.ModuleRun;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.service.AttackTest;
import org.ferrohsm.core.service.AwaitedCalls;
import org.ferrohsm.core.session.AwaitedCall.Completed;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.sandbox.Wasm;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on one store. The second gets every module from the store alone. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GovernedModulesTest {
    private static final MechanismCall ECDSA = MechanismCall.of(Ckm.CKM_ECDSA_SHA256);
    private static final String SMALL = "{\"amount\": 9000, \"currency\": \"EUR\"}";
    private static final String LARGE = "{\"amount\": 11000, \"currency\": \"EUR\"}";
    private static final String FORBIDDEN = "{\"amount\": 1, \"currency\": \"USD\"}";
    private static final String PAY = "\"sees-data\": 100, \"approvals\": [{\"group\": \"release\", \"count\": 2}]";

    private final byte[] payment = Wasm.example("payment");
    private final byte[] yes = Wasm.deciding("i32.const 1");
    private GovernedToken governed;
    private HsmFixture node;
    private Session session;
    private int version = 1;

    @BeforeAll
    void open(@TempDir Path folder) {
        String url = PostgresServer.shared().newStore();
        governed = new GovernedToken(folder, Map.of("store", url, "node", "first"));
        node = new HsmFixture(folder, Map.of("store", url, "node", "second"));
        session = node.login(governed.slot);
    }

    @AfterAll
    void close() {
        node.close();
        governed.close();
    }

    private static String rule(String name, String operations, byte[] module, String ofModule, String ofRule) {
        return "{\"name\": \"%s\", \"keys\": {\"tags\": [\"m\"]}, \"operations\": [\"%s\"], \"module\": {\"sha256\": \"%s\"%s}%s}"
                .formatted(
                        name,
                        operations.replace(" ", "\", \""),
                        Wasm.sha256(module),
                        ofModule.isEmpty() ? "" : ", " + ofModule,
                        ofRule.isEmpty() ? "" : ", " + ofRule);
    }

    private void enact(String rules, byte[]... modules) {
        byte[] text = """
                {"ferrohsm-policy": 3, "version": %d, "default": "allow",
                 "administration": {"approvals": [{"group": "officers", "count": 1}]}, "rules": [%s]}""".formatted(++version, rules).getBytes(UTF_8);
        ModuleCode[] code =
                Stream.of(modules).map(each -> ModuleCode.of("it", each)).toArray(ModuleCode[]::new);
        Session officer = governed.officer();
        try {
            governed.approve(refused(() -> governed.governance().apply(officer, text, code)), governed.olga);
            governed.governance().apply(officer, text, code);
        } finally {
            governed.fixture.hsm.sessions().close(officer);
        }
    }

    private long keyUnder(String operations, byte[] module, String ofModule) {
        enact(rule("it", operations, module, ofModule, ""), module);
        return key("key" + version);
    }

    private long key(String label) {
        return GovernedToken.key(node, session, label, "m");
    }

    private byte[] sign(long key, String data) {
        return GovernedToken.sign(node, session, key, data);
    }

    private void denied(String cause, Runnable call) {
        HsmException refusal = assertThrows(HsmException.class, call::run);
        assertEquals(Fault.FUNCTION_REJECTED, refusal.fault(), refusal.getMessage());
        assertNull(refusal.request(), refusal.getMessage());
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal.getMessage());
    }

    private List<AuditEvent> newest(int count) {
        return node.hsm.store().read(tx -> tx.audit(tx.lastAudit().orElseThrow() - count + 1, count)).stream()
                .map(row -> AuditRecord.parse(row.record()).event())
                .toList();
    }

    private List<String> moduleRows() {
        return node.hsm.store().read(tx -> tx.entryNames(governed.token)).stream()
                .filter(name -> name.contains("module/"))
                .toList();
    }

    @Test
    void a_small_payment_passes_and_a_large_one_needs_its_own_approval() {
        long key = keyUnder("sign", payment, PAY);
        assertEquals(64, sign(key, SMALL).length);
        ModuleRun run = ModuleRun.in(newest(1).get(0)).orElseThrow();
        assertEquals(List.of(Wasm.sha256(payment), "allow"), List.of(run.module(), run.answer()));
        assertEquals(run.facts().input(Message.of(SMALL.getBytes(UTF_8)), true).digest(), run.input());

        UUID request = refused(() -> sign(key, LARGE));
        governed.approve(request, governed.alice);
        governed.approve(request, governed.bob);
        assertNotEquals(request, refused(() -> sign(key, LARGE.replace("11", "99"))));
        assertEquals(64, sign(key, LARGE).length);
        refused(() -> sign(key, LARGE));
    }

    @Test
    void the_reason_goes_to_the_caller_and_not_into_the_log() {
        long key = keyUnder("sign", Wasm.echoing(true), "\"sees-data\": 100");
        HsmException refusal = assertThrows(HsmException.class, () -> sign(key, "secret\n\033[2J"));
        assertTrue(
                String.valueOf(refusal.getMessage()).matches("[ -~]*its module denies it: secret[^\n\033]*"),
                refusal.getMessage());
        assertEquals("deny", newest(1).get(0).detail().get("answer"));
        assertFalse(newest(1).get(0).detail().toString().contains("secret"));
    }

    @Test
    void a_forbidden_message_is_refused_in_parts_as_a_digest_in_a_series_and_with_a_copy() {
        enact(rule("it", "sign", payment, PAY, ""), payment);
        long key = key("pay");
        denied("currency EUR", () -> {
            node.hsm.crypto().signInit(session, ECDSA, key);
            node.hsm.crypto().signUpdate(session, FORBIDDEN.substring(0, 9).getBytes(UTF_8));
            node.hsm.crypto().signUpdate(session, FORBIDDEN.substring(9).getBytes(UTF_8));
            node.hsm.crypto().signFinal(session, Output.UNLIMITED);
        });
        denied("at most 100 bytes, and the message has 70,035", () -> sign(key, SMALL + " ".repeat(70_000)));
        for (long mechanism : new long[] {Ckm.CKM_ECDSA, Ckm.CKM_ECDSA_SHA1}) {
            denied("use CKM_ECDSA_SHA256", () -> node.hsm.crypto().signInit(session, MechanismCall.of(mechanism), key));
        }
        node.hsm.messageSigning().signInit(session, ECDSA, key);
        Function<String, Output> next = order ->
                node.hsm.messageSigning().sign(session, ECDSA.parameters(), order.getBytes(UTF_8), Output.UNLIMITED);
        assertEquals(64, next.apply(SMALL).length());
        denied("currency EUR", () -> assertNull(next.apply(FORBIDDEN)));
        node.hsm.messageSigning().finish(session, OperationKind.MESSAGE_SIGN);

        long copy = node.hsm
                .objects()
                .copy(
                        session,
                        key,
                        Template.builder()
                                .put(Cka.CKA_TOKEN, false)
                                .put(Cka.CKA_LABEL, "other")
                                .build());
        denied("currency EUR", () -> sign(copy, FORBIDDEN));
        assertEquals(64, sign(copy, SMALL).length);
    }

    @Test
    void what_a_call_only_implies_is_denied() {
        enact(
                rule("it", "sign decrypt", yes, "", "")
                        + ", {\"name\": \"out\", \"keys\": {\"tags\": [\"m\"]}, \"operations\": [\"export\"]}",
                yes);
        long key = node.aesKey(
                session,
                32,
                AttackTest.uses(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_EXTRACTABLE)
                        .put(PolicyTags.ATTRIBUTE, "m"));
        denied("since it gives", () -> node.hsm.crypto().encryptInit(session, MechanismCall.of(Ckm.CKM_AES_ECB), key));
        long by = node.wrappingKey(session);
        denied(
                "elsewhere",
                () -> node.hsm
                        .keys()
                        .wrap(session, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), by, key, Output.UNLIMITED));
    }

    @Test
    void a_module_sees_the_plaintext_without_the_associated_data() {
        enact(rule("it", "encrypt", Wasm.echoing(true), "\"sees-data\": 9", ""), Wasm.echoing(true));
        long key = node.aesKey(session, 32, AttackTest.uses(Cka.CKA_ENCRYPT).put(PolicyTags.ATTRIBUTE, "m"));
        node.hsm.messages().encryptInit(session, MechanismCall.of(Ckm.CKM_AES_GCM), key);
        MessageParameters nonce = new MessageParameters(new byte[12], 0, Ckg.CKG_GENERATE_RANDOM, new byte[0], 128, -1);
        denied(
                "denies it: plaintext",
                () -> node.hsm
                        .messages()
                        .whole(
                                session,
                                OperationKind.MESSAGE_ENCRYPT,
                                nonce,
                                "header".getBytes(UTF_8),
                                "plaintext".getBytes(UTF_8),
                                Output.UNLIMITED));
        node.hsm.messages().finish(session, OperationKind.MESSAGE_ENCRYPT);
    }

    @Test
    void a_module_cannot_allow_what_the_rest_of_the_policy_denies() {
        enact(rule("it", "sign", yes, "", "\"total\": 1"), yes);
        long key = key("once");
        sign(key, "a");
        denied("it", () -> sign(key, "a"));

        enact(
                rule("first", "sign", yes, "", "") + "," + rule("second", "sign", payment, "\"sees-data\": 100", ""),
                payment);
        denied("has no \"approvals\"", () -> sign(key, LARGE));
        assertEquals(
                List.of("MODULE_DECISION allow", "SIGN approval"),
                newest(2).stream()
                        .map(event -> event.operation() + " " + event.detail().get("answer"))
                        .toList());
    }

    @Test
    void an_operation_without_a_message_has_only_facts() {
        long key = keyUnder("destroy", Wasm.echoing(false), "");
        denied(
                ": {\"label\":\"key" + version + "\",\"mechanism\":\"\",\"operation\":\"destroy\",\"requester\":\""
                        + session.application().account() + "\",\"tags\":[\"m\"]}",
                () -> node.hsm.objects().destroy(session, key));
        enact(rule("it", "destroy", yes, "", ""), yes);
        node.hsm.objects().destroy(session, key);
        assertTrue(newest(3).stream().anyMatch(event -> event.is(AuditAction.MODULE_DECISION)));
    }

    @Test
    void an_endless_loop_is_denied_and_the_next_call_is_decided() {
        byte[] loopsOnData = Wasm.deciding("(loop (br_if 0 (local.get $data))) i32.const 1");
        long key = keyUnder("sign", loopsOnData, "\"sees-data\": 10");
        denied("more than 1,000,000 steps", () -> sign(key, "loop"));
        assertEquals(64, sign(key, "").length);
    }

    @Test
    void a_signature_that_began_before_the_module_came_does_not_pass_it() {
        enact("{\"name\": \"it\", \"keys\": {\"tags\": [\"m\"]}, \"operations\": [\"sign\"], \"total\": 9}");
        long key = key("early");
        node.hsm.crypto().signInit(session, ECDSA, key);
        node.hsm.crypto().signUpdate(session, FORBIDDEN.getBytes(UTF_8));
        enact(rule("it", "sign", payment, PAY, ""), payment);
        node.hsm.crypto().signUpdate(session, SMALL.getBytes(UTF_8));
        denied("start again", () -> node.hsm.crypto().signFinal(session, Output.UNLIMITED));
    }

    @Test
    void a_saved_call_is_decided_again_when_it_is_completed() {
        long key = keyUnder("sign", payment, PAY);
        Session patient = node.hsm
                .sessions()
                .open(session.application(), governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_ASYNC_SESSION);
        node.hsm.awaited().prepare(patient);
        node.hsm.crypto().signInit(patient, ECDSA, key);
        assertFault(
                Fault.PENDING,
                () -> node.hsm
                        .awaited()
                        .run(
                                patient,
                                new AwaitedCalls.AwaitedFunction(
                                        "C_Sign", Ckf.CKF_SIGN, OperationKind.SIGN, true, () -> false),
                                () -> node.hsm.crypto().sign(patient, LARGE.getBytes(UTF_8), 64),
                                () -> node.hsm.crypto().complete(patient, OperationKind.SIGN),
                                output -> new Completed(output, 0)));
        long id = node.hsm.saved().save(patient, "C_Sign");
        UUID request =
                governed.governance().requests(governed.token).get(0).request().id();
        governed.approve(request, governed.alice);
        governed.approve(request, governed.bob);
        node.hsm.saved().join(patient, "C_Sign", id, 64);
        assertEquals(
                64, node.hsm.awaited().complete(patient, "C_Sign", 64).output().length());
        assertTrue(newest(2).stream()
                .anyMatch(event -> "approval".equals(event.detail().get("answer"))));
    }

    @Test
    void a_module_is_kept_exactly_as_long_as_a_policy_names_it() {
        enact(rule("it", "sign", yes, "", ""), yes);
        enact(rule("again", "sign", yes, "", ""));
        assertEquals(List.of("governance/module/" + Wasm.sha256(yes)), moduleRows());
        assertFault(Fault.ARGUMENTS_BAD, () -> enact(rule("it", "sign", payment, "", "")), "needs the module");
        assertFault(
                Fault.ARGUMENTS_BAD,
                () -> enact(rule("it", "sign", yes, "", ""), payment),
                "not a module of this policy");
        byte[] unfit = Wasm.of("(memory 1)");
        assertFault(Fault.ARGUMENTS_BAD, () -> enact(rule("it", "sign", unfit, "", ""), unfit), "export its memory");
        assertFault(
                Fault.ARGUMENTS_BAD,
                () -> enact(rule("it", "sign", yes, PAY.replace("2", "4"), "")),
                "not enough approvers");
        enact("{\"name\": \"it\", \"keys\": {\"tags\": [\"m\"]}, \"operations\": [\"sign\"]}");
        assertEquals(List.of(), moduleRows());
    }

    @Test
    void a_module_decides_on_an_openpgp_signature_no_set_gets_past_it_and_both_nodes_have_the_certificate()
            throws IOException {
        long handle = keyUnder("sign", yes, "");
        HsmObject key = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        OpenPgpCertificate certificate =
                node.hsm.files().certificates().certify(session, key, new CertifyOpenPgp("Ann", new byte[0], false));
        FileInput one = new FileInput("one", FileInput.Form.DATA, new byte[1]);
        FileInput two = new FileInput("two", FileInput.Form.DATA, new byte[2]);

        byte[] signature = node.hsm
                .files()
                .sign(session, key, new SignFiles(SignatureFormat.OPENPGP, "sha256", false, List.of(one)))
                .get(0);

        assertTrue(certificate.key().hasSigned(new ByteArrayInputStream(one.content()), signature));
        assertTrue(newest(1).get(0).detail().containsKey("module"));
        denied(
                "one at a time",
                () -> node.hsm
                        .files()
                        .sign(session, key, new SignFiles(SignatureFormat.BARE, "sha256", false, List.of(one, two))));
        Session elsewhere = governed.fixture.login(governed.slot);
        try {
            assertEquals(
                    certificate.armored(),
                    governed.fixture
                            .hsm
                            .files()
                            .certificates()
                            .find(elsewhere, key)
                            .orElseThrow()
                            .armored());
        } finally {
            governed.fixture.hsm.sessions().close(elsewhere);
        }
    }
}
