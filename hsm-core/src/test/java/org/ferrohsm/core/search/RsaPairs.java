// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;

/** RSA pairs, which take too long to make for each token anew. */
final class RsaPairs {
    private static final List<RSAPrivateCrtKey> MADE = new ArrayList<>();

    private RsaPairs() {}

    /** Brings a pair in, the same for each number, of which the public half wraps. */
    static KeyPairHandles create(World world, int number, Template.Builder privateUses) {
        RSAPrivateCrtKey key = pair(number);
        Template.Builder open = World.uses(Cka.CKA_TOKEN, Cka.CKA_WRAP)
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_ENCRYPT, false)
                .put(Cka.CKA_VERIFY, false);
        Template.Builder half = privateUses
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_PRIVATE_EXPONENT, bytes(key.getPrivateExponent()))
                .put(Cka.CKA_PRIME_1, bytes(key.getPrimeP()))
                .put(Cka.CKA_PRIME_2, bytes(key.getPrimeQ()))
                .put(Cka.CKA_EXPONENT_1, bytes(key.getPrimeExponentP()))
                .put(Cka.CKA_EXPONENT_2, bytes(key.getPrimeExponentQ()))
                .put(Cka.CKA_COEFFICIENT, bytes(key.getCrtCoefficient()));
        return new KeyPairHandles(created(world, key, open), created(world, key, half));
    }

    private static long created(World world, RSAPrivateCrtKey key, Template.Builder template) {
        return world.hsm
                .objects()
                .create(
                        world.session,
                        template.put(Cka.CKA_KEY_TYPE, Ckk.CKK_RSA)
                                .put(Cka.CKA_MODULUS, bytes(key.getModulus()))
                                .put(Cka.CKA_PUBLIC_EXPONENT, bytes(key.getPublicExponent()))
                                .build());
    }

    private static synchronized RSAPrivateCrtKey pair(int number) {
        while (MADE.size() <= number) {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(2048);
                MADE.add((RSAPrivateCrtKey) generator.generateKeyPair().getPrivate());
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
        return MADE.get(number);
    }

    /** By RSAES-OAEP with SHA-256. */
    static byte[] encrypted(int number, byte[] key) {
        RSAPrivateCrtKey pair = pair(number);
        try {
            Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding", "SunJCE");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    KeyFactory.getInstance("RSA")
                            .generatePublic(new RSAPublicKeySpec(pair.getModulus(), pair.getPublicExponent())),
                    new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
            return cipher.doFinal(key);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** PKCS #1 v1.5 of the SHA-256 of data. */
    static byte[] signature(int number, byte[] data) {
        return power(number, padded(data));
    }

    /** The padded digest (RFC 8017 section 9.2), as long as the modulus. */
    static byte[] padded(byte[] data) {
        byte[] info = HexFormat.of().parseHex("003031300d060960864801650304020105000420");
        byte[] padded = new byte[256];
        Arrays.fill(padded, (byte) 0xff);
        padded[0] = 0;
        padded[1] = 1;
        System.arraycopy(info, 0, padded, padded.length - 32 - info.length, info.length);
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(data);
            System.arraycopy(digest, 0, padded, padded.length - digest.length, digest.length);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        return padded;
    }

    private static byte[] power(int number, byte[] padded) {
        RSAPrivateCrtKey key = pair(number);
        byte[] power = bytes(new BigInteger(1, padded).modPow(key.getPrivateExponent(), key.getModulus()));
        byte[] whole = new byte[padded.length];
        System.arraycopy(power, 0, whole, whole.length - power.length, power.length);
        return whole;
    }

    private static byte[] bytes(BigInteger number) {
        byte[] signed = number.toByteArray();
        return signed[0] == 0 ? Arrays.copyOfRange(signed, 1, signed.length) : signed;
    }
}
