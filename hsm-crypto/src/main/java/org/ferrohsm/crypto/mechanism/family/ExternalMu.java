// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.security.MessageDigest;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.digests.SHAKEDigest;
import org.ferrohsm.crypto.engine.MlDsaEngine;

/**
 * The hash that pure ML-DSA signs for a message without a context (FIPS 204 section 6.2). It depends on the public key, so it cannot be
 * had from a checksum of the message. The pages have the same in {@code mu.js}.
 */
public final class ExternalMu extends MessageDigest {
    /** The bytes of mu, and of a public key's hash. */
    public static final int LENGTH = MlDsaEngine.MU_LENGTH;

    private final SHAKEDigest shake = new SHAKEDigest(256);
    private final byte[] keyHash;

    /** {@code keyHash} is what {@link #keyHash} gives. */
    public ExternalMu(byte[] keyHash) {
        super("mu");
        this.keyHash = keyHash.clone();
        engineReset();
    }

    /** What FIPS 204 calls tr, for the SubjectPublicKeyInfo of an ML-DSA key. */
    public static byte[] keyHash(byte[] publicKeyInfo) {
        byte[] key = SubjectPublicKeyInfo.getInstance(publicKeyInfo)
                .getPublicKeyData()
                .getOctets();
        ShakeDigester hash = new ShakeDigester(256, LENGTH);
        hash.update(key, 0, key.length);
        return hash.digest();
    }

    @Override
    protected void engineReset() {
        shake.reset();
        shake.update(keyHash, 0, keyHash.length);
        // The pure form, and the length of the context.
        shake.update(new byte[2], 0, 2);
    }

    @Override
    protected void engineUpdate(byte input) {
        shake.update(input);
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
        shake.update(input, offset, length);
    }

    @Override
    protected byte[] engineDigest() {
        byte[] mu = new byte[LENGTH];
        shake.doFinal(mu, 0, LENGTH);
        engineReset();
        return mu;
    }
}
