// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ferrohsm.bridge.platform.ClientStream;
import org.ferrohsm.bridge.platform.Descriptor;
import org.ferrohsm.bridge.platform.Mailbox;
import org.ferrohsm.bridge.platform.UnixStream;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.quota.MemoryCharge;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.wire.Backoff;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The daemon's side of the framing (docs/spec/wire.md, "Daemon"). An announced length is not trusted: the buffer grows only
 * as bytes arrive.
 */
final class Frames {
    /** Longer messages are rejected. */
    static final int LONGEST = 64 << 20;

    private static final int HEADER = 12;
    private static final int MOST_OPTIONS = 4096;
    private static final int LONGEST_NOTICE = 1000;
    private static final int FIRST_CAPACITY = 16 << 10;
    private static final int KEPT_CAPACITY = 256 << 10;

    /** How often the socket is polled before the thread blocks. That takes a few tens of microseconds, less than waking up. */
    private static final int LOOKS = 48;

    /** How long shared memory is polled: a little longer than a sleeping client needs to wake up and call again. */
    private static final long POLL_NANOS = 60_000;

    private static final byte[] ZEROS = new byte[4096];

    /** A message is also held as the call's arguments and as its result. */
    private static final int COPIES = 3;

    private final ClientStream stream;
    private final Quota quota;
    private final MemoryCharge memory;
    private final LongSupplier nanoTime;
    private final long patience;
    private final Backoff backoff = new Backoff();
    private ByteBuffer frame = ByteBuffer.allocateDirect(FIRST_CAPACITY);
    private ByteBuffer message = frame.slice(HEADER, FIRST_CAPACITY - HEADER);
    private boolean skipped;
    private int code;
    private int length;
    private int flags;
    private int used = HEADER;

    private FrameOption option = FrameOption.NONE;
    private @Nullable Mailbox mailbox;

    /**
     * The frames of {@code stream}, whose timeout is set.
     *
     * @param patienceSeconds in which a frame that has begun has to end
     */
    Frames(ClientStream stream, LongSupplier nanoTime, int patienceSeconds, Quota quota) {
        this.quota = quota;
        this.memory = quota.charge();
        this.stream = stream;
        this.nanoTime = nanoTime;
        this.patience = TimeUnit.SECONDS.toNanos(patienceSeconds);
    }

    /**
     * Exchanges versions, and returns the client's first byte.
     *
     * @throws IOException if the client goes or stays silent
     */
    byte greet() throws IOException {
        frame.clear().limit(1);
        fill(nanoTime.getAsLong());
        byte greeting = frame.get(0);
        frame.clear().limit(1);
        frame.put(
                0,
                Release.isNamedBy(greeting)
                        ? Release.GREETING
                        : (byte) Protocol.upTo(greeting).version());
        flush(null);
        return greeting;
    }

