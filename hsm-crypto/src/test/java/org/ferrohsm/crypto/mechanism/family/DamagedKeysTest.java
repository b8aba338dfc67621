// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.math.ec.ECPoint;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.object.HsmObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Private keys whose parts disagree, as attributes and in PKCS#8. */
@Tag("one-jdk")
@Tag("slow")
class DamagedKeysTest {
    private static final MechanismTable TABLE = Families.table(new Engines());
    private static final String OTHER_PUBLIC_KEY = "does not match the public key";

    /** The bytes from {@code free} on are a seed from which nothing else in the key follows: z, K or SK.prf. */
    @ParameterizedTest
    @CsvSource({
        "ML_KEM, 1, 1600, 32", "ML_KEM, 2, 2368, 32", "ML_KEM, 3, 3136, 32",
        "ML_DSA, 1, 32, 32", "ML_DSA, 2, 32, 32", "ML_DSA, 3, 32, 32",
        "SLH_DSA, 3, 16, 16", "SLH_DSA, 8, 24, 24"
    })
    void one_wrong_bit_in_an_expanded_key_is_refused(String algorithm, long set, int free, int freeLength) {
        long type = VectorNumbers.of("CKK_" + algorithm);
        NewKeyPair pair = generate(algorithm, set);
        byte[] value = Objects.requireNonNull(pair.privateKey().secrets().get(Cka.CKA_VALUE))
                .use(byte[]::clone);
        HsmObject intact = create(type, set, value);
        assertArrayEquals(pair.publicKey().attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO), parse(type, serialise(intact)));

        Random random = new Random(set);
        for (int at = 0; at < value.length; at += Math.max(7, value.length / 60)) {
            if (at < free || at >= free + freeLength) {
                byte[] damaged = value.clone();
                damaged[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                assertRefused(Fault.ATTRIBUTE_VALUE_INVALID, "is damaged", () -> create(type, set, damaged));
            }
        }
        byte[] file = serialise(intact);
        file[file.length - value.length] ^= 1;
        assertRefused(Fault.WRAPPED_KEY_INVALID, "is damaged", () -> parse(type, file));
    }

    @ParameterizedTest
    @CsvSource({"ML_KEM, 1", "ML_DSA, 1", "SLH_DSA, 3"})
    void a_post_quantum_key_must_match_the_public_key_of_version_2(String algorithm, long set) throws IOException {
        long type = VectorNumbers.of("CKK_" + algorithm);
        NewKeyPair pair = generate(algorithm, set);
        checkVersion2(
                type,
                serialise(TestKeys.object(Cko.CKO_PRIVATE_KEY, type, pair.privateKey())),
                pair.publicKey().attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
    }

    @ParameterizedTest
    @CsvSource({
        "RSA, CKK_RSA", "EC, CKK_EC", "DSA, CKK_DSA", "DH, CKK_DH",
        "Ed25519, CKK_EC_EDWARDS", "Ed448, CKK_EC_EDWARDS", "X25519, CKK_EC_MONTGOMERY", "X448, CKK_EC_MONTGOMERY"
    })
    void a_key_from_java_must_match_the_public_key_of_version_2(String algorithm, String type)
            throws GeneralSecurityException, IOException {
        KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        checkVersion2(
                VectorNumbers.of(type),
                pair.getPrivate().getEncoded(),
                pair.getPublic().getEncoded());
    }

    @ParameterizedTest
    @ValueSource(strings = {"secp256r1", "secp521r1", "brainpoolP256r1", "sect283k1"})
    void an_ec_key_must_match_its_point_in_every_form_and_name_one_curve(String name) throws IOException {
        ASN1ObjectIdentifier curve = ECNamedCurveTable.getOID(name);
        ECPoint point = ECNamedCurveTable.getByName(name)
                .getG()
                .multiply(BigInteger.TEN)
                .normalize();
        byte[] hybrid = point.getEncoded(false);
        hybrid[0] += point.getEncoded(true)[0];
        for (byte[] form : new byte[][] {point.getEncoded(false), point.getEncoded(true), hybrid}) {
            parse(Ckk.CKK_EC, sec1(curve, BigInteger.TEN, form, curve));
            byte[] otherScalar = sec1(curve, BigInteger.TWO, form, curve);
            assertRefused(Fault.WRAPPED_KEY_INVALID, OTHER_PUBLIC_KEY, () -> parse(Ckk.CKK_EC, otherScalar));
        }
        for (byte[] form : new byte[][] {point.negate().getEncoded(true), {0}, {}}) {
            byte[] otherPoint = sec1(curve, BigInteger.TEN, form, curve);
            assertRefused(Fault.WRAPPED_KEY_INVALID, OTHER_PUBLIC_KEY, () -> parse(Ckk.CKK_EC, otherPoint));
        }
        byte[] twoCurves = sec1(curve, BigInteger.TEN, hybrid, ECNamedCurveTable.getOID("secp256k1"));
        assertRefused(Fault.WRAPPED_KEY_INVALID, "two different curves", () -> parse(Ckk.CKK_EC, twoCurves));
    }

    @Test
    void one_wrong_bit_in_any_number_of_an_rsa_file_is_refused() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        byte[] file = generator.generateKeyPair().getPrivate().getEncoded();
        for (int at = file.length - 1; at > 40; at -= 16) {
            byte[] damaged = file.clone();
            damaged[at] ^= 2;
            assertRefused(Fault.WRAPPED_KEY_INVALID, "", () -> parse(Ckk.CKK_RSA, damaged));
        }
    }

