// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.MechanismWriter;
import org.jspecify.annotations.Nullable;

/** The common forms of calls in a session. */
final class SessionCalls {
    /** Encodes a buffer that is not null but has no capacity. */
    private static final int NO_ROOM = -1;

    private final Transport daemon;
    private final long handle;
    private final int generation;
    private volatile boolean ended;

    /** Set once the transport has taken the session back, and may have given it to another caller. */
    private volatile @Nullable HsmException interrupt;

    SessionCalls(Transport daemon, long handle, int generation) {
        this.daemon = daemon;
        this.handle = handle;
        this.generation = generation;
    }

    long handle() {
        return handle;
    }

    /** Whether the daemon that opened the session is still there. */
    boolean isOpen() {
        try {
            return !ended && interrupt == null && daemon.generation() == generation;
        } catch (HsmException e) {
            ended = true;
            return false;
        }
    }

    /** Starts an operation with a key. */
    void init(Call init, MechanismCall call, long key) {
        run(init, out -> {
            MechanismWriter.write(call, out);
            out.ulong(key);
        });
    }

    /** The result of a call with a buffer. */
    byte[] output(Call call, Consumer<WireWriter> request) {
        byte[] bytes = output(call, request, Output.UNLIMITED).bytes();
        if (bytes == null) {
            throw Fault.DEVICE_ERROR.because("the daemon returned only the length of its answer to " + call);
        }
        return bytes;
    }

    /** The result of a call with a buffer, or only its length if that exceeds {@code room}. */
    Output output(Call call, Consumer<WireWriter> request, int room) {
        Output output = call(
                call,
                out -> {
                    request.accept(out);
                    out.u32(room == 0 ? NO_ROOM : room);
                },
                WireReader::output);
        if (output.bytes() != null && output.length() > room) {
            throw Fault.DEVICE_ERROR.because("the daemon returned more data than requested");
        }
        return output;
    }

    /** A call without a result. */
    void run(Call call, Consumer<WireWriter> request) {
        call(call, request, in -> true);
    }

    long[] search(Consumer<WireWriter> template) {
        return watched(() -> daemon.search(handle, inSession(template)));
    }

    /** Any call; the session comes first. */
    <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
        return watched(() -> daemon.call(handle, call, inSession(request), answer));
    }

    private Consumer<WireWriter> inSession(Consumer<WireWriter> request) {
        return out -> {
            out.ulong(handle);
            request.accept(out);
        };
    }

    private <T> T watched(Supplier<T> call) {
        HsmException earlier = interrupt;
        if (earlier != null) {
            throw Fault.FUNCTION_CANCELED.because(String.valueOf(earlier.getMessage()), earlier);
        }
        try {
            return call.get();
        } catch (HsmException e) {
            if (Transport.isInterrupt(e)) {
                interrupt = e;
            }
            if (e.fault() == Fault.SESSION_HANDLE_INVALID || e.fault() == Fault.DEVICE_REMOVED) {
                ended = true;
            }
            throw e;
        }
    }
}
