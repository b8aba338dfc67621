// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.util.Arrays;
import javax.crypto.BadPaddingException;

/** Paddings whose last byte is their length. */
public enum BlockPadding {
    /** Every byte is the length. */
    PKCS5,
    /** The other bytes are arbitrary (XML Encryption 1.1 section 5.2.1), so PKCS#5 padding is valid here too. */
    ISO10126;

    /** The padding for data that end {@code partial} bytes into a block. */
    static byte[] after(int partial) {
        byte[] padding = new byte[CipherMode.BLOCK - partial];
        Arrays.fill(padding, (byte) padding.length);
        return padding;
    }

    /** Removes the padding from whole blocks. The time taken does not show which byte is wrong. */
    byte[] strip(byte[] padded) throws BadPaddingException {
        if (padded.length == 0) {
            return padded;
        }
        int length = padded[padded.length - 1] & 0xff;
        int wrong = ((length - 1) | (CipherMode.BLOCK - length)) >>> 31;
        for (int i = 0; this == PKCS5 && i < CipherMode.BLOCK; i++) {
            wrong |= ((i - length) >> 31) & ((padded[padded.length - 1 - i] & 0xff) ^ length);
        }
        if (wrong != 0) {
            throw new BadPaddingException("the padding is invalid: the key is wrong, or the data is damaged");
        }
        return Arrays.copyOf(padded, padded.length - length);
    }
}
