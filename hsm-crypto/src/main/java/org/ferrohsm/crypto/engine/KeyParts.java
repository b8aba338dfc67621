// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Copies of the consecutive parts of a key, as Bouncy Castle wants them, which are wiped on closing. */
final class KeyParts implements AutoCloseable {
    private final List<byte[]> parts = new ArrayList<>();
    private final byte[] key;
    private int at;

    /** Throws IllegalArgumentException unless the key has this length. */
    KeyParts(byte[] key, int length) {
        this.key = sized(key, length);
    }

    /** Throws IllegalArgumentException unless the bytes have this length. */
    static byte[] sized(byte[] bytes, int length) {
        if (bytes.length != length) {
            throw new IllegalArgumentException("an input has " + bytes.length + " bytes instead of " + length);
        }
        return bytes;
    }

    byte[] next(int length) {
        byte[] part = Arrays.copyOfRange(key, at, at + length);
        parts.add(part);
        at += length;
        return part;
    }

    byte[] rest() {
        return next(key.length - at);
    }

    @Override
    public void close() {
        parts.forEach(part -> Arrays.fill(part, (byte) 0));
    }
}
