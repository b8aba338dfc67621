// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;

import java.nio.file.Path;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.service.AttackTest;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ways to a signature or a plaintext that take two persons, by functions of another name. */
class GovernedDetourTest {
    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmFixture fixture;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        fixture = governed.fixture;
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private static Template.Builder tagged(long... uses) {
        return AttackTest.uses(uses).put(PolicyTags.ATTRIBUTE, "release");
    }

    private void encrypt(MechanismCall call, long key) {
        fixture.hsm.crypto().encryptInit(session, call, key);
        fixture.hsm.crypto().encrypt(session, new byte[16], Output.UNLIMITED);
    }

    /** The key stream of GCM is a counter that was encrypted block by block. */
    @Test
    void who_encrypts_blocks_cannot_open_a_message_by_them() {
        long key = fixture.aesKey(session, 32, tagged(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT));
        assertFault(Fault.FUNCTION_REJECTED, () -> encrypt(MechanismCall.of(Ckm.CKM_AES_ECB), key));
        MechanismCall cbc = new MechanismCall(Ckm.CKM_AES_CBC, new RawParameters(new byte[16]));
        assertFault(Fault.FUNCTION_REJECTED, () -> encrypt(cbc, key));
    }

    @Test
    void who_decrypts_or_recovers_without_padding_signs_nothing() {
        long key = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_MODULUS_BITS, 2048L).build(),
                        tagged(Cka.CKA_SIGN, Cka.CKA_SIGN_RECOVER, Cka.CKA_DECRYPT)
                                .build())
                .privateKey();
        byte[] padded = new byte[256];
        padded[1] = 1;
        assertFault(Fault.FUNCTION_REJECTED, () -> {
            fixture.hsm.crypto().decryptInit(session, MechanismCall.of(Ckm.CKM_RSA_X_509), key);
            fixture.hsm.crypto().decrypt(session, padded, Output.UNLIMITED);
        });
        assertFault(Fault.FUNCTION_REJECTED, () -> {
            fixture.hsm.crypto().signRecoverInit(session, MechanismCall.of(Ckm.CKM_RSA_X_509), key);
            fixture.hsm.crypto().signRecover(session, padded, Output.UNLIMITED);
        });
    }

    @Test
    void a_key_does_not_leave_its_rules_behind_by_going_out_wrapped() {
        long key = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        Template.builder()
                                .put(Cka.CKA_EC_PARAMS, HsmFixture.p256())
                                .build(),
                        tagged(Cka.CKA_SIGN, Cka.CKA_EXTRACTABLE).build())
                .privateKey();
        long by = fixture.wrappingKey(session);
        MechanismCall kwp = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);
        assertFault(Fault.FUNCTION_REJECTED, () -> fixture.hsm.keys().wrap(session, kwp, by, key, Output.UNLIMITED));
    }
}
