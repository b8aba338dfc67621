// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.util.ArrayList;
import java.util.List;
import jnr.ffi.Pointer;

/** The data of one answer, in pieces of native memory. */
final class Answer {
    private static final long MAX_LENGTH = 64 << 20;

    private final Arena arena;
    private final List<Pointer> pieces = new ArrayList<>();
    private long length;

    Answer(Arena arena) {
        this.arena = arena;
    }

    /** Adds so many zeros, for the module to fill in. */
    Pointer reserve(long size) {
        requireRoom(size);
        Pointer piece = arena.allocate(size);
        add(piece);
        return piece;
    }

    void add(Pointer piece) {
        requireRoom(piece.size());
        pieces.add(piece);
        length += piece.size();
    }

    void add(byte[] bytes) {
        reserve(bytes.length).put(0, bytes, 0, bytes.length);
    }

    /** Fails if the module claims a size that cannot be meant. */
    void requireRoom(long size) {
        if (size < 0 || size > MAX_LENGTH - length) {
            throw new HelperException("the module's answer is longer than 64 MiB");
        }
    }

    /** Sends a CK_RV, a length and so many bytes. */
    void send(Posix posix, long code) {
        Pointer header = arena.words(code, length);
        posix.answer(header, header.size());
        pieces.forEach(piece -> posix.answer(piece, piece.size()));
    }
}
