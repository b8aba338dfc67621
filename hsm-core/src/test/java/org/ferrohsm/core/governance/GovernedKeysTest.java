// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GovernedKeysTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "vault", "keys": {"tags": ["vault"]}, "operations": ["encrypt", "derive", "unwrap", "export"],
               "approvals": [{"group": "release", "count": 1}]}]}
            """;

    @TempDir
    Path folder;

    private GovernedToken governed;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        Session officer = governed.officer();
        governed.apply(officer, POLICY, governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void a_derived_key_has_the_tags_of_its_base_and_cannot_be_read() {
        long base = key(Ckm.CKM_GENERIC_SECRET_KEY_GEN, Cka.CKA_DERIVE);
        UUID request = refused(() -> derive(base, true));
        assertEquals(0, stored());
        governed.approve(request, governed.alice);
        long derived = derive(base, true);
        assertEquals(1, stored());
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
        assertEquals(
                "[vault]",
                PolicyTags.of(session.access()
                                .open(derived, Fault.KEY_HANDLE_INVALID)
                                .attributes())
                        .toString());
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(base, false), "sensitive");
    }

    @Test
    void an_unwrapped_key_has_the_tags_of_the_key_that_unwrapped_it() {
        long wrapping = key(Ckm.CKM_AES_KEY_GEN, Cka.CKA_WRAP, Cka.CKA_UNWRAP);
        long plain = governed.fixture.aesKey(session, 16, Template.builder().put(Cka.CKA_EXTRACTABLE, true));
        MechanismCall wrap = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP);
        byte[] wrapped = governed.fixture
                .hsm
                .keys()
                .wrap(session, wrap, wrapping, plain, Output.UNLIMITED)
                .require();
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(PolicyTags.ATTRIBUTE, "archive")
                .build();
        UUID request = refused(() -> governed.fixture.hsm.keys().unwrap(session, wrap, wrapping, wrapped, template));
        governed.approve(request, governed.alice);
        long unwrapped = governed.fixture.hsm.keys().unwrap(session, wrap, wrapping, wrapped, template);
        assertEquals(
                "[archive, vault]",
                PolicyTags.of(session.access()
                                .open(unwrapped, Fault.KEY_HANDLE_INVALID)
                                .attributes())
                        .toString());
    }

    @Test
    void a_key_leaves_wrapped_with_approval_for_that_wrapping_key_alone() {
        long secret = governed.fixture.aesKey(
                session, 16, Template.builder().put(Cka.CKA_EXTRACTABLE, true).put(PolicyTags.ATTRIBUTE, "vault"));
        long wrapping = governed.fixture.wrappingKey(session);
        long another = governed.fixture.wrappingKey(session);
        UUID request = refused(() -> export(wrapping, secret));
        governed.approve(request, governed.alice);
        assertNotEquals(request, refused(() -> export(another, secret)));
        export(wrapping, secret);
        assertNotEquals(request, refused(() -> export(wrapping, secret)));
    }

    private byte[] export(long wrapping, long secret) {
        return governed.fixture
                .hsm
                .keys()
                .wrap(session, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP), wrapping, secret, Output.UNLIMITED)
                .require();
    }

    @Test
    void an_iv_counts_as_used_once_something_has_left() {
        long aes = key(Ckm.CKM_AES_KEY_GEN, Cka.CKA_ENCRYPT);
        UUID request = refused(() -> encrypt(aes));
        governed.approve(request, governed.alice);
        encrypt(aes);
        assertFault(Fault.MECHANISM_PARAM_INVALID, () -> encrypt(aes), "this IV");
    }

    @Test
    void what_is_authenticated_beside_a_message_is_part_of_what_is_approved() {
        long aes = key(Ckm.CKM_AES_KEY_GEN, Cka.CKA_ENCRYPT);
        governed.fixture.hsm.messages().encryptInit(session, MechanismCall.of(Ckm.CKM_AES_GCM), aes);
        UUID request = refused(() -> message("to Ada"));
        assertNotEquals(request, refused(() -> message("to Grace")));
        governed.approve(request, governed.alice);
        assertNotEquals(request, refused(() -> message("to Grace")));
        message("to Ada");
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
    }

    private void message(String associated) {
        governed.fixture
                .hsm
                .messages()
                .whole(
                        session,
                        OperationKind.MESSAGE_ENCRYPT,
                        new MessageParameters(new byte[12], 0, Ckg.CKG_NO_GENERATE, new byte[0], 128, -1),
                        bytes(associated),
                        bytes("data"),
                        Output.UNLIMITED);
    }

    private void encrypt(long aes) {
        var crypto = governed.fixture.hsm.crypto();
        crypto.encryptInit(
                session, new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], new byte[0], 128)), aes);
        crypto.encrypt(session, bytes("data"), Output.UNLIMITED);
    }

    private long derive(long base, boolean sensitive) {
        return governed.fixture
                .hsm
                .keys()
                .derive(
                        session,
                        MechanismCall.of(Ckm.CKM_SHA256_KEY_DERIVATION),
                        base,
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_LABEL, "derived")
                                .put(Cka.CKA_SENSITIVE, sensitive)
                                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                                .put(Cka.CKA_VALUE_LEN, 32)
                                .build());
    }

    private int stored() {
        return session.access()
                .find(Template.builder().put(Cka.CKA_LABEL, "derived").build())
                .length;
    }

    private long key(long mechanism, long... usages) {
        Template.Builder template = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_VALUE_LEN, 32)
                .put(PolicyTags.ATTRIBUTE, "vault");
        for (long usage : new long[] {Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_WRAP, Cka.CKA_UNWRAP, Cka.CKA_DERIVE}) {
            template.put(usage, java.util.Arrays.stream(usages).anyMatch(each -> each == usage));
        }
        return governed.fixture.hsm.keys().generate(session, MechanismCall.of(mechanism), template.build());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
