// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import org.jspecify.annotations.Nullable;

/**
 * ECDH followed by a key derivation function, as in CMS (RFC 5753) and OpenPGP (RFC 6637). The shared secret stays in the
 * token. The derived key protects one message, and is returned in the clear because these libraries go on in software.
 */
public final class KdfKeyAgreement extends KeyAgreementSpi {
    /** The last number of an AES identifier is below 20 for 128 bits, below 40 for 192, and below 60 for 256. */
    private static final Pattern AES_OID = Pattern.compile("2\\.16\\.840\\.1\\.101\\.3\\.4\\.1\\.([24]?\\d)");

    private static final Set<String> TRIPLE_DES = Set.of("DESede", "1.2.840.113549.1.9.16.3.6");

    private final FerroKeyAgreement agreement;
    private final long kdf;
    private byte[] sharedInfo = new byte[0];

    /** {@code kdf}: CKD_*. */
    public KdfKeyAgreement(FerroKeyAgreement agreement, long kdf) {
        this.agreement = agreement;
        this.kdf = kdf;
    }

    @Override
    protected void engineInit(Key key, SecureRandom random) throws InvalidKeyException {
        agreement.engineInit(key, random);
        sharedInfo = new byte[0];
    }

    @Override
    protected void engineInit(Key key, @Nullable AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        engineInit(key, random);
        if (parameters == null) {
            return;
        }
        try {
            // The JDK has no class for this, and the provider must not link to the application's Bouncy Castle.
            if (parameters.getClass().getMethod("getUserKeyingMaterial").invoke(parameters) instanceof byte[] given) {
                sharedInfo = given.clone();
            }
        } catch (ReflectiveOperationException e) {
            throw new InvalidAlgorithmParameterException(
                    "expected Bouncy Castle's UserKeyingMaterialSpec, not "
                            + parameters.getClass().getName(),
                    e);
        }
    }

    @Override
    protected @Nullable Key engineDoPhase(Key key, boolean lastPhase) throws InvalidKeyException {
        return agreement.engineDoPhase(key, lastPhase);
    }

    @Override
    protected byte[] engineGenerateSecret() {
        return agreement.deriveBytes(kdf, sharedInfo, agreement.width());
    }

    @Override
    protected int engineGenerateSecret(byte[] output, int offset) throws ShortBufferException {
        return agreement.copySecret(this::engineGenerateSecret, output, offset);
    }

    @Override
    protected SecretKey engineGenerateSecret(String algorithm) throws NoSuchAlgorithmException {
        Matcher aes = AES_OID.matcher(algorithm);
        if (aes.matches()) {
            return key("AES", 16 + Integer.parseInt(aes.group(1)) / 20 * 8);
        }
        if (algorithm.equalsIgnoreCase("AES")) {
            return key("AES", 32);
        }
        if (TRIPLE_DES.contains(algorithm)) {
            return key("DESede", 24);
        }
        throw new NoSuchAlgorithmException("cannot derive a key for " + algorithm
                + "; use AES, DESede or the object identifier of their key wrap");
    }

    private SecretKey key(String algorithm, int length) {
        return ClearSecret.key(agreement.deriveBytes(kdf, sharedInfo, length), algorithm);
    }
}
