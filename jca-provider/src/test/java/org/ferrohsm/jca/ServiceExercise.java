// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.jcajce.spec.UserKeyingMaterialSpec;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.spec.KeyUsage;
import org.jspecify.annotations.Nullable;

/** Uses one service as its callers do, whatever its type. A type that it does not know is a failure. */
final class ServiceExercise {
    private static final byte[] DATA = Arrays.copyOf(new byte[] {1, 2, 3}, 32);

    private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();
    private static final String AES_192_WRAP = "2.16.840.1.101.3.4.1.25";
    private static final int KEY_SIZE = 256;

    /** Seconds each: once is enough, when the provider has been found. */
    private static final Pattern SLOW = Pattern.compile("SLH-DSA-.*S");

    private final Provider provider;
    private final boolean named;
    private final ExercisePairs pairs;

    /** {@code named}: the provider is given as an instance, rather than found by the JCA. */
    ServiceExercise(Provider provider, boolean named, ExercisePairs pairs) {
        this.provider = provider;
        this.named = named;
        this.pairs = pairs;
    }

    void run(Provider.Service service) throws GeneralSecurityException {
        String name = service.getAlgorithm();
        switch (service.getType()) {
            case "Signature" -> signature(name);
            case "Cipher" -> cipher(name);
            case "Mac" -> mac(name);
            case "KeyAgreement" -> agreement(name);
            case "KeyPairGenerator" -> {
                KeyPair pair = SLOW.matcher(name).matches()
                        ? pairs.opaque(name)
                        : KeyPairGenerator.getInstance(name, provider).generateKeyPair();
                assertInstanceOf(OpaqueKey.class, pair.getPrivate());
            }
            case "KeyGenerator" -> {
                if (name.startsWith("ML-KEM")) {
                    new KemExercise(provider, pairs).generate(name);
                } else {
                    assertInstanceOf(
                            OpaqueKey.class,
                            KeyGenerator.getInstance(name, provider).generateKey());
                }
            }
            case "KEM" -> new KemExercise(provider, pairs).encapsulate(name, named);
            case "KDF" -> new KdfExercise(provider).derive(name, named);
            case "KeyFactory" -> keyFactory(name);
            case "SecretKeyFactory" -> {
                if (name.startsWith("PBKDF2")) {
                    new PasswordExercise(provider).derive(name);
                } else {
                    assertInstanceOf(
                            OpaqueKey.class,
                            SecretKeyFactory.getInstance(name, provider).generateSecret(new SecretKeySpec(DATA, name)));
                }
            }
            case "MessageDigest" ->
                assertArrayEquals(
                        MessageDigest.getInstance(name, "SUN").digest(DATA),
                        MessageDigest.getInstance(name, provider).digest(DATA));
            case "AlgorithmParameters" ->
                assertEquals(
                        name, AlgorithmParameters.getInstance(name, provider).getAlgorithm());
            case "SecureRandom" -> {
                byte[] random = new byte[32];
                SecureRandom.getInstance(name, provider).nextBytes(random);
                assertTrue(!Arrays.equals(new byte[32], random));
            }
            case "KeyStore" ->
                assertEquals(name, KeyStore.getInstance(name, provider).getType());
            default -> throw new GeneralSecurityException("no exercise for a service of this type");
        }
    }

