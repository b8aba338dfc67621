// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.handler;

import java.util.Map;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.AwaitedCall.Completed;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;

/**
 * Asynchronous functions (PKCS#11 3.2 section 5.21): what waits for approval is pending, everything else is done when it
 * returns, as the specification allows.
 */
final class AsyncCalls {
    private static final String FUNCTION = "C_";

    private AsyncCalls() {}

    static void addTo(Map<Call, Handler> table) {
        table.put(Call.C_AsyncComplete, AsyncCalls::complete);
        table.put(Call.C_AsyncGetID, AsyncCalls::id);
        table.put(Call.C_AsyncJoin, AsyncCalls::join);
    }

    private static void complete(Library library, WireReader in, WireWriter out) {
        long handle = in.ulong();
        String name = in.text();
        int room = in.room();
        in.end();
        Session session = session(library, handle, name);
        Completed completed = library.awaited().complete(session, name, room);
        CryptoCalls.reply(out, completed.output());
        out.ulong(completed.object());
    }

    private static void id(Library library, WireReader in, WireWriter out) {
        long handle = in.ulong();
        String name = in.text();
        in.end();
        out.ulong(library.saved().save(session(library, handle, name), name));
    }

    private static void join(Library library, WireReader in, WireWriter out) {
        long handle = in.ulong();
        String name = in.text();
        long id = in.ulong();
        int room = in.room();
        in.end();
        out.output(library.saved().join(session(library, handle, name), name, id, room));
    }

    private static Session session(Library library, long handle, String name) {
        Session session = library.session(handle);
        if (!name.startsWith(FUNCTION)) {
            throw Fault.ARGUMENTS_BAD.because("the function name is invalid");
        }
        return session;
    }
}
