// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.FailureCause;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.ReturnValues;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the daemon, for one call at a time. A pending interrupt is preserved across the call. If an interrupt
 * ends a call, the connection can make no other.
 */
final class Connection {
    private final Link link;
    private final Frames frames;

    /** An answer: a result, or the CKR_* of a failure. */
    private record Answer<T>(@Nullable T result, long returnValue) {}

    private record Reason(String words, @Nullable UUID request) {
        static final Reason UNKNOWN = new Reason("", null);
    }

    /**
     * Connects and agrees on the protocol.
     *
     * @throws IOException if nobody listens there, or speaks otherwise
     */
    Connection(Path socket) throws IOException {
        this(Link.connect(socket));
    }

    /** The same on a link that is connected, and that a failure closes. */
    Connection(Link link) throws IOException {
        this.link = link;
        frames = new Frames(link);
        boolean interrupted = Thread.interrupted();
        try {
            greet();
        } finally {
            restore(interrupted);
        }
    }

    private void greet() throws IOException {
        try {
            frames.greet();
        } catch (IOException | HsmException e) {
            link.close();
            throw e;
        }
    }

    /**
     * Makes a call.
     *
     * @throws HsmException the daemon's fault with its own words; DEVICE_ERROR for an answer that nobody can understand
     * @throws NotSentException if the connection has ended before
     * @throws UnansweredException if an interrupt ends the wait. The caller must close the connection
     * @throws IOException if it ends in the middle: nobody knows what has happened
     */
    <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            Answer<T> got = exchange(call, request, answer);
            T result = got.result();
            if (result != null) {
                return result;
            }
            Reason reason = reason();
            HsmException failure = ReturnValues.failure(
                    got.returnValue(), reason.words().isEmpty() ? call.name() : reason.words(), reason.request());
            throw FailureCause.mayHaveOne(failure) ? withCause(failure) : failure;
        } finally {
            restore(interrupted);
        }
    }

    boolean isOpen() {
        return link.isOpen();
    }

    /** Whether the daemon is still connected. Only valid between calls. */
    boolean isAlive() {
        return link.isAlive();
    }

    void close() {
        try {
            link.close();
        } catch (IOException e) {
            throw Fault.GENERAL_ERROR.because("cannot close a connection to the daemon", e);
        }
    }

    private <T> Answer<T> exchange(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer)
            throws IOException {
        try {
            frames.encode(call, request);
            frames.send();
            // The HTTP service makes such calls, and has other work for its cores.
            WireReader in = frames.receive(call != Call.C_Administer);
            while (frames.isNotice()) {
                Notice.log(Objects.requireNonNull(
                        decode(Call.C_Notice, in, WireReader::text).result()));
                frames.wipe();
                frames.encode(Call.C_Notice, out -> {});
                frames.send();
                in = frames.receive(false);
            }
            return decode(call, in, answer);
        } catch (UnansweredException e) {
            throw e;
        } catch (IOException e) {
            close();
            throw e;
        } finally {
            frames.wipe();
        }
    }

    /** Tells the daemon to end the unanswered call soon. */
    void hangUp() {
        try {
            link.shutdownOutput();
        } catch (IOException e) {
            close();
        }
    }

    /** Whether the daemon is done with the unanswered call. */
    boolean isAnswered() {
        try {
            return !link.isOpen() || link.hasInput();
        } catch (IOException e) {
            return true;
        }
    }

    /** The result of the unanswered call, once it {@link #isAnswered}. Null if it has failed. */
    <T> @Nullable T lateResult(Call call, Function<WireReader, T> answer) {
        try {
            return link.isOpen() ? decode(call, frames.receive(false), answer).result() : null;
        } catch (IOException | HsmException e) {
            return null;
        }
    }

    private <T> Answer<T> decode(Call call, WireReader in, Function<WireReader, T> answer) {
        try {
            int id = in.u32();
            if (id == Call.ERROR.id()) {
                in.signature(Call.ERROR.response());
                long returnValue = in.ulong();
                in.end();
                return new Answer<>(null, returnValue);
            }
            if (id != call.id()) {
                throw Fault.DEVICE_ERROR.because("the reply belongs to a different call");
            }
            in.signature(call.response());
            T result = answer.apply(in);
            in.end();
            return new Answer<>(result, 0);
        } catch (HsmException e) {
            close();
            throw Fault.DEVICE_ERROR.because("the daemon's answer to " + call + " is malformed: " + e.getMessage(), e);
        }
    }

    /** Asks the daemon why the last call failed. */
    private Reason reason() throws IOException {
        Answer<Reason> answer = exchange(Call.C_FailureReason, out -> {}, in -> {
            String words = in.text();
            String request = in.text();
            return new Reason(words, request.isEmpty() ? null : uuid(request));
        });
        Reason reason = answer.result();
        return reason == null ? Reason.UNKNOWN : reason;
    }

    private HsmException withCause(HsmException failure) throws IOException {
        String cause =
                exchange(Call.C_FailureCause, out -> {}, WireReader::text).result();
        return cause == null ? failure : FailureCause.addTo(failure, cause);
    }

    private static UUID uuid(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw Fault.DEVICE_ERROR.because("the approval request has no id", e);
        }
    }

    private static void restore(boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