    /** Gives the service a key of somebody else. */
    void offerForeignKey(Provider.Service service) throws GeneralSecurityException {
        String name = service.getAlgorithm();
        Key secret = new SecretKeySpec(DATA, "AES");
        switch (service.getType()) {
            case "Signature" -> {
                Signature signature = Signature.getInstance(name, provider);
                KeyPair foreign = pairs.software(kindOfSignature(name));
                assertThrows(InvalidKeyException.class, () -> signature.initSign(foreign.getPrivate()));
            }
            case "Cipher" -> {
                Cipher cipher = Cipher.getInstance(name, provider);
                Key foreign = name.startsWith("RSA") ? pairs.software("RSA").getPrivate() : secret;
                int mode = name.contains("/KW") ? Cipher.UNWRAP_MODE : Cipher.DECRYPT_MODE;
                assertThrows(InvalidKeyException.class, () -> cipher.init(mode, foreign, parameters(name)));
            }
            case "Mac" -> {
                Mac mac = Mac.getInstance(name, provider);
                assertThrows(InvalidKeyException.class, () -> mac.init(secret));
            }
            case "KeyAgreement" -> {
                KeyAgreement agreement = KeyAgreement.getInstance(name, provider);
                KeyPair foreign = pairs.software(kindOfAgreement(name));
                assertThrows(InvalidKeyException.class, () -> agreement.init(foreign.getPrivate()));
            }
            case "KEM" -> new KemExercise(provider, pairs).offerForeignKey(name);
            case "KDF" -> new KdfExercise(provider).offerForeignKey(name);
            default -> {}
        }
    }

