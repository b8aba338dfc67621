// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.nss;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA384Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/** How NSS protects secret attributes: PBES2 with AES-256-CBC, and PBMAC1 (RFC 8018), both keyed by a hash of the password. */
final class NssCipher implements AutoCloseable {
    private static final int MAX_ITERATIONS = 2_000_000;
    private static final int KEY_BITS = 256;
    private static final int BLOCK = 16;

    /** Current NSS writes a salt of this length, and nothing else says that it hashes the password with SHA-384. */
    private static final int SHA384_SALT = 48;

    private final SecretBytes passwordHash;

    /** The structure of both: {@code {{scheme, {key derivation, algorithm}}, data}}. */
    private record Protected(PBKDF2Params derivation, AlgorithmIdentifier algorithm, byte[] data) {}

    NssCipher(byte[] salt, SecretBytes password) {
        Digest digest = salt.length == SHA384_SALT ? new SHA384Digest() : new SHA1Digest();
        digest.update(salt, 0, salt.length);
        passwordHash = SecretBytes.adopt(password.use(bytes -> {
            byte[] hash = new byte[digest.getDigestSize()];
            digest.update(bytes, 0, bytes.length);
            digest.doFinal(hash, 0);
            return hash;
        }));
    }

    /** Whether the password is right, according to the database's check value. */
    boolean opens(byte[] check) {
        return Arrays.equals(decrypt(check).orElse(null), "password-check".getBytes(StandardCharsets.US_ASCII));
    }

    /** Empty if the padding is wrong. */
    Optional<byte[]> decrypt(byte[] encoded) {
        Protected value = parse(encoded, PKCSObjectIdentifiers.id_PBES2, NISTObjectIdentifiers.id_aes256_CBC);
        if (!(value.algorithm.getParameters() instanceof ASN1OctetString iv)) {
            throw damaged();
        }
        byte[] key = key(value.derivation);
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            // NSS stores 14 bytes, and uses them together with their DER header.
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(key, "AES"),
                    new IvParameterSpec(iv.getOctets().length == BLOCK ? iv.getOctets() : iv.getEncoded()));
            return Optional.of(cipher.doFinal(value.data));
        } catch (BadPaddingException e) {
            return Optional.empty();
        } catch (GeneralSecurityException | IOException e) {
            throw damaged();
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** The MAC of a secret attribute covers an object id of zero, its type and its plaintext. */
    boolean verifies(byte[] encoded, long type, byte[] plain) {
        Protected value = parse(encoded, PKCSObjectIdentifiers.id_PBMAC1, PKCSObjectIdentifiers.id_hmacWithSHA256);
        byte[] key = key(value.derivation);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update(ByteBuffer.allocate(Long.BYTES).putLong(type).array());
            return MessageDigest.isEqual(mac.doFinal(plain), value.data);
        } catch (GeneralSecurityException e) {
            throw Fault.GENERAL_ERROR.because("the Java runtime could not use HMAC", e);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private byte[] key(PBKDF2Params derivation) {
        return passwordHash.use(hash -> {
            PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new SHA256Digest());
            generator.init(
                    hash, derivation.getSalt(), derivation.getIterationCount().intValue());
            return ((KeyParameter) generator.generateDerivedParameters(KEY_BITS)).getKey();
        });
    }

    private static Protected parse(byte[] encoded, ASN1ObjectIdentifier scheme, ASN1ObjectIdentifier algorithm) {
        try {
            EncryptedPrivateKeyInfo outer = EncryptedPrivateKeyInfo.getInstance(encoded);
            require(outer.getEncryptionAlgorithm(), scheme);
            ASN1Sequence parts =
                    ASN1Sequence.getInstance(outer.getEncryptionAlgorithm().getParameters());
            PBKDF2Params derivation =
                    PBKDF2Params.getInstance(require(parts.getObjectAt(0), PKCSObjectIdentifiers.id_PBKDF2)
                            .getParameters());
            require(derivation.getPrf(), PKCSObjectIdentifiers.id_hmacWithSHA256);
            int iterations = derivation.getIterationCount().intValueExact();
            if (iterations < 1 || iterations > MAX_ITERATIONS) {
                throw damaged();
            }
            return new Protected(derivation, require(parts.getObjectAt(1), algorithm), outer.getEncryptedData());
        } catch (HsmException e) {
            throw e;
        } catch (RuntimeException e) {
            // Bouncy Castle reports malformed ASN.1 with many kinds of exception.
            throw damaged();
        }
    }

    private static AlgorithmIdentifier require(ASN1Encodable encoded, ASN1ObjectIdentifier expected) {
        AlgorithmIdentifier found = AlgorithmIdentifier.getInstance(encoded);
        if (!found.getAlgorithm().equals(expected)) {
            throw Fault.MECHANISM_INVALID.because("NSS has used the unsupported algorithm " + found.getAlgorithm()
                    + ": export the keys with `pk12util -o`, and use `ferrohsm import pkcs12`");
        }
        return found;
    }

    static HsmException damaged() {
        return Fault.DATA_INVALID.because("the NSS database has a damaged entry");
    }

    @Override
    public void close() {
        passwordHash.close();
    }
}
