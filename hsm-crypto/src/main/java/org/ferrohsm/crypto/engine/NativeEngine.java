// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.nio.file.Path;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.util.Arrays;

/**
 * ML-KEM and ML-DSA from AWS-LC and SLH-DSA from OpenSSL, in libferrohsm-pq.so. It is a provider without JCA services, so
 * that it is loaded and reported like the other sources. The library checks every length, and wipes its copies.
 */
final class NativeEngine extends Provider implements MlDsaEngine, MlKemEngine, SlhDsaEngine {
    private static final long serialVersionUID = 1L;
    private static final String LIBRARY = "libferrohsm-pq.so";

    private NativeEngine() {
        super(LIBRARY, sources(), "ML-KEM, ML-DSA and SLH-DSA");
    }

    /** Throws UnsatisfiedLinkError if the library is missing, or belongs to another class loader. */
    static NativeEngine load() throws NoSuchProviderException {
        String folder = System.getProperty("ferrohsm.native.dir");
        if (folder == null) {
            throw new NoSuchProviderException("ferrohsm.native.dir does not name the folder of " + LIBRARY);
        }
        System.load(Path.of(folder, LIBRARY).toAbsolutePath().toString());
        return new NativeEngine();
    }

    @Override
    public EncodedPair generate(MlDsaEngine.Parameters set, byte[] seed) {
        EncodedPair pair = new EncodedPair(new byte[set.privateLength], new byte[set.publicLength]);
        require(mlDsaGenerate(set.number, seed, pair.privateKey(), pair.publicKey()), "the seed gives no key");
        return pair;
    }

    @Override
    public byte[] sign(MlDsaEngine.Parameters set, byte[] privateKey, byte[] mu, byte[] random) {
        byte[] signature = new byte[set.signatureLength];
        require(mlDsaSign(set.number, privateKey, mu, random, signature), "the private key cannot sign");
        return signature;
    }

    @Override
    public boolean verify(MlDsaEngine.Parameters set, byte[] publicKey, byte[] mu, byte[] signature) {
        return mlDsaVerify(set.number, publicKey, mu, signature);
    }

    @Override
    public EncodedPair generate(MlKemEngine.Parameters set, byte[] seed) {
        EncodedPair pair = new EncodedPair(new byte[set.privateLength], new byte[set.publicLength]);
        require(mlKemGenerate(set.number, seed, pair.privateKey(), pair.publicKey()), "the seed gives no key");
        return pair;
    }

    @Override
    public Encapsulated encapsulate(MlKemEngine.Parameters set, byte[] publicKey, byte[] random) {
        Encapsulated made = new Encapsulated(new byte[SECRET_LENGTH], new byte[set.ciphertextLength]);
        require(
                mlKemEncapsulate(set.number, publicKey, random, made.secret(), made.ciphertext()),
                "a coefficient of the public key is out of range");
        return made;
    }

    @Override
    public byte[] decapsulate(MlKemEngine.Parameters set, byte[] privateKey, byte[] ciphertext) {
        byte[] secret = new byte[SECRET_LENGTH];
        require(
                mlKemDecapsulate(set.number, privateKey, ciphertext, secret),
                "the public key hash in the private key does not match");
        return secret;
    }

    @Override
    public EncodedPair generate(SlhDsaEngine.Parameters set, byte[] seed) {
        byte[] key = new byte[4 * set.n];
        require(slhDsaGenerate(set.standardName, seed, key), "the seed gives no key");
        return new EncodedPair(key, Arrays.copyOfRange(key, 2 * set.n, key.length));
    }

    @Override
    public byte[] sign(SlhDsaEngine.Parameters set, byte[] privateKey, byte[] prefix, byte[] message, byte[] random) {
        byte[] signature = new byte[set.signatureLength];
        require(
                slhDsaSign(set.standardName, privateKey, prefix, message, random, signature),
                "the private key cannot sign");
        return signature;
    }

    @Override
    public boolean verify(
            SlhDsaEngine.Parameters set, byte[] publicKey, byte[] prefix, byte[] message, byte[] signature) {
        return slhDsaVerify(set.standardName, publicKey, prefix, message, signature);
    }

    private static void require(boolean succeeded, String otherwise) {
        if (!succeeded) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static native String sources();

    private static native boolean mlDsaGenerate(int set, byte[] seed, byte[] privateKey, byte[] publicKey);

    private static native boolean mlDsaSign(int set, byte[] key, byte[] mu, byte[] random, byte[] signature);

    private static native boolean mlDsaVerify(int set, byte[] key, byte[] mu, byte[] signature);

    private static native boolean mlKemGenerate(int set, byte[] seed, byte[] privateKey, byte[] publicKey);

    private static native boolean mlKemEncapsulate(
            int set, byte[] key, byte[] random, byte[] secret, byte[] ciphertext);

    private static native boolean mlKemDecapsulate(int set, byte[] key, byte[] ciphertext, byte[] secret);

    private static native boolean slhDsaGenerate(String set, byte[] seed, byte[] key);

    private static native boolean slhDsaSign(
            String set, byte[] key, byte[] prefix, byte[] message, byte[] random, byte[] signature);

    private static native boolean slhDsaVerify(String set, byte[] key, byte[] prefix, byte[] message, byte[] signature);
}
