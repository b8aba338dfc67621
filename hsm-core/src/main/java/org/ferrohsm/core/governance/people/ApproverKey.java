// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.primitive.EncryptedPkcs8;

/** An approver's Ed25519 key pair, loaded from a key file that is encrypted under the approver's passphrase. */
public final class ApproverKey {
    /** The bytes that precede an Ed25519 key in a SubjectPublicKeyInfo (RFC 8410). */
    private static final byte[] SPKI = HexFormat.of().parseHex("302a300506032b6570032100");

    private static final String PRIVATE = "ENCRYPTED PRIVATE KEY";
    private static final String PUBLIC = "PUBLIC KEY";

    private final Engines engines;
    private final PrivateKey key;
    private final byte[] publicKey;

    private ApproverKey(Engines engines, PrivateKey key, byte[] publicKey) {
        this.engines = engines;
        this.key = key;
        this.publicKey = publicKey;
    }

    /**
     * The PEM files of a new key pair. {@code secret} has the encrypted private key followed by the public key, and
     * {@code open} has only the public key.
     */
    public record Files(String secret, String open) {}

    /** Generates a key pair, and encrypts its private key under the passphrase. */
    public static Files generate(Engines engines, SecretBytes passphrase) {
        KeyPair pair = engines.keyPairGenerator("Ed25519").generateKeyPair();
        byte[] pkcs8 = pair.getPrivate().getEncoded();
        try {
            String open = PemBlock.write(PUBLIC, pair.getPublic().getEncoded());
            return new Files(
                    PemBlock.write(PRIVATE, EncryptedPkcs8.seal(pkcs8, passphrase, engines.random())) + open, open);
        } finally {
            Arrays.fill(pkcs8, (byte) 0);
        }
    }

    /**
     * Decrypts a key file that {@link #generate} has made.
     *
     * @throws HsmException PIN_INCORRECT if the passphrase is wrong; DATA_INVALID if the text is not such a file
     */
    public static ApproverKey open(Engines engines, String file, SecretBytes passphrase) {
        byte[] pkcs8 = EncryptedPkcs8.open(block(file, PRIVATE), passphrase);
        try {
            PrivateKey key = engines.keyFactory("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            return new ApproverKey(engines, key, publicKey(file));
        } catch (GeneralSecurityException e) {
            throw Fault.DATA_INVALID.because("this is not an Ed25519 key", e);
        } finally {
            Arrays.fill(pkcs8, (byte) 0);
        }
    }

    /**
     * Reads the 32-byte public key from a PEM file.
     *
     * @throws HsmException DATA_INVALID if the file has no Ed25519 public key, or several different keys
     */
    public static byte[] publicKey(String file) {
        byte[] spki = block(file, PUBLIC);
        if (spki.length != SPKI.length + Approver.KEY_LENGTH
                || !Arrays.equals(Arrays.copyOf(spki, SPKI.length), SPKI)) {
            throw Fault.DATA_INVALID.because("this is not an Ed25519 public key");
        }
        return Arrays.copyOfRange(spki, SPKI.length, spki.length);
    }

    /** Returns the 32-byte public key. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    /** Signs a message, and returns the 64-byte signature. */
    public byte[] sign(byte[] message) {
        try {
            Signature signature = engines.signature("Ed25519");
            signature.initSign(key);
            signature.update(message);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw Fault.FUNCTION_FAILED.because("the approver's key cannot sign", e);
        }
    }

    /** Whether {@code signed} is a valid Ed25519 signature of the message under a 32-byte public key. */
    public static boolean verifies(Engines engines, byte[] publicKey, byte[] message, byte[] signed) {
        try {
            Signature signature = engines.signature("Ed25519");
            signature.initVerify(
                    engines.keyFactory("Ed25519").generatePublic(new X509EncodedKeySpec(publicKeyInfo(publicKey))));
            signature.update(message);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    static byte[] publicKeyInfo(byte[] publicKey) {
        return ByteBuffer.allocate(SPKI.length + publicKey.length)
                .put(SPKI)
                .put(publicKey)
                .array();
    }

    private static byte[] block(String file, String kind) {
        List<PemBlock> found = PemBlock.read(file, "the file").stream()
                .filter(block -> block.type().equals(kind))
                .toList();
        if (found.isEmpty()) {
            throw Fault.DATA_INVALID.because("the file has no " + kind);
        }
        if (!found.stream()
                .allMatch(block -> Arrays.equals(block.content(), found.get(0).content()))) {
            throw Fault.DATA_INVALID.because("the file has more than one " + kind + ": save each in a file of its own");
        }
        return found.get(0).content();
    }
}
