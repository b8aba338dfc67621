// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import java.util.Arrays;
import org.ferrohsm.crypto.mechanism.CipherStream;

/** An encryption whose output ends with bytes that were known before, such as its IV. */
public final class TrailedStream implements CipherStream {
    private final CipherStream stream;
    private final byte[] trailer;

    public TrailedStream(CipherStream stream, byte[] trailer) {
        this.stream = stream;
        this.trailer = trailer;
    }

    @Override
    public int updateSize(int inputLength) {
        return stream.updateSize(inputLength);
    }

    @Override
    public int finishSize(int inputLength) {
        return Math.addExact(stream.finishSize(inputLength), trailer.length);
    }

    @Override
    public boolean sizesExact() {
        return stream.sizesExact();
    }

    @Override
    public byte[] update(byte[] input, int offset, int length) {
        return stream.update(input, offset, length);
    }

    @Override
    public byte[] finish(byte[] input, int offset, int length) {
        return followedBy(stream.finish(input, offset, length), trailer);
    }

    /** Two arrays in one. */
    public static byte[] followedBy(byte[] output, byte[] trailer) {
        byte[] whole = Arrays.copyOf(output, output.length + trailer.length);
        System.arraycopy(trailer, 0, whole, output.length, trailer.length);
        return whole;
    }
}
