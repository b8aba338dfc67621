// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;

/**
 * The client's side of the framing (docs/spec/wire.md, "Daemon"). An announced length is not trusted: the buffer grows only
 * as bytes arrive. It is wiped after each call.
 */
final class Frames {
    /** The daemon rejects longer requests. */
    private static final int LONGEST_REQUEST = 64 << 20;

    /** An answer may be a little longer than the request, by a tag and its own header. */
    private static final int LONGEST_ANSWER = LONGEST_REQUEST + (1 << 20);

    /** Socket activation may have to start the daemon first. */
    private static final int GREETING_SECONDS = 30;

    private static final int HEADER = 12;
    private static final int FIRST_CAPACITY = 16 << 10;
    private static final int KEPT_CAPACITY = 256 << 10;

    private static final byte[] ZEROS = new byte[4096];

    private final Link link;
    private ByteBuffer frame = ByteBuffer.allocateDirect(FIRST_CAPACITY);
    private int number;
    private int used;

    Frames(Link link) {
        this.link = link;
    }

    /**
     * Exchanges releases with the daemon.
     *
     * @throws IOException if the other end is no daemon
     * @throws org.ferrohsm.core.fault.HsmException as {@link Release#requireOfDaemon}
     */
    void greet() throws IOException {
        frame.clear().put(Release.GREETING).flip();
        link.write(frame);
        link.awaitInput(GREETING_SECONDS);
        frame.clear().limit(1);
        fill();
        byte answer = frame.get(0);
        if (!Release.isNamedBy(answer) && answer != Protocol.CURRENT.version()) {
            throw new IOException(
                    "the other end speaks version " + answer + " of the protocol, not " + Protocol.CURRENT.version());
        }
        Release.requireOfDaemon(Release.of(answer));
    }

    /**
     * Encodes a request, of which nothing is sent yet.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_LEN_RANGE if it is longer than the daemon takes
     */
    void encode(Call call, Consumer<WireWriter> parts) {
        ByteBuffer message = frame.clear().slice(HEADER, frame.capacity() - HEADER);
        WireWriter out = WireWriter.request(message, call);
        parts.accept(out);
        int length = out.end();
        byte[] overflow = out.overflow(length);
        if (length > LONGEST_REQUEST) {
            throw Fault.DATA_LEN_RANGE.because("the request has " + length + " bytes, but the daemon's limit is "
                    + LONGEST_REQUEST + "; send the data in parts");
        }
        used = HEADER + length;
        if (overflow != null) {
            replace(used);
            frame.put(HEADER, overflow);
            Arrays.fill(overflow, (byte) 0);
        }
        number++;
        frame.putInt(0, number).putInt(4, 0).putInt(8, length);
    }

    /**
     * Sends what was encoded.
     *
     * @throws NotSentException if the connection has ended
     */
    void send() throws IOException {
        frame.clear().limit(used);
        try {
            link.write(frame);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            throw new NotSentException(e);
        }
    }

    /** Reads the answer, whose first part is the call's id. If it is expected {@code soon}, the socket is polled first. */
    WireReader receive(boolean soon) throws IOException {
        // Usually one read gets the whole answer.
        frame.clear();
        if (soon) {
            link.poll(frame);
        }
        while (frame.position() < HEADER) {
            try {
                link.read(frame);
            } catch (ClosedByInterruptException e) {
                throw frame.position() == 0 ? new UnansweredException() : e;
            }
        }
        used = Math.max(used, frame.position());
        int got = frame.position() - HEADER;
        int length = frame.getInt(8);
        if (frame.getInt(0) != number || frame.getInt(4) != 0 || length < got || length > LONGEST_ANSWER) {
            throw new IOException("the other end is not a FerroHSM daemon: it sent frame " + frame.getInt(0) + " of "
                    + Integer.toUnsignedString(length) + " bytes");
        }
        frame.flip().position(HEADER).compact();
        while (got < length) {
            if (got == frame.capacity()) {
                used = Math.max(used, got);
                replace(Math.min(length, 2 * frame.capacity()));
            }
            frame.limit(Math.min(length, frame.capacity())).position(got);
            fill();
            got = frame.position();
        }
        used = Math.max(used, got);
        return new WireReader(frame, length);
    }

    /** Whether what was received last is a notice, after which the answer is still to come. */
    boolean isNotice() {
        return frame.limit() >= Integer.BYTES && frame.getInt(0) == Call.C_Notice.id();
    }

    /** Wipes the request and the answer, and shrinks an unusually large buffer. */
    void wipe() {
        overwrite(used);
        used = 0;
        if (frame.capacity() > KEPT_CAPACITY) {
            frame = ByteBuffer.allocateDirect(FIRST_CAPACITY);
        }
    }

    private void overwrite(int length) {
        frame.clear();
        for (int at = 0; at < length; at += ZEROS.length) {
            frame.put(at, ZEROS, 0, Math.min(ZEROS.length, length - at));
        }
    }

    private void replace(int capacity) {
        if (capacity > frame.capacity()) {
            ByteBuffer larger = ByteBuffer.allocateDirect(capacity);
            int kept = Math.min(used, frame.capacity());
            larger.put(0, frame.clear(), 0, kept);
            overwrite(kept);
            frame = larger;
        }
    }

    private void fill() throws IOException {
        while (frame.hasRemaining()) {
            link.read(frame);
        }
    }
}
