// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.nio.channels.ClosedByInterruptException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;

/** Carries one application's calls to a daemon. For many threads. */
public interface Transport {
    /**
     * Makes a call.
     *
     * @throws HsmException what the daemon answers, or why none does
     */
    <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer);

    /** The same for a call in a session. If it is {@linkplain #isInterrupt interrupted}, the session is no longer the caller's. */
    default <T> T call(long session, Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
        return call(call, request, answer);
    }

    /** Whether an interrupt of this thread has ended a call. */
    static boolean isInterrupt(HsmException failure) {
        return failure.getCause() instanceof ClosedByInterruptException;
    }

    /** C_OpenSession. */
    long open(long slot, long flags);

    /** All objects that match. {@code request} writes the parts of C_FindObjectsInit. */
    long[] search(long session, Consumer<WireWriter> request);

    /** Changes whenever the application has ended, and its sessions, handles and login with it. */
    int generation();

    /** Ends the application. Another begins when it is needed. */
    void close();
}
