// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.KeyFingerprint;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.KeyUser;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.mechanism.parameter.StringDataParameters;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What takes persons under one name takes them under every other by which a program gets the same. */
class OtherNamesTest {
    private static final byte[] BLOCK = new byte[16];

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "%s",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "payroll", "keys": {"tags": ["payroll"]}, "operations": ["decrypt"],
               "approvals": [{"group": "release", "count": 2}]},
              {"name": "release", "keys": {"labels": ["release*"]}, "operations": ["sign"],
               "approvals": [{"group": "release", "count": 2}]},
              {"name": "letters", "keys": {"labels": ["letters"]}, "operations": ["decrypt"],
               "approvals": [{"group": "release", "count": 1}]},
              {"name": "escrow", "keys": {"labels": ["escrow"]}, "operations": ["wrap"],
               "approvals": [{"group": "release", "count": 1}]},
              {"name": "open", "keys": {"labels": ["open"]}, "operations": ["encrypt", "wrap", "unwrap"]}]}
            """;

    @TempDir
    Path folder;

    private GovernedToken governed;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private void govern(String byDefault) {
        Session officer = governed.officer();
        governed.apply(officer, POLICY.formatted(byDefault), governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
    }

    private void governs() {
        governed.fixture.hsm.sessions().close(session);
        govern("allow");
    }

    private long aes(String label, String tags) {
        Template.Builder template = Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label);
        if (!tags.isEmpty()) {
            template.put(PolicyTags.ATTRIBUTE, tags);
        }
        return governed.fixture.aesKey(session, 32, template);
    }

    private long rsa(String label) {
        return governed.fixture
                .hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_MODULUS_BITS, 2048).build(),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_LABEL, label)
                                .put(Cka.CKA_SIGN_RECOVER, true)
                                .build())
                .privateKey();
    }

    private void encrypt(long key, long mechanism, MechanismParameters parameters, byte[] data) {
        var crypto = governed.fixture.hsm.crypto();
        crypto.encryptInit(session, new MechanismCall(mechanism, parameters), key);
        crypto.encrypt(session, data, Output.UNLIMITED);
    }

    @Test
    void whoever_encrypts_blocks_of_their_choice_decrypts_and_needs_the_quorum_of_that() {
        governs();
        long key = aes("salaries", "payroll");
        refused(() -> encrypt(key, Ckm.CKM_AES_ECB, new NoParameters(), BLOCK));
        for (long mechanism : List.of(Ckm.CKM_AES_CBC, Ckm.CKM_AES_OFB, Ckm.CKM_AES_CFB8, Ckm.CKM_AES_CTS)) {
            refused(() -> encrypt(key, mechanism, new RawParameters(BLOCK), BLOCK));
        }
        refused(() -> encrypt(key, Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], new byte[0], 128), BLOCK));
    }

    private void message(long key, byte[] data) {
        var messages = governed.fixture.hsm.messages();
        messages.encryptInit(session, MechanismCall.of(Ckm.CKM_AES_GCM), key);
        try {
            MessageParameters random = new MessageParameters(new byte[12], 0, Ckg.CKG_GENERATE, new byte[0], 128, -1);
            assertNotNull(
                    messages.whole(session, OperationKind.MESSAGE_ENCRYPT, random, new byte[0], data, Output.UNLIMITED)
                            .tag());
        } finally {
            messages.finish(session, OperationKind.MESSAGE_ENCRYPT);
        }
    }

    @Test
    void anybody_encrypts_where_the_token_makes_the_nonce_but_nothing_is_a_signature() {
        governs();
        message(aes("salaries", "payroll"), BLOCK);
        long signing = aes("release-mac", "");
        message(signing, BLOCK);
        assertFault(Fault.FUNCTION_REJECTED, () -> message(signing, new byte[0]), "a tag over no data");
    }

    @Test
    void a_key_derived_by_encryption_is_what_the_encryption_gives() {
        governs();
        long key = aes("release-cmac", "");
        MechanismCall call = new MechanismCall(Ckm.CKM_AES_ECB_ENCRYPT_DATA, new StringDataParameters(BLOCK));
        Template readable = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_VALUE_LEN, 16)
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true)
                .build();
        long deriving = governed.fixture.aesKey(
                session,
                32,
                Template.builder()
                        .put(Cka.CKA_LABEL, "release-deriving")
                        .put(Cka.CKA_ENCRYPT, false)
                        .put(Cka.CKA_DECRYPT, false)
                        .put(Cka.CKA_SIGN, false)
                        .put(Cka.CKA_VERIFY, false)
                        .put(Cka.CKA_DERIVE, true));
        refused(() -> governed.fixture.hsm.keys().derive(session, call, deriving, readable));
        refused(() -> encrypt(key, Ckm.CKM_AES_CTS, new RawParameters(BLOCK), BLOCK));
    }

    @Test
    void a_recoverable_signature_without_padding_decrypts_and_a_decryption_signs() {
        governs();
        long key = rsa("release");
        var crypto = governed.fixture.hsm.crypto();
        MechanismCall raw = MechanismCall.of(Ckm.CKM_RSA_X_509);
        byte[] number = new byte[256];
        number[255] = 2;
        refused(() -> {
            crypto.decryptInit(session, raw, key);
            crypto.decrypt(session, number, Output.UNLIMITED);
        });
        refused(() -> {
            crypto.signRecoverInit(session, raw, key);
            crypto.signRecover(session, number, Output.UNLIMITED);
        });
        var waiting = governed.governance().requests(governed.token).get(0).request();
        assertEquals("decrypt once with the key \"release\", which gives sign too", RequestWording.action(waiting));
        byte[] publicKey = session.access()
                .open(key, Fault.KEY_HANDLE_INVALID)
                .attributes()
                .bytes(Cka.CKA_PUBLIC_KEY_INFO);
        assertEquals(Optional.of(KeyWording.fingerprint(publicKey)), KeyFingerprint.in(waiting.description()));
    }

    @Test
    void a_key_does_not_leave_from_under_its_rules() {
        governs();
        long wrapping = governed.fixture.wrappingKey(session);
        Template.Builder extractable = Template.builder().put(Cka.CKA_EXTRACTABLE, true);
        long byLabel = governed.fixture.aesKey(session, 16, extractable.put(Cka.CKA_LABEL, "release"));
        var request = refused(() -> wrap(wrapping, byLabel));
        assertTrue(String.valueOf(governed.request(request).request().description())
                .startsWith("wrap the key \"release\" ("));
        long tagged = governed.fixture.aesKey(
                session, 16, Template.builder().put(Cka.CKA_EXTRACTABLE, true).put(PolicyTags.ATTRIBUTE, "payroll"));
        assertFault(Fault.FUNCTION_REJECTED, () -> wrap(wrapping, tagged), "\"export\"");
    }

    @Test
    void a_rule_of_the_wrapping_key_alone_marks_its_label_too() {
        governs();
        long wrapping = governed.fixture.aesKey(
                session, 32, Template.builder().put(Cka.CKA_WRAP, true).put(Cka.CKA_LABEL, "escrow"));
        long free = governed.fixture.aesKey(session, 16, Template.builder().put(Cka.CKA_EXTRACTABLE, true));
        var request = refused(() -> wrap(wrapping, free));
        String description = String.valueOf(governed.request(request).request().description());
        assertTrue(description.contains("may have chosen the label of the wrapping key"), description);
    }

    private void wrap(long wrapping, long key) {
        governed.fixture
                .hsm
                .keys()
                .wrap(session, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), wrapping, key, Output.UNLIMITED);
    }

    @Test
    void a_value_that_could_be_read_is_not_shown_where_its_use_takes_a_quorum() {
        governs();
        Template.Builder readable =
                Template.builder().put(Cka.CKA_SENSITIVE, false).put(Cka.CKA_EXTRACTABLE, true);
        long free = governed.fixture.aesKey(session, 16, readable);
        assertEquals(AttributeReading.State.PRESENT, value(free));
        long signing = governed.fixture.aesKey(session, 16, readable.put(Cka.CKA_LABEL, "release"));
        assertEquals(AttributeReading.State.SENSITIVE, value(signing));
    }

    private AttributeReading.State value(long key) {
        return governed.fixture
                .hsm
                .objects()
                .read(session, key, Cka.CKA_VALUE)
                .get(0)
                .state();
    }

    @Test
    void what_a_default_denies_is_not_had_by_what_a_rule_allows() {
        aes("open", "");
        governed.fixture.hsm.sessions().close(session);
        govern("deny");
        long open = governed.fixture.only(session, Cko.CKO_SECRET_KEY, "open");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> encrypt(open, Ckm.CKM_AES_ECB, new NoParameters(), BLOCK),
                "no rule covers decrypt");
        message(open, BLOCK);
    }

    @Test
    void a_decryption_that_runs_gives_nothing_more_once_a_policy_wants_a_quorum_for_it() {
        long key = aes("letters", "");
        begin(key);
        governed.apply(elsewhere(Cku.CKU_SO, HsmFixture.SO_PIN), POLICY.formatted("allow"), governed.olga);
        assertStopped();
    }

    @Test
    void a_decryption_that_runs_gives_nothing_more_once_its_key_has_a_tag() {
        governs();
        long key = aes("salaries", "");
        begin(key);
        Session other = elsewhere(Cku.CKU_USER, HsmFixture.PIN);
        long same = governed.fixture.only(other, Cko.CKO_SECRET_KEY, "salaries");
        governed.approve(refused(() -> new KeyUser(governed.fixture, other).retag(same, "payroll")), governed.olga);
        new KeyUser(governed.fixture, other).retag(same, "payroll");
        assertStopped();
    }

    /** A session of another program. */
    private Session elsewhere(long userType, String pin) {
        var hsm = governed.fixture.hsm;
        Session other = hsm.sessions()
                .open(hsm.newApplication("another"), governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(other, userType, HsmFixture.pin(pin));
        return other;
    }

    private void begin(long key) {
        var crypto = governed.fixture.hsm.crypto();
        crypto.decryptInit(session, new MechanismCall(Ckm.CKM_AES_CBC, new RawParameters(BLOCK)), key);
        assertEquals(16, crypto.decryptUpdate(session, BLOCK, Output.UNLIMITED).length());
    }

    private void assertStopped() {
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> governed.fixture.hsm.crypto().decryptUpdate(session, BLOCK, Output.UNLIMITED),
                "the policy has changed since the operation began");
    }
}
