// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.mechanism.parameter.RsaAesWrapParameters;
import org.ferrohsm.core.profile.Profile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a sensitive key is wrapped in can be opened in one way. */
class OneWayInTest extends AttackTest {
    private static final int RSA = 256;
    private static final MechanismCall RSA_AES =
            new MechanismCall(Ckm.CKM_RSA_AES_KEY_WRAP, new RsaAesWrapParameters(256, (OaepParameters)
                    oaepCall().parameters()));

    private KeyPairHandles pair;

    /** Both halves are here, and the SO trusts the public one. */
    @BeforeEach
    void makePair() {
        pair = pair();
    }

    private KeyPairHandles pair() {
        KeyPairHandles made = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        uses(Cka.CKA_TOKEN, Cka.CKA_WRAP)
                                .put(Cka.CKA_MODULUS_BITS, 8L * RSA)
                                .put(Cka.CKA_ENCRYPT, false)
                                .put(Cka.CKA_VERIFY, false)
                                .build(),
                        uses(Cka.CKA_TOKEN, Cka.CKA_UNWRAP)
                                .put(Cka.CKA_DECRYPT, false)
                                .put(Cka.CKA_SIGN, false)
                                .build());
        trust(made.publicKey());
        return made;
    }

    private long target() {
        return aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE));
    }

    private byte[] wrap(MechanismCall call, long key) {
        return fixture.hsm
                .keys()
                .wrap(session, call, pair.publicKey(), key, Output.UNLIMITED)
                .require();
    }

    private long unwrap(MechanismCall call, long by, byte[] form) {
        Template template = uses(Cka.CKA_DECRYPT)
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .build();
        return fixture.hsm.keys().unwrap(session, call, by, form, template);
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void the_first_part_of_what_rsa_aes_makes_does_not_open_by_itself(Profile profile) {
        use(profile);
        makePair();
        long inMemory = fixture.hsm
                .objects()
                .copy(
                        session,
                        pair.privateKey(),
                        Template.builder().put(Cka.CKA_TOKEN, false).build());
        byte[] form = wrap(RSA_AES, target());
        byte[] first = Arrays.copyOf(form, RSA);
        assertFault(Fault.MECHANISM_INVALID, () -> unwrap(oaepCall(), pair.privateKey(), first));
        assertFault(Fault.MECHANISM_INVALID, () -> unwrap(oaepCall(), inMemory, first));
        unwrap(RSA_AES, pair.privateKey(), form);
    }

    @Test
    void a_pair_that_unwraps_by_oaep_goes_on_and_gets_nothing_by_rsa_aes() {
        byte[] form = wrap(oaepCall(), target());
        unwrap(oaepCall(), pair.privateKey(), form);
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(RSA_AES, target()));
        unwrap(oaepCall(), pair.privateKey(), form);
    }

    @Test
    void what_is_sent_to_a_key_that_is_elsewhere_goes_by_either_mechanism() {
        fixture.hsm.objects().destroy(session, pair.privateKey());
        assertEquals(RSA, wrap(oaepCall(), target()).length);
        assertEquals(RSA + 40, wrap(RSA_AES, target()).length);
        assertEquals(RSA, wrap(oaepCall(), target()).length);
    }

    @Test
    void a_sensitive_key_is_wrapped_with_the_iv_of_the_standard_alone() {
        long by = aes(32, uses(Cka.CKA_WRAP));
        byte[] usual = new byte[8];
        Arrays.fill(usual, (byte) 0xa6);
        byte[] other = {(byte) 0xa6, 0x59, 0x59, (byte) 0xa6, 0, 0, 0, 25};
        long target = target();
        assertFault(Fault.MECHANISM_PARAM_INVALID, () -> byAes(by, other, target));
        assertEquals(40, byAes(by, usual, target).length);
    }

    private byte[] byAes(long by, byte[] iv, long key) {
        MechanismCall call = new MechanismCall(Ckm.CKM_AES_KEY_WRAP, new RawParameters(iv));
        return fixture.hsm.keys().wrap(session, call, by, key, Output.UNLIMITED).require();
    }
}
