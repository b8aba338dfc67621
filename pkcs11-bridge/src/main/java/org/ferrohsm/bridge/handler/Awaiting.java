// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.handler;

import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.service.AwaitedCalls.AwaitedFunction;
import org.ferrohsm.core.session.AwaitedCall.Completed;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.wire.Call;

/** Calls that may have to wait for approval: the last of an operation, and those that are one by themselves. */
final class Awaiting {
    private Awaiting() {}

    /** Ends an operation of the session. */
    static Output last(Library library, Session session, Call call, OperationKind kind, Supplier<Output> step) {
        AwaitedFunction function = new AwaitedFunction(
                call.name(), kind.flag(), kind, library.mayWait(), library::isAbandoned, library::notice);
        return library.awaited()
                .run(
                        session,
                        function,
                        step,
                        () -> library.crypto().complete(session, kind),
                        output -> new Completed(output, 0));
    }

    /** Does a whole operation; {@code flag} is the CKF_* that names it in C_SessionCancel, 0 if none does. */
    static <T> T whole(
            Library library,
            Session session,
            Call call,
            long flag,
            Supplier<T> operation,
            Function<T, Completed> completed) {
        AwaitedFunction function =
                new AwaitedFunction(call.name(), flag, null, library.mayWait(), library::isAbandoned, library::notice);
        return library.awaited().run(session, function, operation, operation, completed);
    }

    /** Does a whole operation that gives a handle. */
    static long handle(Library library, Session session, Call call, long flag, Supplier<Long> operation) {
        return whole(library, session, call, flag, operation, handle -> new Completed(Output.of(new byte[0]), handle));
    }
}
