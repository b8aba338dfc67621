// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.CcmParameters;
import org.ferrohsm.core.mechanism.parameter.ChaChaPolyParameters;
import org.ferrohsm.core.mechanism.parameter.CtrParameters;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenProfile;
import org.jspecify.annotations.Nullable;

/** The modes of AES, and ChaCha20-Poly1305: their parameters in the JCA and in the token, and how their output grows. */
public enum CipherMode {
    ECB("AES", 0, 0, null) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return MechanismCall.of(Ckm.CKM_AES_ECB);
        }
    },
    CBC("AES", 16, 0, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_CBC, new RawParameters(iv));
        }
    },
    CBC_PADDED("AES", 16, 16, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(iv));
        }
    },
    CTR("AES", 16, 0, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_CTR, new CtrParameters(8 * BLOCK, iv));
        }
    },
    CFB("AES", 16, 0, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_CFB128, new RawParameters(iv));
        }
    },
    CFB8("AES", 16, 0, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_CFB8, new RawParameters(iv));
        }
    },
    OFB("AES", 16, 0, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_OFB, new RawParameters(iv));
        }
    },
    /** Its parameters have the same encoding as GCM's (RFC 5084). */
    CCM("GCM", 12, 0, GCMParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_CCM, new CcmParameters(length, iv, aad, tagBits / 8));
        }
    },
    GCM("GCM", 12, 0, GCMParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(iv, aad, tagBits));
        }
    },
    CHACHA20_POLY1305("ChaCha20-Poly1305", 12, 0, IvParameterSpec.class) {
        @Override
        MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length) {
            return new MechanismCall(Ckm.CKM_CHACHA20_POLY1305, new ChaChaPolyParameters(iv, aad));
        }
    };

    /** In bytes. */
    static final int BLOCK = 16;

    /** In bits. */
    static final int FULL_TAG = 128;

    /** In bits: the least that the profiles default and strict allow. */
    private static final int SHORTEST_TAG = 96;

    private static final int SHORTEST_COMPAT_TAG = 32;

    private final String parametersName;
    private final int ivLength;
    private final int padding;
    private final @Nullable Class<? extends AlgorithmParameterSpec> parameterKind;

    CipherMode(
            String parametersName,
            int ivLength,
            int padding,
            @Nullable Class<? extends AlgorithmParameterSpec> parameterKind) {
        this.parametersName = parametersName;
        this.ivLength = ivLength;
        this.padding = padding;
        this.parameterKind = parameterKind;
    }

    /**
     * The mechanism with this IV; additional data and tag length are the authenticated modes' alone.
     *
     * @param length of the plaintext in bytes, which CCM must know before it begins
     */
    abstract MechanismCall call(byte[] iv, byte[] aad, int tagBits, int length);

    /** Whether the mode has additional data and a tag. */
    boolean isAuthenticated() {
        return this == GCM || this == CCM || this == CHACHA20_POLY1305;
    }

    /** Whose keys it takes. */
    KeyKind keyKind() {
        return this == CHACHA20_POLY1305 ? KeyKind.CHACHA20 : KeyKind.AES;
    }

    /** In bytes; 0 for a stream cipher, as the platform says it. */
    int blockSize() {
        return this == CHACHA20_POLY1305 ? 0 : BLOCK;
    }

    /** Whether the mode must know the length of the data before it begins (NIST SP 800-38C). */
    boolean isWhole() {
        return this == CCM;
    }

    /** Name of the AlgorithmParameters. */
    String parametersName() {
        return parametersName;
    }

    /** Length of an IV that the cipher makes itself, 0 if the mode has none. */
    int ivLength() {
        return ivLength;
    }

    /** By how much padding lengthens the data at most. */
    int padding() {
        return padding;
    }

    @Nullable
    Class<? extends AlgorithmParameterSpec> parameterKind() {
        return parameterKind;
    }

    /** Refuses at init a tag length that the token would only refuse at doFinal. */
    void checkTag(int bits, Token token) throws InvalidAlgorithmParameterException {
        int shortest = bits < SHORTEST_TAG && Faults.plain(token::profile) == TokenProfile.COMPAT
                ? SHORTEST_COMPAT_TAG
                : SHORTEST_TAG;
        int step = this == CCM ? 16 : 8;
        if (bits < shortest || bits > FULL_TAG || bits % step != 0) {
            throw new InvalidAlgorithmParameterException("the tag has " + bits
                    + " bits; this token needs a multiple of " + step + " from " + shortest + " to " + FULL_TAG);
        }
    }

    /** The IV in parameters of this mode. */
    byte[] iv(AlgorithmParameterSpec spec) throws InvalidAlgorithmParameterException {
        if (parameterKind == GCMParameterSpec.class && spec instanceof GCMParameterSpec gcm) {

            return gcm.getIV();
        }
        if (parameterKind == IvParameterSpec.class && spec instanceof IvParameterSpec iv) {
            if (iv.getIV().length != ivLength) {
                throw new InvalidAlgorithmParameterException(
                        "the IV must have " + ivLength + " bytes, not " + iv.getIV().length);
            }
            return iv.getIV();
        }
        throw new InvalidAlgorithmParameterException("unsupported parameters for this mode: " + spec.getClass());
    }

    /** Parameters that say this IV and tag length; null if the mode has none. */
    @Nullable
    AlgorithmParameterSpec spec(byte[] iv, int tagBits) {
        if (this == ECB) {
            return null;
        }
        return parameterKind == GCMParameterSpec.class ? new GCMParameterSpec(tagBits, iv) : new IvParameterSpec(iv);
    }
}