    /**
     * Reads the next request.
     *
     * @param idleSeconds after which nothing is awaited any more, 0 for never
     * @return false if the client has gone or is idle
     * @throws IOException if the client sends nonsense, or half a frame and no more
     */
    boolean next(int idleSeconds) throws IOException {
        if (mailbox != null) {
            if (!awaitMail(mailbox, idleSeconds)) {
                return false;
            }
            if (take(mailbox)) {
                return true;
            }
        }
        frame.clear().limit(HEADER);
        if (!(mailbox == null && comesAtOnce()) && !await(idleSeconds)) {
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
        option = FrameOption.of(frame, options);
        flags = options == 0 ? 0 : frame.get(0);
        readMessage(start);
        return true;
    }

    /** Blocks until some of the frame has been filled; false if the client has gone or is idle. */
    private boolean await(int idleSeconds) throws IOException {
        long begun = nanoTime.getAsLong();
        int count = stream.awaitAndReceive(frame);
        while (count == ClientStream.TIMEOUT
                && (idleSeconds == 0 || nanoTime.getAsLong() - begun < TimeUnit.SECONDS.toNanos(idleSeconds))) {
            count = stream.awaitAndReceive(frame);
        }
        return count > 0;
    }

    /** From now on, messages come and go through shared memory. */
    void switchTo(Mailbox shared) {
        mailbox = shared;
    }

    private boolean awaitMail(Mailbox shared, int idleSeconds) throws IOException {
        boolean polls = backoff.isDue();
        boolean came = shared.poll(polls ? POLL_NANOS : 0);
        if (polls) {
            backoff.polled(came);
        }
        frame.clear().limit(1);
        return came || await(idleSeconds);
    }

    /** Copies the request out, because the client could change it while it is parsed. False if it follows on the socket. */
    private boolean take(Mailbox shared) throws IOException {
        grow(HEADER + Mailbox.CAPACITY);
        length = shared.take(frame, HEADER);
        used = HEADER + Math.max(0, length);
        skipped = false;
        option = FrameOption.NONE;
        return length != Mailbox.ON_SOCKET;
    }

    /** What the last request asks of the connection. */
    FrameOption option() {
        return option;
    }

    /** The flags of a network client's last request. */
    int flags() {
        return flags;
    }

    /** Blocks for the next request without polling first. */
    void expectPause() {
        backoff.skipNext();
    }

    /** Polls briefly, and returns whether the next request has started to arrive. */
    private boolean comesAtOnce() {
        if (!backoff.isDue()) {
            return false;
        }
        boolean came = false;
        for (int look = 0; look < LOOKS && !came; look++) {
            came = stream.receiveNow(frame);
        }
        backoff.polled(came);
        return came;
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

    /** Sends the first bytes of {@link #message} as the answer, with a descriptor if there is one, and wipes it. */
    void answer(int answer, @Nullable Descriptor passed) throws IOException {
        used = Math.max(used, HEADER + answer);
        if (mailbox != null && mailbox.post(frame, HEADER, answer)) {
            frame.clear().limit(1);
            flush(null);
        }
        if (mailbox == null || answer > Mailbox.CAPACITY) {
            frame.clear().limit(HEADER + answer);
            frame.putInt(0, code).putInt(4, 0).putInt(8, answer);
            flush(passed);
        }
        wipe();
    }

    /**
     * Sends a notice during a call, and reads its confirmation. Both have a buffer of their own, because the call still uses this one.
     *
     * @throws org.ferrohsm.core.fault.HsmException SESSION_CLOSED without a confirmation. The call must end then, because a relay
     *     that is stopping tells the client that it has not run
     */
    void notice(String line) {
        Frames own = new Frames(stream, nanoTime, Connection.PATIENCE_SECONDS, quota);
        own.code = code;
        own.mailbox = mailbox;
        try {
            WireWriter out = WireWriter.answer(own.message, Call.C_Notice);
            out.text(line.substring(0, Math.min(line.length(), LONGEST_NOTICE)));
            own.answer(out.end(), null);
            if (!own.next(Connection.PATIENCE_SECONDS)
                    || own.length < Integer.BYTES
                    || own.message.getInt(0) != Call.C_Notice.id()) {
                throw new IOException("no confirmation came");
            }
            code = own.code;
        } catch (IOException e) {
            stream.abort();
            throw Fault.SESSION_CLOSED.because("the program has not confirmed a notice", e);
        } finally {
            own.close();
        }
    }

    /** Sends an answer with options, for a network client, and wipes it. */
    void answerWith(byte[] options, int answer) throws IOException {
        byte[] bytes = new byte[answer];
        message.get(0, bytes);
        used = Math.max(used, HEADER + answer);
        reserve(options.length + answer);
        used = Math.max(used, HEADER + options.length + answer);
        frame.clear()
                .putInt(code)
                .putInt(options.length)
                .putInt(answer)
                .put(options)
                .put(bytes)
                .flip();
        Arrays.fill(bytes, (byte) 0);
        flush(null);
        wipe();
    }

    /** Wipes the request and the answer, and shrinks an unusually large buffer. */
    private void wipe() {
        overwrite();
        used = HEADER;
        if (frame.capacity() > KEPT_CAPACITY) {
            use(ByteBuffer.allocateDirect(FIRST_CAPACITY));
        }
        memory.set(frame.capacity());
    }

    private void overwrite() {
        frame.clear();
        for (int at = 0; at < used; at += ZEROS.length) {
            frame.put(at, ZEROS, 0, Math.min(ZEROS.length, used - at));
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
            if (stream.receive(frame) == ClientStream.END) {
                throw new IOException("the client disconnected in the middle of a frame");
            }
            hurry(start, "sends");
        }
    }

    private void flush(@Nullable Descriptor passed) throws IOException {
        long start = nanoTime.getAsLong();
        while (frame.hasRemaining()) {
            if (passed != null && frame.position() == 0 && stream instanceof UnixStream socket) {
                socket.send(frame, passed);
            } else {
                stream.send(frame);
            }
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
            use(larger);
        }
    }

    private void use(ByteBuffer other) {
        frame = other;
        message = other.slice(HEADER, other.capacity() - HEADER);
    }
}
