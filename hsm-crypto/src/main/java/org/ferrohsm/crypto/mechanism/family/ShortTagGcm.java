// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.spec.GCMParameterSpec;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.crypto.mechanism.CipherStream;
import org.ferrohsm.crypto.mechanism.WholeCipher;

/**
 * GCM with a tag that no engine makes, since it is soon guessed (NIST SP 800-38D, appendix C): the beginning of the whole one. To
 * check it the plaintext is encrypted again.
 */
final class ShortTagGcm {
    private static final int WHOLE_TAG = 16;

    private ShortTagGcm() {}

    static CipherStream open(CipherKey key, GcmParameters gcm, boolean encrypting) {
        int tag = (int) gcm.tagBits() / Byte.SIZE;
        return encrypting
                ? WholeCipher.ofAnyLength(
                        Fault.DATA_LEN_RANGE,
                        length -> length + tag,
                        data -> Arrays.copyOf(encrypted(key, gcm, data), data.length + tag))
                : WholeCipher.ofAnyLength(
                        Fault.ENCRYPTED_DATA_LEN_RANGE, length -> length - tag, data -> decrypted(key, gcm, data, tag));
    }

    private static byte[] encrypted(CipherKey key, GcmParameters gcm, byte[] data) {
        GCMParameterSpec spec = new GCMParameterSpec(WHOLE_TAG * Byte.SIZE, gcm.iv());
        return new BlockStream(key, BlockMode.GCM, true, spec, gcm.aad(), WHOLE_TAG).finish(data, 0, data.length);
    }

    private static byte[] decrypted(CipherKey key, GcmParameters gcm, byte[] data, int tag) {
        int length = data.length - tag;
        if (length < 0) {
            throw Fault.ENCRYPTED_DATA_LEN_RANGE.because("invalid ciphertext length: " + data.length + " bytes");
        }
        // Both directions add the same stream.
        byte[] plain = Arrays.copyOf(encrypted(key, gcm, Arrays.copyOf(data, length)), length);
        byte[] again = Arrays.copyOf(encrypted(key, gcm, plain), data.length);
        if (!MessageDigest.isEqual(again, data)) {
            Arrays.fill(plain, (byte) 0);
            throw Fault.ENCRYPTED_DATA_INVALID.because(
                    "decryption failed: the key or the parameters are wrong, or the data is damaged");
        }
        return plain;
    }
}
