// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge;

import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import org.ferrohsm.bridge.handler.EmbeddedApplications;
import org.ferrohsm.bridge.handler.Handlers;
import org.ferrohsm.bridge.handler.Library;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.ClosedSecretException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.ReturnValues;
import org.jspecify.annotations.Nullable;

/** Answers the messages of one application (docs/spec/wire.md). For many threads at once. */
public final class Bridge {
    private final Library library;
    private final Handlers handlers;
    private final Protocol protocol;
    private final DebugLog log;
    /** The calling thread's answer that did not fit its buffer. Not static: a process has one bridge, a test has many. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<byte[]> kept = new ThreadLocal<>();

    /** For the library in this process, which takes its configuration from {@code environment}. */
    Bridge(Map<String, String> environment, PrintStream debug) {
        this(
                new Library(new EmbeddedApplications(environment)),
                new Handlers(),
                Protocol.CURRENT,
                new DebugLog(environment, debug));
        library.sendNoticesTo(log::notice);
    }

    /** For calls about {@code library} in messages of {@code protocol}; many may share their handlers. */
    public Bridge(Library library, Handlers handlers, Protocol protocol, DebugLog log) {
        this.library = library;
        this.handlers = handlers;
        this.protocol = protocol;
        this.log = log;
    }

    /**
     * Answers the request in the first {@code requestLength} bytes of {@code buffer} in the same place.
     *
     * @return the answer's length; negative if it does not fit and waits for {@link #fetch}
     */
    public int call(ByteBuffer buffer, int requestLength) {
        return call(buffer, requestLength, call -> {});
    }

    /** The same, once {@code admission} has returned; it refuses by throwing. It sees an unknown call as {@link Call#ERROR}. */
    public int call(ByteBuffer buffer, int requestLength, Consumer<Call> admission) {
        buffer.clear();
        return length(answer(buffer, requestLength, buffer, admission, true));
    }

    private Answer answer(ByteBuffer request, int length, ByteBuffer into, Consumer<Call> admission, boolean alone) {
        Call call = null;
        try {
            WireReader in = new WireReader(request, length, protocol);
            try {
                call = Call.of(in.u32());
            } finally {
                admission.accept(call == null ? Call.ERROR : call);
            }
            if (call == null) {
                throw Fault.FUNCTION_NOT_SUPPORTED.because("unknown call id");
            }
            in.request(call);
            if (call == Call.C_Batch && alone) {
                Batch batch = Batch.read(in);
                return library.withoutWaiting(() -> batch.run(
                        library, into, (each, place) -> answer(each, each.capacity(), place, admission, false), log));
            }
            WireWriter out = WireWriter.answer(into, call, in.givesBack());
            library.serve(handlers.of(call), in, out);
            return new Answer(call, Ckr.CKR_OK, out, out.end());
        } catch (HsmException e) {
            return failed(into, call, ReturnValues.of(library.failed(call, log.withErrorId(name(call), e))), e);
        } catch (ClosedSecretException e) {
            return failed(into, call, Ckr.CKR_USER_NOT_LOGGED_IN, e);
        } catch (Throwable e) {
            Fault fault = e instanceof OutOfMemoryError ? Fault.HOST_MEMORY : Fault.GENERAL_ERROR;
            HsmException told = fault.because(log.unexpected(name(call), e));
            return failed(into, call, ReturnValues.of(library.failed(call, told)), e);
        } finally {
            library.measure(length);
        }
    }

    /** Copies the answer that this thread's last call kept into {@code buffer}; its length as in {@link #call}. */
    public int fetch(ByteBuffer buffer) {
        buffer.clear();
        byte[] answer = kept.get();
        if (answer == null) {
            return length(
                    failed(buffer, null, Ckr.CKR_GENERAL_ERROR, new IllegalStateException("no answer is waiting")));
        }
        if (answer.length > buffer.capacity()) {
            return -answer.length;
        }
        buffer.put(0, answer);
        kept.remove();
        Arrays.fill(answer, (byte) 0);
        return answer.length;
    }

    private Answer failed(ByteBuffer buffer, @Nullable Call call, long returnValue, Throwable reason) {
        log.failed(name(call), Ckr.name(returnValue), reason);
        WireWriter out = WireWriter.answer(buffer, Call.ERROR);
        return new Answer(call == null ? Call.ERROR : call, returnValue, out, out.error(returnValue));
    }

    private static String name(@Nullable Call call) {
        return call == null ? "message" : call.name();
    }

    private int length(Answer answer) {
        int length = answer.length();
        byte[] overflow = answer.out().overflow(length);
        if (overflow == null) {
            return length;
        }
        kept.set(overflow);
        return -length;
    }
}
