// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckd;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.EcdhParameters;
import org.ferrohsm.core.mechanism.parameter.Pbkd2Parameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.junit.jupiter.api.Test;

/** The templates of programs that ask for more uses than they need, in a token with the usual profile. */
class ProgramTemplatesTest extends AttackTest {
    private static final MechanismCall CBC = new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(new byte[16]));
    private static final long[] ALL = {
        Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_SIGN, Cka.CKA_VERIFY, Cka.CKA_WRAP, Cka.CKA_UNWRAP
    };

    private byte[] encrypt(long key, byte[] text) {
        fixture.hsm.crypto().encryptInit(session, CBC, key);
        return fixture.hsm.crypto().encrypt(session, text, Output.UNLIMITED).require();
    }

    private byte[] sign(long mechanism, long key) {
        fixture.hsm.crypto().signInit(session, MechanismCall.of(mechanism), key);
        return fixture.hsm
                .crypto()
                .sign(session, new byte[32], Output.UNLIMITED)
                .require();
    }

    private static Template key(Template.Builder template, long objectClass, long type) {
        return template.put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_KEY_TYPE, type)
                .build();
    }

    @Test
    void a_key_that_is_asked_for_with_all_uses_encrypts_and_signs() {
        for (UnaryOperator<Template.Builder> more : List.<UnaryOperator<Template.Builder>>of(
                template -> template,
                template -> template.put(Cka.CKA_SENSITIVE, true),
                template -> template.put(Cka.CKA_SENSITIVE, false).put(Cka.CKA_EXTRACTABLE, false))) {
            long key = aes(32, more.apply(uses(ALL)));
            assertEquals(32, encrypt(key, new byte[16]).length);
            assertEquals(16, sign(Ckm.CKM_AES_CMAC, key).length);
        }
    }

    @Test
    void a_key_that_is_brought_in_to_derive_also_encrypts_or_signs() {
        assertEquals(32, encrypt(toDerive(Ckk.CKK_AES), new byte[16]).length);
        assertEquals(32, sign(Ckm.CKM_SHA256_HMAC, toDerive(Ckk.CKK_GENERIC_SECRET)).length);
    }

    private long toDerive(long type) {
        Template.Builder value = uses(Cka.CKA_DERIVE).put(Cka.CKA_VALUE, new byte[32]);
        return fixture.hsm.objects().create(session, key(value, Cko.CKO_SECRET_KEY, type));
    }

    @Test
    void a_key_made_of_a_password_unwraps_the_private_key_of_a_pkcs12_file() throws GeneralSecurityException {
        MechanismCall password = new MechanismCall(
                Ckm.CKM_PKCS5_PBKD2,
                new Pbkd2Parameters(
                        Ckz.CKZ_SALT_SPECIFIED,
                        new byte[16],
                        1000,
                        Ckp.CKP_PKCS5_PBKD2_HMAC_SHA256,
                        new byte[0],
                        "a password".getBytes(StandardCharsets.UTF_8)));
        long by = fixture.hsm
                .keys()
                .generate(
                        session, password, key(uses(ALL).put(Cka.CKA_VALUE_LEN, 32), Cko.CKO_SECRET_KEY, Ckk.CKK_AES));
        KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
        pairs.initialize(256);
        byte[] form = encrypt(by, pairs.generateKeyPair().getPrivate().getEncoded());
        Template template = key(uses(Cka.CKA_SENSITIVE, Cka.CKA_SIGN), Cko.CKO_PRIVATE_KEY, Ckk.CKK_EC);
        assertEquals(
                64, sign(Ckm.CKM_ECDSA_SHA256, fixture.hsm.keys().unwrap(session, CBC, by, form, template)).length);
    }

    @Test
    void a_private_key_must_match_the_public_key_in_its_template() throws GeneralSecurityException {
        KeyPairGenerator pairs = KeyPairGenerator.getInstance("Ed25519");
        KeyPair pair = pairs.generateKeyPair();
        long by = aes(32, uses(ALL));
        byte[] pkcs8 = pair.getPrivate().getEncoded();
        byte[] wrapped = encrypt(by, pkcs8);
        Function<byte[], Template.Builder> with =
                info -> uses(Cka.CKA_SENSITIVE, Cka.CKA_SIGN).put(Cka.CKA_PUBLIC_KEY_INFO, info);
        List<ToLongFunction<byte[]>> ways = List.of(
                info -> fixture.hsm
                        .keys()
                        .unwrap(
                                session,
                                CBC,
                                by,
                                wrapped,
                                key(with.apply(info), Cko.CKO_PRIVATE_KEY, Ckk.CKK_EC_EDWARDS)),
                info -> fixture.hsm
                        .objects()
                        .create(
                                session,
                                key(
                                        with.apply(info)
                                                .put(
                                                        Cka.CKA_EC_PARAMS,
                                                        HexFormat.of().parseHex("06032b6570"))
                                                .put(
                                                        Cka.CKA_VALUE,
                                                        Arrays.copyOfRange(pkcs8, pkcs8.length - 32, pkcs8.length)),
                                        Cko.CKO_PRIVATE_KEY,
                                        Ckk.CKK_EC_EDWARDS)));
        for (ToLongFunction<byte[]> way : ways) {
            assertEquals(
                    64, sign(Ckm.CKM_EDDSA, way.applyAsLong(pair.getPublic().getEncoded())).length);
            for (byte[] other : List.of(pairs.generateKeyPair().getPublic().getEncoded(), new byte[] {1})) {
                assertEquals(
                        Fault.ATTRIBUTE_VALUE_INVALID,
                        assertThrows(HsmException.class, () -> way.applyAsLong(other))
                                .fault());
            }
        }
    }

    /** CMS and JOSE: the key that two parties agree on unwraps the one of the message. */
    @Test
    void a_key_that_was_agreed_on_unwraps_and_wraps_nothing_sensitive() {
        KeyPairHandles pair = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        uses().put(Cka.CKA_EC_PARAMS, HsmFixture.p256()).build(),
                        uses(Cka.CKA_DERIVE).build());
        byte[] point = fixture.hsm
                .objects()
                .read(session, pair.publicKey(), Cka.CKA_EC_POINT)
                .get(0)
                .require()
                .asBytes();
        MechanismCall ecdh =
                new MechanismCall(Ckm.CKM_ECDH1_DERIVE, new EcdhParameters(Ckd.CKD_SHA256_KDF, new byte[0], point));
        long[] agreed = new long[2];
        for (int i = 0; i < 2; i++) {
            long use = i == 0 ? Cka.CKA_WRAP : Cka.CKA_UNWRAP;
            Template template =
                    key(uses(Cka.CKA_SENSITIVE, use).put(Cka.CKA_VALUE_LEN, 32), Cko.CKO_SECRET_KEY, Ckk.CKK_AES);
            agreed[i] = fixture.hsm.keys().derive(session, ecdh, pair.privateKey(), template);
        }
        byte[] form = wrap(agreed[0], aes(32, uses(Cka.CKA_EXTRACTABLE)));
        long message = fixture.hsm
                .keys()
                .unwrap(
                        session,
                        MechanismCall.of(Ckm.CKM_AES_KEY_WRAP),
                        agreed[1],
                        form,
                        key(uses(Cka.CKA_DECRYPT), Cko.CKO_SECRET_KEY, Ckk.CKK_AES));
        fixture.hsm.crypto().decryptInit(session, CBC, message);
        long sensitive = aes(32, uses(Cka.CKA_EXTRACTABLE, Cka.CKA_SENSITIVE));
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(agreed[0], sensitive));
    }

    /** With the settings of docs/use/programs.md. Its master key is asked for with the uses of a data key too. */
    @Test
    void barbicans_master_key_wraps_and_unwraps_the_key_of_a_project_with_kwp() {
        long master = aes(
                32,
                uses(Cka.CKA_SENSITIVE, Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_WRAP, Cka.CKA_UNWRAP)
                        .put(Cka.CKA_EXTRACTABLE, false));
        long[] ofProject = {Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE, Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT};
        long project = aes(32, uses(ofProject));
        MechanismCall kwp = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);

        byte[] form = fixture.hsm
                .keys()
                .wrap(session, kwp, master, project, Output.UNLIMITED)
                .require();
        long again = fixture.hsm
                .keys()
                .unwrap(session, kwp, master, form, key(uses(ofProject), Cko.CKO_SECRET_KEY, Ckk.CKK_AES));

        assertArrayEquals(encrypt(project, new byte[16]), encrypt(again, new byte[16]));
    }

    private byte[] wrap(long by, long key) {
        return fixture.hsm
                .keys()
                .wrap(session, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP), by, key, Output.UNLIMITED)
                .require();
    }

    @Test
    void the_copy_of_a_private_key_signs_when_the_first_is_gone() {
        long first = fixture.ecPair(session, "signer", true).privateKey();
        Template changes = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_LABEL, "copy")
                .build();
        long copy = fixture.hsm.objects().copy(session, first, changes);
        fixture.hsm.objects().destroy(session, first);
        assertEquals(64, sign(Ckm.CKM_ECDSA_SHA256, copy).length);
    }
}
