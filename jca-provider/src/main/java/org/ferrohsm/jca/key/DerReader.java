// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.security.spec.InvalidKeySpecException;
import java.util.Arrays;

/** Reads the elements of an encoded key one after the other. */
final class DerReader {
    private static final int LONG_FORM = 0x80;
    private static final int LONGEST_LENGTH = 3;

    private final byte[] bytes;
    private int at;

    DerReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The next element's tag, or -1 at the end. */
    int tag() {
        return at < bytes.length ? bytes[at] & 0xff : -1;
    }

    /**
     * The content of the next element.
     *
     * @throws InvalidKeySpecException if that has another tag or is cut off
     */
    byte[] next(int tag) throws InvalidKeySpecException {
        if (tag() != tag || bytes.length - at < 2) {
            throw new InvalidKeySpecException("invalid key encoding: tag " + tag() + " where " + tag + " should be");
        }
        int length = bytes[at + 1] & 0xff;
        at += 2;
        if (length >= LONG_FORM) {
            int octets = length - LONG_FORM;
            if (octets == 0 || octets > LONGEST_LENGTH || octets > bytes.length - at) {
                throw new InvalidKeySpecException("invalid key encoding: a length of " + octets + " octets");
            }
            length = 0;
            for (int i = 0; i < octets; i++) {
                length = length << 8 | (bytes[at++] & 0xff);
            }
        }
        if (length > bytes.length - at) {
            throw new InvalidKeySpecException("the encoded key is truncated");
        }
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    /** Refuses more elements. */
    void end() throws InvalidKeySpecException {
        if (at < bytes.length) {
            throw new InvalidKeySpecException("the encoded key has " + (bytes.length - at) + " bytes too many");
        }
    }
}
