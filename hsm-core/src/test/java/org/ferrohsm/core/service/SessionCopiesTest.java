// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A restriction that comes later reaches the keys that a program already holds. The change is made on another node. */
class SessionCopiesTest {
    private static final String RULES = """
            {"name": "named", "keys": {"labels": ["prod-*"]}, "operations": ["sign"],
             "approvals": [{"group": "release", "count": 2}]},
            {"name": "sealed", "keys": {"tags": ["sealed"]}, "operations": ["encrypt", "digest"], "effect": "deny"},
            {"name": "hashed", "keys": {"labels": ["closed"]}, "operations": ["digest"], "effect": "deny"},
            """;
    private static final MechanismCall ECDSA = MechanismCall.of(Ckm.CKM_ECDSA_SHA256);

    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmFixture node;
    private Session program;
    private Session operator;
    private Administration admin;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        operator = governed.user();
        admin = new LocalAdministration(governed.fixture.hsm, operator.application()).operations();
        node = new HsmFixture(folder);
        program = node.login(governed.slot);
    }

    private void govern() {
        HsmRuntime hsm = governed.fixture.hsm;
        Session officer = hsm.sessions()
                .open(hsm.newApplication("officer"), governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        governed.apply(officer, GovernedToken.NEXT.replace("\"rules\": [", "\"rules\": [" + RULES), governed.olga);
    }

    @AfterEach
    void close() {
        node.close();
        governed.close();
    }

    @Test
    void a_copy_is_refused_once_its_key_has_tags_or_a_label_with_a_rule() {
        govern();
        long tagged = copyOfNewKey("a");
        long renamed = copyOfNewKey("b");
        long free = copyOfNewKey("c");
        GovernedToken.sign(node, program, tagged, "before");
        tag("a", "release");
        rename("b", "prod-b");
        assertOutdated(() -> GovernedToken.sign(node, program, tagged, "after"));
        assertOutdated(() -> GovernedToken.sign(node, program, renamed, "after"));
        assertOutdated(() -> GovernedToken.sign(node, program, copy(tagged, false), "a copy of the copy"));
        assertFault(Fault.FUNCTION_REJECTED, () -> copy(renamed, true));
        GovernedToken.sign(node, program, free, "after");
        refused(() -> GovernedToken.sign(node, program, copy(stored("a"), false), "a new copy asks"));
    }

    @Test
    void a_copy_stays_refused_when_its_key_is_destroyed() {
        govern();
        long copy = copyOfNewKey("a");
        tag("a", "release");
        Runnable destroy = () -> node.hsm.objects().destroy(program, stored("a"));
        UUID request = refused(destroy);
        governed.approve(request, governed.alice);
        governed.approve(request, governed.bob);
        destroy.run();
        assertOutdated(() -> GovernedToken.sign(node, program, copy, "after"));
    }

    @Test
    void an_operation_that_began_before_does_not_end() {
        govern();
        long copy = copyOfNewKey("a");
        long gone = copyOfNewKey("b");
        GovernedToken.key(node, program, "c", "slow");
        GovernedToken.key(node, program, "d", "");
        List<Session> begun = Stream.of(copy, gone, stored("c"), stored("d"))
                .map(key -> {
                    Session session = node.open(governed.slot);
                    node.hsm.crypto().signInit(session, ECDSA, key);
                    return session;
                })
                .toList();
        node.hsm.objects().destroy(program, gone);
        List.of("a", "b", "c").forEach(label -> tag(label, "release"));
        rename("d", "prod-d");
        for (Session session : begun) {
            HsmException refusal = assertThrows(
                    HsmException.class, () -> node.hsm.crypto().sign(session, new byte[1], Output.UNLIMITED));
            assertEquals(Fault.FUNCTION_REJECTED, refusal.fault());
            assertNull(refusal.request());
        }
    }

    @Test
    void a_key_that_was_unwrapped_before_is_refused_too() {
        govern();
        long wrapping = node.wrappingKey(program);
        long key = node.aesKey(program, 32, aes("data").put(Cka.CKA_SENSITIVE, true));
        MechanismCall wrap = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP);
        byte[] wrapped = Objects.requireNonNull(node.hsm
                .keys()
                .wrap(program, wrap, wrapping, key, Output.UNLIMITED)
                .bytes());
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_ENCRYPT, true)
                .build();
        long unwrapped = node.hsm.keys().unwrap(program, wrap, wrapping, wrapped, template);
        tag("data", "sealed");
        assertOutdated(() -> node.hsm.crypto().encryptInit(program, MechanismCall.of(Ckm.CKM_AES_ECB), unwrapped));
    }

    @Test
    void a_saved_digest_of_the_key_cannot_be_finished_and_its_copy_cannot_be_read() {
        govern();
        long key = node.aesKey(program, 32, aes("open").put(Cka.CKA_SENSITIVE, false));
        long copy = copy(key, false);
        node.hsm.crypto().digestInit(program, MechanismCall.of(Ckm.CKM_SHA256));
        node.hsm.crypto().digestKey(program, copy);
        byte[] state = Objects.requireNonNull(
                node.hsm.states().save(program, Output.UNLIMITED).bytes());
        rename("open", "closed");
        Session later = node.open(governed.slot);
        node.hsm.states().restore(later, state, 0, 0);
        assertOutdated(() -> node.hsm.crypto().digestFinal(later, Output.UNLIMITED));
        assertEquals(
                AttributeReading.State.SENSITIVE,
                node.hsm.objects().read(program, copy, Cka.CKA_VALUE).get(0).state());
    }

    @Test
    void a_copy_loses_a_use_that_the_administration_takes_from_its_key() {
        govern();
        long key = GovernedToken.key(node, program, "a", "release");
        long copy = copy(key, false);
        approved(() -> node.hsm
                .objects()
                .change(
                        program,
                        key,
                        Template.builder().put(Cka.CKA_SIGN, false).build()));
        assertOutdated(() -> GovernedToken.sign(node, program, copy, "after"));
    }

    private static Template.Builder aes(String label) {
        return Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ENCRYPT, true)
                .put(Cka.CKA_EXTRACTABLE, true);
    }

    private long copyOfNewKey(String label) {
        return copy(GovernedToken.key(node, program, label, ""), false);
    }

    private long copy(long key, boolean onToken) {
        return node.hsm
                .objects()
                .copy(
                        program,
                        key,
                        Template.builder().put(Cka.CKA_TOKEN, onToken).build());
    }

    private long stored(String label) {
        return program.access()
                .find(Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                        .put(Cka.CKA_LABEL, label)
                        .build())[0];
    }

    private void tag(String label, String tags) {
        approved(() -> admin.named().apply(operator.handle(), NamedChange.retag(Target.named(label), tags), ""));
    }

    private void rename(String label, String name) {
        admin.named().apply(operator.handle(), NamedChange.rename(Target.named(label), name), "");
    }

    private void approved(Runnable change) {
        governed.approve(refused(change), governed.olga);
        change.run();
    }

    private static void assertOutdated(Executable use) {
        HsmException refusal = assertThrows(HsmException.class, use);
        assertTrue(String.valueOf(refusal.getMessage()).contains("stricter rules"), refusal.getMessage());
    }
}
