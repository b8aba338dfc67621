// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Envelope;

/**
 * Decrypts the stream that {@link SealedOutput} wrote. It authenticates each segment before it returns any byte of that
 * segment.
 */
final class SealedInput extends InputStream {
    private final DataInputStream in;
    private final SecretBytes key;
    private byte[] segment = new byte[0];
    private int next;
    private long number;
    private boolean ended;

    SealedInput(DataInputStream in, SecretBytes key) {
        this.in = in;
        this.key = key;
    }

    /** One encrypted segment. Its kind says whether it is the last one. */
    record Segment(int kind, byte[] sealed) {
        /** Reads the next segment. Fails with DATA_INVALID if its kind or length is invalid. */
        static Segment read(DataInputStream in) throws IOException {
            int kind = in.readUnsignedByte();
            int length = in.readInt();
            boolean known = kind == SealedOutput.MORE || kind == SealedOutput.LAST;
            if (!known || length < Envelope.OVERHEAD || length > SealedOutput.SEGMENT + Envelope.OVERHEAD) {
                throw Fault.DATA_INVALID.because("the backup has an invalid segment");
            }
            byte[] sealed = new byte[length];
            in.readFully(sealed);
            return new Segment(kind, sealed);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (next == segment.length) {
            if (ended) {
                return -1;
            }
            open(Segment.read(in));
        }
        int part = Math.min(length, segment.length - next);
        System.arraycopy(segment, next, bytes, offset, part);
        next += part;
        return part;
    }

    private void open(Segment read) {
        segment = Envelope.open(
                key, SealedOutput.associated(number, read.kind), read.sealed, "segment " + number + " of the backup");
        ended = read.kind == SealedOutput.LAST;
        number++;
        next = 0;
    }
}
