// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rule holds for what is begun early, often or by another function as it does for one call after the other. */
class ManyWaysTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "slow", "keys": {"tags": ["slow"]}, "operations": ["sign"], "total": 2},
              {"name": "release", "keys": {"labels": ["release"]}, "operations": ["sign", "decrypt"],
               "approvals": [{"group": "release", "count": 2}]}]}
            """;

    @TempDir
    Path folder;

    private GovernedToken governed;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder, Map.of("store", "memory:"));
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    /** The policy, from another program. */
    private void govern() {
        var hsm = governed.fixture.hsm;
        Session officer = hsm.sessions()
                .open(hsm.newApplication("another"), governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        governed.apply(officer, POLICY, governed.olga);
    }

    @Test
    void a_message_that_was_begun_before_the_policy_is_not_signed_after_it() {
        long key = governed.key(session, "release", "");
        var messages = governed.fixture.hsm.messageSigning();
        messages.signInit(session, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), key);
        messages.signBegin(session, new NoParameters());
        messages.signNext(session, new NoParameters(), new byte[3]);
        govern();
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> messages.signLast(session, new NoParameters(), new byte[3], Output.UNLIMITED));
        refused(() -> messages.sign(session, new NoParameters(), new byte[3], Output.UNLIMITED));
    }

    @Test
    void signatures_that_are_begun_at_once_by_copies_of_a_key_share_its_limit() {
        long key = governed.key(session, "limited", "slow");
        List<Session> sessions = new ArrayList<>();
        var crypto = governed.fixture.hsm.crypto();
        for (int i = 0; i < 3; i++) {
            Session each = governed.fixture.open(governed.slot);
            long copy = governed.fixture
                    .hsm
                    .objects()
                    .copy(
                            each,
                            key,
                            Template.builder().put(Cka.CKA_TOKEN, i == 0).build());
            crypto.signInit(each, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), copy);
            sessions.add(each);
        }
        byte[] data = "data".getBytes(StandardCharsets.UTF_8);
        crypto.sign(sessions.get(2), data, Output.UNLIMITED);
        crypto.sign(sessions.get(0), data, Output.UNLIMITED);
        assertFault(
                Fault.FUNCTION_REJECTED, () -> crypto.sign(sessions.get(1), data, Output.UNLIMITED), "allows 2 uses");
    }

    @Test
    void a_text_that_is_unwrapped_as_a_key_takes_the_quorum_of_its_decryption() {
        KeyPairHandles pair = governed.fixture
                .hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        Template.builder()
                                .put(Cka.CKA_MODULUS_BITS, 2048)
                                .put(Cka.CKA_ENCRYPT, true)
                                .build(),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_LABEL, "release")
                                .put(Cka.CKA_UNWRAP, true)
                                .build());
        govern();
        MechanismCall oaep = new MechanismCall(
                Ckm.CKM_RSA_PKCS_OAEP,
                new OaepParameters(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, Ckz.CKZ_DATA_SPECIFIED, new byte[0]));
        var crypto = governed.fixture.hsm.crypto();
        crypto.encryptInit(session, oaep, pair.publicKey());
        byte[] secret = crypto.encrypt(session, new byte[16], Output.UNLIMITED).require();
        Template key = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_SIGN, true)
                .build();
        refused(() -> governed.fixture.hsm.keys().unwrap(session, oaep, pair.privateKey(), secret, key));
    }
}
