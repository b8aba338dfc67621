// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.Arrays;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;

/**
 * Encrypts a stream in authenticated segments, so that writer and reader need memory for only one segment. The
 * associated data of each segment has its number and says whether it is the last, so reordering and truncation are
 * detected.
 */
final class SealedOutput extends OutputStream {
    static final int SEGMENT = 1 << 16;
    static final int MORE = 1;
    static final int LAST = 2;

    private final DataOutputStream out;
    private final SecretBytes key;
    private final SecureRandom random;
    private final byte[] segment = new byte[SEGMENT];
    private int filled;
    private long number;
    private boolean closed;

    /** Creates a stream that writes to {@code out} and never closes it. No other file may use {@code key}. */
    SealedOutput(OutputStream out, SecretBytes key, SecureRandom random) {
        this.out = new DataOutputStream(out);
        this.key = key;
        this.random = random;
    }

    static byte[] associated(long number, int kind) {
        return Binding.of("ferrohsm backup segment")
                .with(number)
                .with((long) kind)
                .bytes();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (filled == SEGMENT) {
                seal(MORE);
            }
            int part = Math.min(left, SEGMENT - filled);
            System.arraycopy(bytes, from, segment, filled, part);
            filled += part;
            from += part;
            left -= part;
        }
    }

    private void seal(int kind) throws IOException {
        byte[] sealed = Envelope.seal(key, associated(number, kind), Arrays.copyOf(segment, filled), random);
        out.writeByte(kind);
        out.writeInt(sealed.length);
        out.write(sealed);
        number++;
        filled = 0;
    }

    /** Writes the last segment. Idempotent. */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            seal(LAST);
            out.flush();
        }
    }
}