    private void signature(String name) throws GeneralSecurityException {
        KeyPair pair = pairs.opaque(kindOfSignature(name));
        Signature signature = named ? Signature.getInstance(name, provider) : Signature.getInstance(name);
        signature.initSign(pair.getPrivate());
        assertSame(provider, signature.getProvider());
        if (!named && SLOW.matcher(name).matches()) {
            return;
        }
        if (name.equals("RSASSA-PSS")) {
            signature.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        signature.update(DATA);
        byte[] signed = signature.sign();
        Signature verifier = Signature.getInstance(name, provider);
        verifier.initVerify(pair.getPublic());
        if (name.equals("RSASSA-PSS")) {
            verifier.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        verifier.update(DATA);
        assertTrue(verifier.verify(signed));
        verifier.update(Arrays.copyOf(new byte[] {3, 2, 1}, 32));
        assertTrue(!verifier.verify(signed));
    }

    private static String kindOfSignature(String name) {
        if (name.contains("ECDSA")) {
            return "EC";
        }
        if (name.contains("withDSA")) {
            return "DSA";
        }
        return name.contains("RSA") ? "RSA" : name;
    }

    private void cipher(String name) throws GeneralSecurityException {
        Cipher cipher = named ? Cipher.getInstance(name, provider) : Cipher.getInstance(name);
        if (name.startsWith("RSA")) {
            KeyPair pair = pairs.opaque("RSA");
            Cipher outward = Cipher.getInstance(name, provider);
            outward.init(Cipher.ENCRYPT_MODE, pair.getPublic());
            cipher.init(Cipher.DECRYPT_MODE, pair.getPrivate(), outward.getParameters());
            assertSame(provider, cipher.getProvider());
            assertArrayEquals(DATA, cipher.doFinal(outward.doFinal(DATA)));
        } else if (name.contains("/KW")) {
            SecretKey key = secret("AES", sizeIn(name), KeyUsage.WRAP, KeyUsage.UNWRAP);
            cipher.init(Cipher.WRAP_MODE, key);
            assertSame(provider, cipher.getProvider());
            byte[] wrapped = cipher.wrap(new SecretKeySpec(DATA, 0, sizeIn(name) / 8, "AES"));
            cipher.init(Cipher.UNWRAP_MODE, key);
            assertInstanceOf(OpaqueKey.class, cipher.unwrap(wrapped, "AES", Cipher.SECRET_KEY));
        } else {
            String kind = name.startsWith("ChaCha20") ? "ChaCha20" : "AES";
            SecretKey key = secret(kind, sizeIn(name), KeyUsage.ENCRYPT, KeyUsage.DECRYPT);
            cipher.init(Cipher.ENCRYPT_MODE, key, parameters(name));
            assertSame(provider, cipher.getProvider());
            byte[] head = cipher.update(DATA, 0, 16);
            byte[] tail = cipher.doFinal(DATA, 16, 16);
            byte[] whole =
                    Arrays.copyOf(head == null ? new byte[0] : head, (head == null ? 0 : head.length) + tail.length);
            System.arraycopy(tail, 0, whole, whole.length - tail.length, tail.length);
            cipher.init(Cipher.DECRYPT_MODE, key, parameters(name));
            assertArrayEquals(DATA, cipher.doFinal(whole));
        }
    }

    private static @Nullable AlgorithmParameterSpec parameters(String transformation) {
        if (transformation.contains("GCM") || transformation.contains("CCM")) {
            return new GCMParameterSpec(128, DATA, 0, 12);
        }
        return transformation.contains("ECB") || transformation.contains("/KW")
                ? null
                : new IvParameterSpec(DATA, 0, transformation.startsWith("ChaCha20") ? 12 : 16);
    }

    private void mac(String name) throws GeneralSecurityException {
        Mac mac = named ? Mac.getInstance(name, provider) : Mac.getInstance(name);
        mac.init(secret(name.startsWith("Hmac") ? name : "AES", KEY_SIZE, KeyUsage.SIGN, KeyUsage.VERIFY));
        assertSame(provider, mac.getProvider());
        byte[] first = mac.doFinal(DATA);
        assertEquals(mac.getMacLength(), first.length);
        mac.update(DATA);
        assertArrayEquals(first, mac.doFinal());
    }

    private void agreement(String name) throws GeneralSecurityException {
        String kind = kindOfAgreement(name);
        KeyAgreement agreement = named ? KeyAgreement.getInstance(name, provider) : KeyAgreement.getInstance(name);
        KeyPair theirs = pairs.software(kind);
        KeyPair mine = pairs.opaque(kind);
        agreement.init(mine.getPrivate());
        assertSame(provider, agreement.getProvider());
        agreement.doPhase(theirs.getPublic(), true);
        if (name.endsWith("KDF")) {
            UserKeyingMaterialSpec info = new UserKeyingMaterialSpec(DATA);
            agreement.init(mine.getPrivate(), info);
            agreement.doPhase(theirs.getPublic(), true);
            KeyAgreement sender = KeyAgreement.getInstance(name, BOUNCY_CASTLE);
            sender.init(theirs.getPrivate(), info);
            sender.doPhase(mine.getPublic(), true);
            assertEquals(sender.generateSecret(AES_192_WRAP), agreement.generateSecret(AES_192_WRAP));
            return;
        }
        KeyAgreement other = KeyAgreement.getInstance(name, name.equals("DH") ? "SunJCE" : "SunEC");
        other.init(theirs.getPrivate());
        other.doPhase(mine.getPublic(), true);
        assertArrayEquals(other.generateSecret(), agreement.generateSecret());
    }

    private static String kindOfAgreement(String name) {
        return name.startsWith("EC") ? "EC" : name.replaceFirst("with.*", "");
    }

    private void keyFactory(String name) throws GeneralSecurityException {
        KeyPair software = pairs.software(name);
        KeyFactory factory = KeyFactory.getInstance(name, provider);
        assertInstanceOf(
                OpaqueKey.class,
                factory.generatePrivate(
                        new PKCS8EncodedKeySpec(software.getPrivate().getEncoded())));
        assertArrayEquals(
                software.getPublic().getEncoded(),
                factory.translateKey(software.getPublic()).getEncoded());
    }

    /** AES_128/GCM/NoPadding and its like take keys of that size only. */
    private static int sizeIn(String transformation) {
        return transformation.startsWith("AES_") ? Integer.parseInt(transformation, 4, 7, 10) : KEY_SIZE;
    }

    private SecretKey secret(String kind, int bits, KeyUsage first, KeyUsage... more) throws GeneralSecurityException {
        KeyGenerator generator = KeyGenerator.getInstance(kind, provider);
        generator.init(FerroKeySpec.builder()
                .session()
                .keySize(bits)
                .usages(first, more)
                .build());
        return generator.generateKey();
    }
}
