// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.util.Arrays;
import jnr.ffi.Pointer;

/** What the programs need of a CK_TOKEN_INFO. Its texts are padded with spaces. */
record TokenInfo(long slot, byte[] label, byte[] manufacturer, long flags) {
    static final int SIZE = 208;

    private static final int TEXT_LENGTH = 32;
    private static final int MANUFACTURER = 32;
    private static final int FLAGS = 96;

    static TokenInfo read(long slot, Pointer info) {
        return new TokenInfo(slot, text(info, 0), text(info, MANUFACTURER), info.getLongLong(FLAGS));
    }

    boolean hasLabel(byte[] text) {
        return isPadded(label, text);
    }

    boolean isMadeBy(byte[] text) {
        return isPadded(manufacturer, text);
    }

    private static byte[] text(Pointer info, int offset) {
        byte[] text = new byte[TEXT_LENGTH];
        info.get(offset, text, 0, text.length);
        return text;
    }

    private static boolean isPadded(byte[] field, byte[] text) {
        if (text.length > TEXT_LENGTH) {
            return false;
        }
        byte[] padded = Arrays.copyOf(text, TEXT_LENGTH);
        Arrays.fill(padded, text.length, TEXT_LENGTH, (byte) ' ');
        return Arrays.equals(field, padded);
    }
}
