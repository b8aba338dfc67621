// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.MechanismCall;
import org.ferrohsm.core.operation.Output;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.MechanismWriter;

/** The shapes that calls of a session have. */
final class SessionCalls {
    /** How a pointer with room 0 is written. */
    private static final int NO_ROOM = -1;

    private final DaemonCryptoki daemon;
    private final long handle;
    private final int generation;
    private volatile boolean ended;

    SessionCalls(DaemonCryptoki daemon, long handle, int generation) {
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
            return !ended && daemon.generation() == generation;
        } catch (HsmException e) {
            ended = true;
            return false;
        }
    }

    /** Begins an operation by a key. */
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

    /** The result of a call with a buffer, of which the length alone comes where it has more than {@code room} bytes. */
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

    /** A call whose answer says that it succeeded, and no more. */
    void run(Call call, Consumer<WireWriter> request) {
        call(call, request, in -> true);
    }

    /** Any call; the session comes first. */
    <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
        try {
            return daemon.call(
                    call,
                    out -> {
                        out.ulong(handle);
                        request.accept(out);
                    },
                    answer);
        } catch (HsmException e) {
            if (e.fault() == Fault.SESSION_HANDLE_INVALID || e.fault() == Fault.DEVICE_REMOVED) {
                ended = true;
            }
            throw e;
        }
    }
}
