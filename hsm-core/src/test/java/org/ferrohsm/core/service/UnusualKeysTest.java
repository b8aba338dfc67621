// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.DSAParams;
import java.security.interfaces.DSAPublicKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.bouncycastle.crypto.agreement.DHStandardGroups;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that old programs and other HSMs have. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnusualKeysTest {
    private static final byte[] DATA = {1, 2, 3};

    private HsmRuntime runtime;
    private Session compat;
    private Session usual;

    @BeforeAll
    void open(@TempDir Path folder) {
        HsmConfig config = TestTokens.withCheapPins(HsmConfig.load(
                Map.of("HOME", folder.toString(), "FERROHSM_STORE", "sqlite:" + folder.resolve("store.db"))));
        long first = TestTokens.create(config, "compat", Profile.COMPAT, "so-1234", "user-1234");
        long second = TestTokens.create(config, "default", Profile.DEFAULT, "so-1234", "user-1234");
        runtime = HsmRuntime.open(config);
        compat = logIn(first);
        usual = logIn(second);
    }

    private Session logIn(long slot) {
        Session session = runtime.sessions().open(runtime.newApplication("the test"), slot, Ckf.CKF_SERIAL_SESSION);
        runtime.sessions().login(session, Cku.CKU_USER, TestTokens.pin("user-1234"));
        return session;
    }

    @AfterAll
    void close() {
        runtime.close();
    }

    @ParameterizedTest
    @CsvSource({
        // A curve, or the bits and the exponent of an RSA key | how default refuses it | whether compat takes it
        "06092b2403030208010108, , true", // brainpoolP256t1
        "06052b81040020, , true", // secp224k1, whose order is longer than its field
        "06092b2403030208010101, CURVE_NOT_SUPPORTED, true", // brainpoolP160r1
        "06052b81040010, CURVE_NOT_SUPPORTED, true", // sect283k1
        "0605672b010407, CURVE_NOT_SUPPORTED, false",
        "512 010001, KEY_SIZE_RANGE, true",
        "384 010001, KEY_SIZE_RANGE, false",
        "1025 010001, KEY_SIZE_RANGE, false",
        "2048 03, ATTRIBUTE_VALUE_INVALID, true",
        "2048 04, ATTRIBUTE_VALUE_INVALID, false"
    })
    void a_refusal_advises_compat_exactly_if_compat_takes_the_key(String key, Fault refusal, boolean compatTakes) {
        String[] parts = key.split(" ", -1);
        MechanismCall call =
                MechanismCall.of(parts.length == 1 ? Ckm.CKM_EC_KEY_PAIR_GEN : Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN);
        Template template = (parts.length == 1
                        ? Template.builder()
                                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex(key))
                        : Template.builder()
                                .put(Cka.CKA_MODULUS_BITS, Long.parseLong(parts[0]))
                                .put(Cka.CKA_PUBLIC_EXPONENT, HexFormat.of().parseHex(parts[1])))
                .build();
        Function<Session, Optional<HsmException>> generating = session -> {
            try {
                runtime.keys().generatePair(session, call, template, Template.EMPTY);
                return Optional.empty();
            } catch (HsmException e) {
                return Optional.of(e);
            }
        };

        assertEquals(compatTakes, generating.apply(compat).isEmpty());
        Optional<HsmException> refused = generating.apply(usual);
        assertEquals(Optional.ofNullable(refusal), refused.map(HsmException::fault));
        refused.ifPresent(
                e -> assertEquals(compatTakes, String.valueOf(e.getMessage()).contains("compat"), e.getMessage()));
    }

    @Test
    void a_search_for_edwards_keys_finds_an_x25519_key_only_by_its_name() {
        Template named = Template.builder().put(Cka.CKA_LABEL, "agreeing").build();
        Template curve = Template.builder()
                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06032b656e"))
                .build();
        long key = runtime.keys()
                .generatePair(usual, MechanismCall.of(Ckm.CKM_EC_MONTGOMERY_KEY_PAIR_GEN), curve, named)
                .privateKey();
        Template edwards =
                Template.builder().put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC_EDWARDS).build();

        assertArrayEquals(
                new long[] {key},
                found(edwards.toBuilder().put(Cka.CKA_LABEL, "agreeing").build()));
        assertArrayEquals(new long[0], found(edwards));
    }

    private long[] found(Template template) {
        runtime.objects().findInit(usual, template);
        long[] handles = runtime.objects().find(usual, 10);
        runtime.objects().findFinal(usual);
        return handles;
    }

    @Test
    void only_compat_verifies_with_a_dsa_key_of_1024_bits() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("DSA");
        generator.initialize(1024);
        KeyPair pair = generator.generateKeyPair();
        Signature signer = Signature.getInstance("SHA1withDSAinP1363Format");
        signer.initSign(pair.getPrivate());
        signer.update(DATA);
        DSAPublicKey key = (DSAPublicKey) pair.getPublic();
        DSAParams group = key.getParams();
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_DSA)
                .put(Cka.CKA_PRIME, group.getP().toByteArray())
                .put(Cka.CKA_SUBPRIME, group.getQ().toByteArray())
                .put(Cka.CKA_BASE, group.getG().toByteArray())
                .put(Cka.CKA_VALUE, key.getY().toByteArray())
                .build();

        runtime.crypto()
                .verifyInit(
                        compat,
                        MechanismCall.of(Ckm.CKM_DSA_SHA1),
                        runtime.objects().create(compat, template));
        runtime.crypto().verify(compat, DATA, signer.sign());

        assertEquals(
                Fault.KEY_SIZE_RANGE,
                assertThrows(HsmException.class, () -> runtime.objects().create(usual, template))
                        .fault());
    }

    @ParameterizedTest
    @ValueSource(longs = {Ckm.CKM_DH_PKCS_KEY_PAIR_GEN, Ckm.CKM_X9_42_DH_KEY_PAIR_GEN, Ckm.CKM_DSA_KEY_PAIR_GEN})
    void only_compat_generates_in_a_group_of_1024_bits(long mechanism) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("DSA");
        generator.initialize(1024);
        DSAParams subgroup = ((DSAPublicKey) generator.generateKeyPair().getPublic()).getParams();
        Template group = mechanism == Ckm.CKM_DH_PKCS_KEY_PAIR_GEN
                ? Template.builder()
                        .put(Cka.CKA_PRIME, DHStandardGroups.rfc2409_1024.getP().toByteArray())
                        .put(Cka.CKA_BASE, new byte[] {2})
                        .build()
                : Template.builder()
                        .put(Cka.CKA_PRIME, subgroup.getP().toByteArray())
                        .put(Cka.CKA_SUBPRIME, subgroup.getQ().toByteArray())
                        .put(Cka.CKA_BASE, subgroup.getG().toByteArray())
                        .build();

        runtime.keys().generatePair(compat, MechanismCall.of(mechanism), group, Template.EMPTY);

        assertEquals(
                Fault.KEY_SIZE_RANGE,
                assertThrows(
                                HsmException.class,
                                () -> runtime.keys()
                                        .generatePair(usual, MechanismCall.of(mechanism), group, Template.EMPTY))
                        .fault());
        assertEquals(
                512, runtime.slots().mechanismInfo(compat.slot(), mechanism).minKeySize());
        assertEquals(
                2048, runtime.slots().mechanismInfo(usual.slot(), mechanism).minKeySize());
    }

    @ParameterizedTest
    @ValueSource(ints = {33, 65, 256})
    void an_rsa_key_with_a_long_public_exponent_signs_and_verifies(int bits) {
        BigInteger exponent = BigInteger.ONE.shiftLeft(bits - 1).nextProbablePrime();
        Template wanted = Template.builder()
                .put(Cka.CKA_MODULUS_BITS, 2048)
                .put(Cka.CKA_PUBLIC_EXPONENT, exponent.toByteArray())
                .build();
        var pair = runtime.keys()
                .generatePair(usual, MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN), wanted, Template.EMPTY);

        runtime.crypto().signInit(usual, MechanismCall.of(Ckm.CKM_RSA_PKCS), pair.privateKey());
        byte[] signature =
                Objects.requireNonNull(runtime.crypto().sign(usual, DATA, 256).bytes());
        runtime.crypto().verifyInit(usual, MechanismCall.of(Ckm.CKM_RSA_PKCS), pair.publicKey());
        runtime.crypto().verify(usual, DATA, signature);

        byte[] modulus = runtime.objects()
                .read(usual, pair.publicKey(), Cka.CKA_MODULUS)
                .get(0)
                .require()
                .asBytes();
        byte[] padded = new BigInteger(1, signature)
                .modPow(exponent, new BigInteger(1, modulus))
                .toByteArray();
        assertArrayEquals(DATA, Arrays.copyOfRange(padded, padded.length - DATA.length, padded.length));
    }

    @ParameterizedTest
    @CsvSource({"512, 65537, false", "2048, 3, false", "1024, 3, false", "1024, 4, false", "1024, 65537, true"})
    void compat_is_advised_only_for_the_keys_of_x9_31_that_it_generates(long bits, long exponent, boolean advised) {
        Template wanted = Template.builder()
                .put(Cka.CKA_MODULUS_BITS, bits)
                .put(Cka.CKA_PUBLIC_EXPONENT, BigInteger.valueOf(exponent).toByteArray())
                .build();
        MechanismCall call = MechanismCall.of(Ckm.CKM_RSA_X9_31_KEY_PAIR_GEN);

        HsmException refusal = assertThrows(
                HsmException.class, () -> runtime.keys().generatePair(usual, call, wanted, Template.EMPTY));

        assertEquals(advised, String.valueOf(refusal.getMessage()).contains("compat"));
    }

    @Test
    void oaep_refuses_a_key_that_is_too_short_for_its_hash() {
        var pair = runtime.keys()
                .generatePair(
                        compat,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_MODULUS_BITS, 512).build(),
                        Template.builder().put(Cka.CKA_DECRYPT, true).build());
        MechanismCall oaep = new MechanismCall(
                Ckm.CKM_RSA_PKCS_OAEP, new OaepParameters(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, 1, new byte[0]));

        HsmException refusal =
                assertThrows(HsmException.class, () -> runtime.crypto().decryptInit(compat, oaep, pair.privateKey()));

        assertEquals(Fault.KEY_SIZE_RANGE, refusal.fault());
    }
}