    /** With the tag of the standard, and the explicit one of some libraries. */
    private static void checkVersion2(long type, byte[] pkcs8, byte[] publicKeyInfo) throws IOException {
        byte[] own = SubjectPublicKeyInfo.getInstance(publicKeyInfo)
                .getPublicKeyData()
                .getOctets();
        byte[] other = own.clone();
        other[other.length - 1] ^= 2;
        PrivateKeyInfo key = PrivateKeyInfo.getInstance(pkcs8);
        for (byte[] publicKey : new byte[][] {own, other}) {
            for (byte[] field :
                    new byte[][] {Der.element(0x81, new byte[1], publicKey), Der.element(0xa1, Der.bitString(publicKey))
                    }) {
                byte[] file = Der.element(
                        Der.SEQUENCE,
                        Der.integer(BigInteger.ONE),
                        key.getPrivateKeyAlgorithm().getEncoded(),
                        key.getPrivateKey().getEncoded(),
                        Der.element(0xa0),
                        field);
                if (Arrays.equals(publicKey, own)) {
                    parse(type, file);
                } else {
                    assertRefused(Fault.WRAPPED_KEY_INVALID, OTHER_PUBLIC_KEY, () -> parse(type, file));
                }
            }
        }
    }

    private static byte[] sec1(ASN1ObjectIdentifier curve, BigInteger scalar, byte[] point, ASN1ObjectIdentifier inner)
            throws IOException {
        return new PrivateKeyInfo(
                        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve),
                        new ECPrivateKey(256, scalar, new DERBitString(point), inner))
                .getEncoded();
    }

    private static NewKeyPair generate(String algorithm, long set) {
        return Objects.requireNonNull(TABLE.require(VectorNumbers.of("CKM_" + algorithm + "_KEY_PAIR_GEN"))
                        .keyPairMaker())
                .make(
                        Template.builder().put(Cka.CKA_PARAMETER_SET, set).build(),
                        Template.EMPTY,
                        NoParameters.INSTANCE);
    }

    private static HsmObject create(long type, long set, byte[] value) {
        return VectorRunner.bringIn(
                TABLE,
                Cko.CKO_PRIVATE_KEY,
                type,
                AttributeSet.builder()
                        .put(Cka.CKA_PARAMETER_SET, set)
                        .put(Cka.CKA_VALUE, value)
                        .build());
    }

    private static byte[] serialise(HsmObject key) {
        return TABLE.codec(key.keyType()).serialise(key).use(byte[]::clone);
    }

    /** Returns the public key. */
    private static byte[] parse(long type, byte[] pkcs8) {
        return TABLE.codec(type)
                .parse(Cko.CKO_PRIVATE_KEY, SecretBytes.copyOf(pkcs8))
                .attributes()
                .bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }

    private static void assertRefused(Fault fault, String cause, Executable call) {
        HsmException refusal = assertThrows(HsmException.class, call);
        assertEquals(fault, refusal.fault());
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal.getMessage());
    }
}
