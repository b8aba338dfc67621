// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.util.ArrayList;
import java.util.List;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;

/** Native memory that stays where it is until it is closed, and is then wiped. Structures can point into it. */
final class Arena implements AutoCloseable {
    private final LibC libc;
    private final List<Pointer> blocks = new ArrayList<>();

    Arena(LibC libc) {
        this.libc = libc;
    }

    /** So many zeros. */
    Pointer allocate(long size) {
        long address = size < 0 ? 0 : libc.calloc(Math.max(size, 1), 1);
        if (address == 0) {
            throw new HelperException("out of memory");
        }
        Pointer block = Pointer.wrap(Runtime.getSystemRuntime(), address, size);
        blocks.add(block);
        return block;
    }

    /** A copy of {@code bytes}, followed by a zero. */
    Pointer string(byte[] bytes) {
        Pointer block = allocate(bytes.length + 1L);
        block.put(0, bytes, 0, bytes.length);
        return block;
    }

    /** An array or structure of CK_ULONGs and pointers. */
    Pointer words(long... words) {
        Pointer block = allocate((long) words.length * Long.BYTES);
        block.put(0, words, 0, words.length);
        return block;
    }

    @Override
    public void close() {
        for (Pointer block : blocks) {
            block.setMemory(0, block.size(), (byte) 0);
            libc.free(block.address());
        }
        blocks.clear();
    }
}
