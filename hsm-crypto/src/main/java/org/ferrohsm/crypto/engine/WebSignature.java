// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Jwk;

/** The signature algorithms of JWT issuers and passkeys, by their JOSE names. ECDSA signatures are DER here. */
public enum WebSignature {
    ES256("P-256", "EC", "SHA256withECDSA", Ckm.CKM_ECDSA_SHA256),
    EdDSA("Ed25519", "Ed25519", "Ed25519", Ckm.CKM_EDDSA),
    RS256("RSA", "RSA", "SHA256withRSA", Ckm.CKM_SHA256_RSA_PKCS);

    private static final int RSA_BITS = 2048;
    private static final int BITS_PER_BASE64_DIGIT = 6;

    private final String kind;
    private final String keyAlgorithm;
    private final String algorithm;
    private final long mechanism;

    WebSignature(String kind, String keyAlgorithm, String algorithm, long mechanism) {
        this.kind = kind;
        this.keyAlgorithm = keyAlgorithm;
        this.algorithm = algorithm;
        this.mechanism = mechanism;
    }

    /** The algorithm for a SubjectPublicKeyInfo; empty for other curves and for short RSA keys. */
    public static Optional<WebSignature> of(byte[] publicKey) {
        Map<String, String> jwk = Jwk.members(publicKey);
        String kind = jwk.getOrDefault("n", "").length() * BITS_PER_BASE64_DIGIT >= RSA_BITS ? "RSA" : jwk.get("crv");
        return Arrays.stream(values()).filter(each -> each.kind.equals(kind)).findFirst();
    }

    /** The CKM_* that audit records name. */
    public long mechanism() {
        return mechanism;
    }

    public KeyPair generate(Engines engines) {
        KeyPairGenerator generator = engines.keyPairGenerator(keyAlgorithm);
        if (this != EdDSA) {
            generator.initialize(this == RS256 ? RSA_BITS : 256, engines.random());
        }
        return generator.generateKeyPair();
    }

    /** Opens a private key; {@code pkcs8} stays the caller's to wipe. */
    public PrivateKey open(Engines engines, byte[] pkcs8) {
        try {
            return engines.keyFactory(keyAlgorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException e) {
            throw Fault.DEVICE_ERROR.because("a key for " + this + " is damaged", e);
        }
    }

    public byte[] sign(Engines engines, PrivateKey key, byte[] message) {
        try {
            Signature signer = engines.signature(algorithm);
            signer.initSign(key);
            signer.update(message);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw Fault.FUNCTION_FAILED.because("cannot sign with " + this, e);
        }
    }

    public boolean verifies(Engines engines, byte[] publicKey, byte[] message, byte[] signature) {
        try {
            Signature verifier = engines.signature(algorithm);
            verifier.initVerify(engines.keyFactory(keyAlgorithm).generatePublic(new X509EncodedKeySpec(publicKey)));
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
