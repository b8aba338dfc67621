// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;

import java.util.Arrays;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.RsaAesWrapParameters;
import org.ferrohsm.core.profile.Profile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ways round the rules about what a key is, by a second handle, copy or wrapped form of the same value. */
class KeyAttackTest extends AttackTest {
    private static final MechanismCall KWP = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);
    private static final MechanismCall GCM =
            new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], new byte[0], 128));

    private static final MechanismCall KEM = MechanismCall.of(Ckm.CKM_ML_KEM);

    private long target() {
        return aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE));
    }

    private long wrapping() {
        return aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
    }

    private byte[] wrap(MechanismCall call, long by, long key) {
        return fixture.hsm.keys().wrap(session, call, by, key, Output.UNLIMITED).require();
    }

    private long unwrap(MechanismCall call, long by, byte[] form, long type, Template.Builder template) {
        long objectClass = type == Ckk.CKK_AES ? Cko.CKO_SECRET_KEY : Cko.CKO_PRIVATE_KEY;
        Template whole = template.put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_KEY_TYPE, type)
                .build();
        return fixture.hsm.keys().unwrap(session, call, by, form, whole);
    }

    private byte[] encrypt(MechanismCall call, long key) {
        fixture.hsm.crypto().encryptInit(session, call, key);
        return fixture.hsm
                .crypto()
                .encrypt(session, new byte[16], Output.UNLIMITED)
                .require();
    }

    private long copy(long key, Template.Builder changes) {
        return fixture.hsm.objects().copy(session, key, changes.build());
    }

    @Test
    void a_key_that_has_unwrapped_once_is_for_that_in_a_copy_that_only_decrypts() {
        long all = aes(
                32,
                uses(
                        Cka.CKA_SENSITIVE,
                        Cka.CKA_EXTRACTABLE,
                        Cka.CKA_TOKEN,
                        Cka.CKA_WRAP,
                        Cka.CKA_UNWRAP,
                        Cka.CKA_ENCRYPT,
                        Cka.CKA_DECRYPT));
        long decrypts = copy(
                all,
                Template.builder()
                        .put(Cka.CKA_TOKEN, false)
                        .put(Cka.CKA_WRAP, false)
                        .put(Cka.CKA_UNWRAP, false));
        unwrap(KWP, all, wrap(KWP, all, target()), Ckk.CKK_AES, uses(Cka.CKA_DECRYPT));
        assertFault(
                Fault.KEY_FUNCTION_NOT_PERMITTED,
                () -> fixture.hsm.crypto().decryptInit(session, MechanismCall.of(Ckm.CKM_AES_ECB), decrypts));
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(KWP, wrapping(), decrypts));
    }

    @Test
    void a_key_that_makes_gmacs_wraps_nothing_that_they_would_open() {
        long all = aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP, Cka.CKA_SIGN));
        wrap(KWP, all, target());
        assertFault(
                Fault.KEY_FUNCTION_NOT_PERMITTED,
                () -> fixture.hsm
                        .crypto()
                        .signInit(session, new MechanismCall(Ckm.CKM_AES_GMAC, GCM.parameters()), all));
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void a_private_key_does_not_come_back_from_its_wrapped_form_as_one_without_a_login(Profile profile) {
        use(profile);
        long by = aes(
                32,
                uses(Cka.CKA_TOKEN, Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP)
                        .put(Cka.CKA_PRIVATE, false));
        trust(by);
        long signs = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        uses().put(Cka.CKA_EC_PARAMS, HsmFixture.p256()).build(),
                        uses(Cka.CKA_SIGN, Cka.CKA_EXTRACTABLE).build())
                .privateKey();
        byte[] form = wrap(KWP, by, signs);
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> unwrap(KWP, by, form, Ckk.CKK_EC, uses(Cka.CKA_SIGN).put(Cka.CKA_PRIVATE, false)));
        unwrap(KWP, by, form, Ckk.CKK_EC, uses(Cka.CKA_SIGN));
    }

    @Test
    void a_key_that_went_out_and_came_back_encrypts_nothing_with_a_nonce_of_before() {
        long key = target();
        long by = wrapping();
        long twin = unwrap(KWP, by, wrap(KWP, by, key), Ckk.CKK_AES, uses(Cka.CKA_ENCRYPT));
        encrypt(GCM, key);
        assertFault(Fault.MECHANISM_PARAM_INVALID, () -> encrypt(GCM, twin));
    }

    @Test
    void a_key_for_one_mechanism_leaves_only_where_it_comes_back_for_that_one() {
        AttributeValue gcm = AttributeValue.ofMechanisms(Ckm.CKM_AES_GCM);
        long key = aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE).put(Cka.CKA_ALLOWED_MECHANISMS, gcm));
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(KWP, wrapping(), key));
        Template back = Template.builder().put(Cka.CKA_ALLOWED_MECHANISMS, gcm).build();
        long by = aes(
                32,
                uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP)
                        .put(Cka.CKA_UNWRAP_TEMPLATE, AttributeValue.of(back)));
        long twin = unwrap(KWP, by, wrap(KWP, by, key), Ckk.CKK_AES, uses(Cka.CKA_ENCRYPT));
        assertFault(Fault.MECHANISM_INVALID, () -> encrypt(MechanismCall.of(Ckm.CKM_AES_ECB), twin));
    }

    @Test
    void a_second_public_object_of_a_pair_opens_no_second_way_in() {
        KeyPairHandles pair = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        uses(Cka.CKA_TOKEN).put(Cka.CKA_MODULUS_BITS, 2048L).build(),
                        uses(Cka.CKA_TOKEN, Cka.CKA_UNWRAP)
                                .put(Cka.CKA_DECRYPT, false)
                                .put(Cka.CKA_SIGN, false)
                                .build());
        long[] parts = {Cka.CKA_MODULUS, Cka.CKA_PUBLIC_EXPONENT};
        Template.Builder imported = uses(Cka.CKA_TOKEN, Cka.CKA_WRAP)
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_RSA);
        for (AttributeReading part : fixture.hsm.objects().read(session, pair.publicKey(), parts)) {
            imported.put(part.type(), part.require());
        }
        long second = fixture.hsm.objects().create(session, imported.build());
        trust(second);
        MechanismCall rsaAes =
                new MechanismCall(Ckm.CKM_RSA_AES_KEY_WRAP, new RsaAesWrapParameters(256, (OaepParameters)
                        oaepCall().parameters()));
        byte[] first = Arrays.copyOf(wrap(rsaAes, second, target()), 256);
        assertFault(
                Fault.MECHANISM_INVALID,
                () -> unwrap(oaepCall(), pair.privateKey(), first, Ckk.CKK_AES, uses(Cka.CKA_DECRYPT)));
    }

    @Test
    void a_transport_key_that_arrives_does_not_also_arrive_to_decrypt() {
        Template transport = uses(Cka.CKA_UNWRAP).build();
        KeyPairHandles pair = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        uses(Cka.CKA_TOKEN, Cka.CKA_WRAP)
                                .put(Cka.CKA_MODULUS_BITS, 2048L)
                                .build(),
                        uses(Cka.CKA_TOKEN, Cka.CKA_UNWRAP)
                                .put(Cka.CKA_DECRYPT, false)
                                .put(Cka.CKA_SIGN, false)
                                .put(Cka.CKA_UNWRAP_TEMPLATE, AttributeValue.of(transport))
                                .build());
        long outside = aes(32, uses(Cka.CKA_EXTRACTABLE));
        byte[] form = wrap(oaepCall(), pair.publicKey(), outside);
        unwrap(oaepCall(), pair.privateKey(), form, Ckk.CKK_AES, uses(Cka.CKA_UNWRAP));
        long copy = copy(pair.privateKey(), uses().put(Cka.CKA_TOKEN, false));
        for (long use : new long[] {Cka.CKA_DECRYPT, Cka.CKA_DERIVE, Cka.CKA_SIGN}) {
            assertFault(Fault.TEMPLATE_INCONSISTENT, () -> unwrap(oaepCall(), copy, form, Ckk.CKK_AES, uses(use)));
        }
    }

    @Test
    void a_transport_key_that_was_encapsulated_does_not_also_come_in_to_decrypt() {
        Template transport = uses(Cka.CKA_SENSITIVE, Cka.CKA_UNWRAP).build();
        KeyPairHandles pair = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_ML_KEM_KEY_PAIR_GEN),
                        uses(Cka.CKA_ENCAPSULATE)
                                .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_KEM_768)
                                .build(),
                        uses(Cka.CKA_DECAPSULATE)
                                .put(Cka.CKA_DECAPSULATE_TEMPLATE, AttributeValue.of(transport))
                                .build());
        byte[] sent = fixture.hsm
                .keys()
                .encapsulate(session, KEM, pair.publicKey(), encapsulated(uses()), Output.UNLIMITED)
                .ciphertext()
                .require();
        fixture.hsm.keys().decapsulate(session, KEM, pair.privateKey(), encapsulated(uses()), sent);
        Template decrypts = encapsulated(uses(Cka.CKA_DECRYPT));
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> fixture.hsm.keys().decapsulate(session, KEM, pair.privateKey(), decrypts, sent));
    }

    private static Template encapsulated(Template.Builder template) {
        return template.put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_VALUE_LEN, 32)
                .build();
    }
}
