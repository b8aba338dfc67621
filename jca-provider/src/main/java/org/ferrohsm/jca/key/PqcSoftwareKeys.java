// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyFactorySpi;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;

/**
 * Software keys of ML-DSA, SLH-DSA and ML-KEM out of their encodings, on platforms that have none, and on those whose own
 * factory does not read every form of private key. Public keys are the platform's if it has such.
 */
final class PqcSoftwareKeys extends KeyFactorySpi {
    private final String algorithm;

    private PqcSoftwareKeys(String algorithm) {
        this.algorithm = algorithm;
    }

    /** A factory for a family or a parameter set; empty if {@code algorithm} is neither. */
    static Optional<KeyFactory> factory(String algorithm) {
        return KeyKind.ofPair(algorithm).filter(KeyKind::hasParameterSets).map(kind -> new Factory(algorithm));
    }

    @Override
    protected PublicKey engineGeneratePublic(KeySpec spec) throws InvalidKeySpecException {
        if (!(spec instanceof X509EncodedKeySpec x509)) {
            throw new InvalidKeySpecException("use an X509EncodedKeySpec for a public key");
        }
        PqcEncoding read = PqcEncoding.ofInfo(x509.getEncoded());
        ParameterSet set = checked(read.set());
        Optional<KeyFactory> platform = Platform.find(set.kind().algorithm());
        return platform.isPresent()
                ? platform.get().generatePublic(new X509EncodedKeySpec(read.info()))
                : new PqcPublicKey(set, read.info());
    }

    @Override
    protected PrivateKey engineGeneratePrivate(KeySpec spec) throws InvalidKeySpecException {
        if (!(spec instanceof PKCS8EncodedKeySpec pkcs8)) {
            throw new InvalidKeySpecException("use a PKCS8EncodedKeySpec to import a private key");
        }
        byte[] encoded = pkcs8.getEncoded();
        PqcEncoding read = PqcEncoding.ofPrivateInfo(encoded);
        read.wipe();
        return new Encoded(checked(read.set()), encoded);
    }

    @Override
    protected <T extends KeySpec> T engineGetKeySpec(Key key, Class<T> wanted) throws InvalidKeySpecException {
        byte[] encoded = key instanceof PublicKey ? key.getEncoded() : null;
        if (encoded == null || !wanted.isAssignableFrom(X509EncodedKeySpec.class)) {
            throw new InvalidKeySpecException("a public key can only be converted to an X509EncodedKeySpec");
        }
        return wanted.cast(new X509EncodedKeySpec(encoded));
    }

    @Override
    protected Key engineTranslateKey(Key key) throws InvalidKeyException {
        byte[] encoded = key instanceof PublicKey ? key.getEncoded() : null;
        if (encoded == null) {
            throw new InvalidKeyException("expected a public key that has an encoding");
        }
        try {
            return engineGeneratePublic(new X509EncodedKeySpec(encoded));
        } catch (InvalidKeySpecException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    private ParameterSet checked(ParameterSet set) throws InvalidKeySpecException {
        if (KeyKind.ofPair(algorithm).filter(set.kind()::equals).isEmpty()
                || ParameterSet.ofName(algorithm).filter(named -> named != set).isPresent()) {
            throw new InvalidKeySpecException("the key is for " + set.jcaName() + ", not for " + algorithm);
        }
        return set;
    }

    private static final class Factory extends KeyFactory {
        Factory(String algorithm) {
            super(new PqcSoftwareKeys(algorithm), null, algorithm);
        }
    }

    /** A private key on its way into the token. */
    private static final class Encoded implements PrivateKey {
        private static final long serialVersionUID = 1L;

        private final ParameterSet set;
        private final byte[] bytes;

        Encoded(ParameterSet set, byte[] bytes) {
            this.set = set;
            this.bytes = bytes;
        }

        @Override
        public String getAlgorithm() {
            return set.jcaName();
        }

        @Override
        public String getFormat() {
            return "PKCS#8";
        }

        @Override
        public byte[] getEncoded() {
            return bytes.clone();
        }
    }
}
