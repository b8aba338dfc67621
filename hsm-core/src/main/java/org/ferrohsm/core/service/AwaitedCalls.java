// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.operation.Operation;
import org.ferrohsm.core.session.AwaitedCall;
import org.ferrohsm.core.session.AwaitedCall.Completed;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.RunningCall;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for approval. In an asynchronous session they wait until the program asks for them (PKCS#11 3.2 section
 * 5.21), and in other sessions for as long as the settings say. A waiting call holds no lock or transaction.
 */
public final class AwaitedCalls {
    private static final long MILLIS_BETWEEN_LOOKS = 25;
    /** Looks after which time alone may have changed something. */
    private static final int LOOKS_BETWEEN_READS = 40;

    private final Governance governance;
    private final LongSupplier nanoTime;
    private final Duration patience;
    private final String serviceUrl;

    public AwaitedCalls(Governance governance, LongSupplier nanoTime, Duration patience, String serviceUrl) {
        this.governance = governance;
        this.nanoTime = nanoTime;
        this.patience = patience;
        this.serviceUrl = serviceUrl;
    }

    /**
     * One function of a session, as it may come to wait.
     *
     * @param name the function's name, e.g. {@code C_Sign}
     * @param flag CKF_* that names it in C_SessionCancel, 0 if none does
     * @param running the operation that it ends, null if it needs none
     * @param mayWait whether the caller can be kept waiting for as long as the configuration says
     * @param abandoned whether nobody awaits the call's answer any more
     * @param notices takes a line for the program's user when the call begins to wait. It can end the call with an exception
     */
    public record AwaitedFunction(
            String name,
            long flag,
            @Nullable OperationKind running,
            boolean mayWait,
            BooleanSupplier abandoned,
            Consumer<String> notices) {
        /** One whose caller takes no notices. */
        public AwaitedFunction(
                String name, long flag, @Nullable OperationKind running, boolean mayWait, BooleanSupplier abandoned) {
            this(name, flag, running, mayWait, abandoned, line -> {});
        }
    }

    /** Lets the operations of a session wait, if that is what its kind or the configuration asks for. */
    public void prepare(Session session) {
        if (session.asynchronous() || !patience(session).isZero()) {
            session.bePatient();
        }
    }

    /**
     * Does a call, or waits for its approval.
     *
     * @param again does it once it has been approved
     * @param completed its result as C_AsyncComplete gives it
     * @throws HsmException FUNCTION_REJECTED, PENDING, SESSION_CLOSED, and what the call itself throws
     */
    public <T> T run(
            Session session,
            AwaitedFunction function,
            Supplier<T> first,
            Supplier<T> again,
            Function<T, Completed> completed) {
        if (session.asynchronous()) {
            session.refuseSecondAwaited(function.name());
        }
        try {
            return first.get();
        } catch (HsmException e) {
            UUID request = e.request();
            if (request == null) {
                throw e;
            }
            if (session.asynchronous()) {
                session.await(new AwaitedCall(
                        function.name(),
                        function.flag(),
                        request,
                        () -> completed.apply(again.get()),
                        function.running()));
                throw pending(request, e);
            }
            if (patience(session).isZero()) {
                throw e;
            }
            return await(session, function, again, request, e);
        }
    }

    private Duration patience(Session session) {
        return session.application().settings().approvalWait().orElse(patience);
    }

    private static HsmException pending(UUID request, HsmException refusal) {
        return Fault.PENDING.awaiting(request, String.valueOf(refusal.getMessage()));
    }

    private <T> T await(
            Session session, AwaitedFunction function, Supplier<T> again, UUID opened, HsmException refusal) {
        long began = nanoTime.getAsLong();
        UUID request = opened;
        UUID announced = null;
        boolean done = false;
        try {
            while (true) {
                RunningCall.suspend();
                if (function.mayWait() && !request.equals(announced)) {
                    announced = request;
                    function.notices()
                            .accept("Waiting for approval: " + RequestLink.waysToVote(serviceUrl, List.of(request)));
                }
                awaitChange(session, function, request, began, refusal);
                RunningCall.checkpoint();
                try {
                    T result = again.get();
                    done = true;
                    return result;
                } catch (HsmException e) {
                    UUID next = e.request();
                    if (next == null) {
                        throw e;
                    }
                    request = next;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Fault.FUNCTION_FAILED.because("the waiting thread was interrupted", e);
        } finally {
            OperationKind running = function.running();
            if (!done && running != null) {
                session.abandon(running);
            }
        }
    }

    /** Returns when the request is approved, and throws when it never will be or the time is over. */
    private void awaitChange(Session session, AwaitedFunction function, UUID request, long began, HsmException refusal)
            throws InterruptedException {
        UUID token = session.access().token();
        long seen = -1;
        for (int look = 0; ; look++) {
            long revision = governance.revision();
            if (revision != seen || look % LOOKS_BETWEEN_READS == 0) {
                seen = revision;
                if (isApproved(token, request)) {
                    return;
                }
            }
            if (!function.mayWait()
                    || nanoTime.getAsLong() - began >= patience(session).toNanos()) {
                throw refusal;
            }
            if (session.closesWithin(MILLIS_BETWEEN_LOOKS)
                    || function.abandoned().getAsBoolean()) {
                throw Fault.SESSION_CLOSED.because("the session was closed while request " + request + " waited");
            }
        }
    }

    /** Whether a request is approved; FUNCTION_REJECTED if it never will be. */
    private boolean isApproved(UUID token, UUID request) {
        RequestState state = governance.standing(token, request);
        if (state.isOver()) {
            throw Fault.FUNCTION_REJECTED.because("request " + request + " is "
                    + state.name().toLowerCase(java.util.Locale.ROOT) + ": nothing was done");
        }
        return state == RequestState.APPROVED;
    }

    /**
     * The result of a function that has returned CKR_PENDING (section 5.21.1).
     *
     * @param room bytes that the caller has for it
     * @throws HsmException PENDING, OPERATION_NOT_INITIALIZED, FUNCTION_REJECTED, and what the function itself throws
     */
    public Completed complete(Session session, String function, int room) {
        synchronized (session) {
            AwaitedCall call = session.awaited(function);
            OperationKind running = call.running();
            Operation operation = running == null ? null : session.running(running);
            if (operation != null && Math.max(0, room) < operation.awaitedLength()) {
                return new Completed(Output.lengthOnly(operation.awaitedLength()), 0);
            }
            boolean waits = false;
            try {
                if (!isApproved(session.access().token(), call.request())) {
                    waits = true;
                    throw Fault.PENDING.awaiting(
                            call.request(), "request " + call.request() + " is waiting for approval");
                }
                return call.again().get();
            } catch (HsmException e) {
                UUID next = e.request();
                if (next != null && !waits) {
                    waits = true;
                    session.await(call.waitingFor(next));
                    throw pending(next, e);
                }
                throw e;
            } finally {
                if (!waits) {
                    session.endAwaited(function);
                    if (running != null) {
                        session.abandon(running);
                    }
                }
            }
        }
    }
}
