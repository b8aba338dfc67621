// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ferrohsm.bridge.platform.UnixStream;
import org.ferrohsm.core.quota.MemoryCharge;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.wire.Protocol;

/**
 * The daemon's side of the framing (docs/spec/wire.md, "Daemon"). An announced length is not trusted: the buffer grows only
 * as bytes arrive.
 */
final class Frames {
    /** Longer messages are rejected. */
    static final int LONGEST = 64 << 20;

    private static final int HEADER = 12;
    private static final int MOST_OPTIONS = 4096;
    private static final int FIRST_CAPACITY = 16 << 10;
    private static final int KEPT_CAPACITY = 256 << 10;

    /** How often the socket is polled before the thread blocks. That takes a few tens of microseconds, less than waking up. */
    private static final int LOOKS = 48;

    private static final int LONGEST_PAUSE = 63;

    /** A message is also held as the call's arguments and as its result. */
    private static final int COPIES = 3;

    private final UnixStream stream;
    private final Quota quota;
    private final MemoryCharge memory;
    private final LongSupplier nanoTime;
    private final long patience;
    private ByteBuffer frame = ByteBuffer.allocateDirect(FIRST_CAPACITY);
    private ByteBuffer message = frame.slice(HEADER, FIRST_CAPACITY - HEADER);
    private boolean skipped;
    private int code;
    private int length;
    private int used = HEADER;

    /** After polling in vain: for how many requests it is skipped, and how many of those are left. */
    private int pause;

    private int pauseLeft;

    /**
     * The frames of {@code stream}, whose timeout is set.
     *
     * @param patienceSeconds in which a frame that has begun has to end
     */
    Frames(UnixStream stream, LongSupplier nanoTime, int patienceSeconds, Quota quota) {
        this.quota = quota;
        this.memory = quota.charge();
        this.stream = stream;
        this.nanoTime = nanoTime;
        this.patience = TimeUnit.SECONDS.toNanos(patienceSeconds);
    }

    /**
     * Exchanges versions.
     *
     * @throws IOException if the client goes or stays silent
     */
    Protocol greet() throws IOException {
        frame.clear().limit(1);
        fill(nanoTime.getAsLong());
        Protocol protocol = Protocol.upTo(Byte.toUnsignedInt(frame.get(0)));
        frame.clear().limit(1);
        frame.put(0, (byte) protocol.version());
        flush();
        return protocol;
    }

    /**
     * Reads the next request.
     *
     * @param idleSeconds after which nothing is awaited any more, 0 for never
     * @return false if the client has gone or is idle
     * @throws IOException if the client sends nonsense, or half a frame and no more
     */
    boolean next(int idleSeconds) throws IOException {
        long begun = nanoTime.getAsLong();
        frame.clear().limit(HEADER);
        int count = comesAtOnce() ? frame.position() : stream.awaitAndReceive(frame);
        while (count == UnixStream.TIMEOUT
                && (idleSeconds == 0 || nanoTime.getAsLong() - begun < TimeUnit.SECONDS.toNanos(idleSeconds))) {
            count = stream.awaitAndReceive(frame);
        }
        if (count <= 0) {
            return false;
        }
        long start = nanoTime.getAsLong();
        fill(start);
        code = frame.getInt(0);
        int options = frame.getInt(4);
        length = frame.getInt(8);
        if (options < 0 || options > MOST_OPTIONS || length < 0 || length > LONGEST) {
            throw new IOException("the frame is too long: %s bytes, and %s bytes of options"
                    .formatted(Integer.toUnsignedString(length), Integer.toUnsignedString(options)));
        }
        frame.clear().limit(options);
        fill(start);
        readMessage(start);
        return true;
    }

    /** Blocks for the next request without polling first. */
    void expectPause() {
        pauseLeft = Math.max(pauseLeft, 1);
    }

    /** Polls briefly, and returns whether the next request has started to arrive. */
    private boolean comesAtOnce() {
        if (pauseLeft > 0) {
            pauseLeft--;
            return false;
        }
        for (int look = 0; look < LOOKS; look++) {
            if (stream.receiveNow(frame)) {
                pause = 0;
                return true;
            }
        }
        pause = Math.min(LONGEST_PAUSE, 2 * pause + 1);
        pauseLeft = pause;
        return false;
    }

    /** The last request, starting at 0. The answer overwrites it. */
    ByteBuffer message() {
        return message;
    }

    /** The length of what was read last. */
    int length() {
        return length;
    }

    /** Makes room for an answer. */
    void reserve(int answer) {
        memory.set((long) COPIES * answer);
        grow(HEADER + answer);
    }

    /** Sends the first bytes of {@link #message} as the answer, and wipes it. */
    void answer(int answer) throws IOException {
        used = Math.max(used, HEADER + answer);
        frame.clear().limit(HEADER + answer);
        frame.putInt(0, code).putInt(4, 0).putInt(8, answer);
        flush();
        wipe();
    }

    /** Wipes the request and the answer, and shrinks an unusually large buffer. */
    private void wipe() {
        overwrite();
        used = HEADER;
        if (frame.capacity() > KEPT_CAPACITY) {
            take(ByteBuffer.allocateDirect(FIRST_CAPACITY));
        }
        memory.set(frame.capacity());
    }

    private void overwrite() {
        frame.clear();
        for (int at = 0; at < used; at++) {
            frame.put(at, (byte) 0);
        }
    }

    private void readMessage(long start) throws IOException {
        frame.clear().position(HEADER);
        int end = HEADER + length;
        skipped = false;
        while (true) {
            frame.limit(Math.min(end, frame.capacity()));
            fill(start);
            used = frame.position();
            if (used == end) {
                return;
            }
            int capacity = Math.min(end, 2 * frame.capacity());
            memory.set((long) COPIES * capacity);
            if (quota.exceedsMemory()) {
                skip(end - used, start);
                return;
            }
            grow(capacity);
            frame.clear().position(used);
        }
    }

    /** Discards the rest of a message, so that the connection survives its refusal. */
    private void skip(int rest, long start) throws IOException {
        wipe();
        used = frame.capacity();
        for (int left = rest; left > 0; left -= frame.position()) {
            frame.clear().limit(Math.min(left, frame.capacity()));
            fill(start);
        }
        skipped = true;
        length = 0;
    }

    /** Whether the last request was discarded because it did not fit its user's memory. */
    boolean skipped() {
        return skipped;
    }

    /** Wipes the buffer and stops charging the user for it. */
    void close() {
        overwrite();
        memory.release();
    }

    private void fill(long start) throws IOException {
        while (frame.hasRemaining()) {
            if (stream.receive(frame) == UnixStream.END) {
                throw new IOException("the client disconnected in the middle of a frame");
            }
            hurry(start, "sends");
        }
    }

    private void flush() throws IOException {
        long start = nanoTime.getAsLong();
        while (frame.hasRemaining()) {
            stream.send(frame);
            hurry(start, "reads");
        }
    }

    private void hurry(long start, String does) throws IOException {
        if (frame.hasRemaining() && nanoTime.getAsLong() - start > patience) {
            throw new IOException("the client " + does + " too slowly");
        }
    }

    private void grow(int capacity) {
        if (capacity > frame.capacity()) {
            ByteBuffer larger = ByteBuffer.allocateDirect(capacity);
            larger.put(0, frame.clear(), 0, used);
            overwrite();
            take(larger);
        }
    }

    private void take(ByteBuffer other) {
        frame = other;
        message = other.slice(HEADER, other.capacity() - HEADER);
    }
}
