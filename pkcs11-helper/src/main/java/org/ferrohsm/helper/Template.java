// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.util.ArrayList;
import java.util.List;
import jnr.ffi.Pointer;

/** Builds an array of CK_ATTRIBUTE. */
final class Template {
    /** The offsets of {@code pValue} and {@code ulValueLen} in a CK_ATTRIBUTE, and its size. */
    static final int VALUE = 8;

    static final int LENGTH = 16;
    static final int SIZE = 24;

    private final Arena arena;
    private final List<Long> words = new ArrayList<>();

    Template(Arena arena) {
        this.arena = arena;
    }

    Template number(long type, long value) {
        return bytes(type, arena.words(value), Long.BYTES);
    }

    Template flag(long type, boolean value) {
        return bytes(type, new byte[] {(byte) (value ? 1 : 0)});
    }

    Template bytes(long type, byte[] value) {
        return bytes(type, arena.string(value), value.length);
    }

    Template bytes(long type, Pointer value, long length) {
        words.addAll(List.of(type, value.address(), length));
        return this;
    }

    /** The address of the array. */
    long build() {
        return arena.words(words.stream().mapToLong(Long::longValue).toArray()).address();
    }

    long count() {
        return (long) words.size() * Long.BYTES / SIZE;
    }
}
