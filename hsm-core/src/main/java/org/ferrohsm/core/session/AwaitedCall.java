// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.jspecify.annotations.Nullable;

/**
 * A function that has returned CKR_PENDING and waits for approval (PKCS#11 3.2 section 5.21).
 *
 * @param function its name, e.g. {@code C_Sign}
 * @param flag CKF_* that names it in C_SessionCancel, 0 if none does
 * @param request the request for approval
 * @param again goes on with it; FUNCTION_REJECTED, with a request, if it still waits
 * @param running the session's operation that has the result, null where the function begins anew each time
 */
public record AwaitedCall(
        String function,
        long flag,
        UUID request,
        Supplier<Completed> again,
        @Nullable OperationKind running) {
    /** The same, waiting for another request. */
    public AwaitedCall waitingFor(UUID next) {
        return new AwaitedCall(function, flag, next, again, running);
    }

    /**
     * What a completed function gives (CK_ASYNC_DATA).
     *
     * @param output the bytes of its output buffer, none for functions without one
     * @param object the handle that it returns, 0 if none
     */
    public record Completed(Output output, long object) {
        /** Of a function that gives nothing but its success. */
        public static final Completed NOTHING = new Completed(Output.of(new byte[0]), 0);
    }
}
