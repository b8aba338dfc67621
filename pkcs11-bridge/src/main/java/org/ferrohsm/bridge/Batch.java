// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.ferrohsm.bridge.handler.Library;
import org.ferrohsm.bridge.handler.Prefetch;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.internal.MalformedMessageException;

/**
 * Several calls in one message (docs/spec/wire.md, "Batches"). Each runs as if it had come alone.
 *
 * @param session whose running operations the answer reports
 * @param subject what to prefetch from: an object, a slot or an operation
 */
record Batch(long session, Prefetch prefetch, long subject, List<ByteBuffer> calls) {
    /** More than the 64 KiB that the library holds back can contain. */
    private static final int MOST_CALLS = 4096;
    /** Where the answer of the last call begins: after the id, the signature, and the first bytes of {@code ay}. */
    private static final int ANSWER_AT = 8 + Call.C_Batch.response().length() + 1 + Integer.BYTES;

    private static final int ERROR_SIZE = 17;

    /** Reads the whole batch, so that a malformed one does nothing. */
    static Batch read(WireReader in) {
        long session = in.ulong();
        Prefetch prefetch = Prefetch.of(in.octet());
        long subject = in.ulong();
        int count = in.count(Integer.BYTES);
        if (count == 0 || count > MOST_CALLS) {
            throw MalformedMessageException.because("a batch has 1 to " + MOST_CALLS + " calls");
        }
        List<ByteBuffer> calls = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            calls.add(in.message());
        }
        in.end();
        return new Batch(session, prefetch, subject, calls);
    }

    /**
     * Runs the calls until one fails.
     *
     * @param buffer has the request, and gets the answer
     * @param answerer answers a request into a buffer
     */
    Answer run(Library library, ByteBuffer buffer, BiFunction<ByteBuffer, ByteBuffer, Answer> answerer, DebugLog log) {
        long revision = library.revision();
        int succeeded = 0;
        Answer answer = null;
        while (answer == null && succeeded < calls.size() - 1) {
            Answer held = answerer.apply(calls.get(succeeded), ByteBuffer.allocate(ERROR_SIZE));
            discard(held);
            if (held.returnValue() == Ckr.CKR_OK || hasEnded(held)) {
                succeeded++;
            } else {
                WireWriter out = WireWriter.answer(place(buffer), Call.ERROR);
                answer = new Answer(held.call(), held.returnValue(), out, out.error(held.returnValue()));
            }
        }
        if (answer == null) {
            answer = answerer.apply(calls.get(succeeded), place(buffer));
            succeeded += answer.returnValue() == Ckr.CKR_OK ? 1 : 0;
        }
        WireWriter out = WireWriter.answer(buffer, Call.C_Batch);
        include(answer, out);
        out.ulong(succeeded);
        out.ulong(revision);
        out.ulong(library.operations(session));
        (succeeded == calls.size() ? prefetch : Prefetch.NOTHING)
                .write(library, session, subject, out, failure -> log.dropped("a prefetch", failure));
        return new Answer(Call.C_Batch, Ckr.CKR_OK, out, out.end());
    }

    private static ByteBuffer place(ByteBuffer buffer) {
        return buffer.slice(ANSWER_AT, buffer.capacity() - ANSWER_AT);
    }

    /** The library passes over handles that it has handed out. If a logout has ended that search, the program's next step of it says so. */
    private static boolean hasEnded(Answer held) {
        return held.call() == Call.C_FindObjects && held.returnValue() == Ckr.CKR_OPERATION_NOT_INITIALIZED;
    }

    private static void discard(Answer answer) {
        byte[] bytes = answer.out().overflow(answer.length());
        if (bytes != null) {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static void include(Answer answer, WireWriter out) {
        out.octet(1);
        out.u32(answer.length());
        byte[] overflow = answer.out().overflow(answer.length());
        if (overflow == null) {
            out.skip(answer.length());
        } else {
            out.raw(overflow);
            Arrays.fill(overflow, (byte) 0);
        }
    }
}
