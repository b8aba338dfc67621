// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.SessionInfo;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.operation.MessageOperation;
import org.ferrohsm.core.operation.NonceSource;
import org.ferrohsm.core.operation.Operation;
import org.ferrohsm.core.quota.MemoryCharge;
import org.ferrohsm.core.token.TokenAccess;
import org.jspecify.annotations.Nullable;

/**
 * A session (PKCS#11 3.2 section 2.4). Its running operations are guarded by the session itself: a service holds its
 * monitor for the length of a call, so that two threads that share a session by mistake harm nobody.
 */
public final class Session {
    private static final int OVERHEAD = 2048;
    private static final int BYTES_PER_NONCE_SOURCE = 256;

    private final Application application;
    private final MemoryCharge memory;
    private final TokenAccess access;
    private final RepeatedInit repeated;
    private final long handle;
    private final long slot;
    private final boolean readWrite;
    private final boolean asynchronous;
    private final Map<OperationKind, Operation> operations = new EnumMap<>(OperationKind.class);
    private final Map<UUID, NonceSource> nonces = new HashMap<>();
    private final Map<String, AwaitedCall> awaited = new HashMap<>();
    private final CountDownLatch closing = new CountDownLatch(1);

    /** The handle that the program uses, if it has chosen one itself; otherwise 0. */
    volatile long alias;

    private @Nullable FindCursor find;
    private @Nullable UUID loginAsked;
    private @Nullable Delegation delegation;
    private boolean loginGiven;
    private boolean patient;
    private volatile boolean validated;
    private boolean closed;
    private int awaitedCalls;
    private long awaitedBytes;

    /** How many logins of the application had ended when the session was last used. */
    private long logouts;

    Session(
            Application application,
            TokenAccess access,
            long handle,
            long slot,
            boolean readWrite,
            boolean asynchronous) {
        this.application = application;
        this.access = access;
        this.repeated = new RepeatedInit(access);
        this.handle = handle;
        this.slot = slot;
        this.readWrite = readWrite;
        this.asynchronous = asynchronous;
        this.logouts = access.logouts();
        this.memory = application.quota().charge();
        memory.set(OVERHEAD);
    }

    /** The client of the HTTP service that a session works for, as approval requests name it. */
    public record Delegation(RequesterId requester, String purpose, String origin) {}

    public void actFor(Delegation client) {
        delegation = client;
    }

    public @Nullable Delegation delegation() {
        return delegation;
    }

    public Application application() {
        return application;
    }

    /** The application's access to the session's token. */
    public TokenAccess access() {
        return access;
    }

    public RepeatedInit repeated() {
        return repeated;
    }

    public long handle() {
        return handle;
    }

    public long slot() {
        return slot;
    }

    public boolean readWrite() {
        return readWrite;
    }

    /** Whether functions may go on after they have returned (section 5.6.1). */
    public boolean asynchronous() {
        return asynchronous;
    }

    /** Lets operations wait for approval with their result, instead of ending without one. */
    public synchronized void bePatient() {
        patient = true;
    }

    /** Sets the service indicator: whether a validated module did all of the last operation. */
    public void indicate(boolean isValidated) {
        if (validated != isValidated) {
            validated = isValidated;
        }
    }

    public boolean lastWasValidated() {
        return validated;
    }

    /** State and flags (section 2.4.2, figures 3 and 4). */
    public SessionInfo info() {
        return SessionStates.info(slot, access.role(), readWrite, asynchronous);
    }

    /**
     * Begins an operation.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_ACTIVE if one of its kind is running
     */
    public void begin(OperationKind kind, Operation operation) {
        refuseSecond(kind);
        if (patient) {
            operation.bePatient(asynchronous());
        }
        operations.put(kind, operation);
    }

    /** Refuses a second operation of one kind, as {@link #begin} does. */
    public void refuseSecond(OperationKind kind) {
        if (runs(kind)) {
            throw Fault.OPERATION_ACTIVE.because("the session already has an active operation: " + kind);
        }
    }

    /**
     * The running operation of a kind.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_NOT_INITIALIZED
     */
    public Operation running(OperationKind kind) {
        indicate(false);
        try {
            access.notice();
        } catch (HsmException e) {
            interrupt(kind, e.fault());
            throw e;
        }
        requireOpen();
        repeated.run(kind);
        Operation operation = operations.get(kind);
        if (operation == null) {
            throw Fault.OPERATION_NOT_INITIALIZED.because(
                    "call the Init function first; the session has no active operation: " + kind);
        }
        return operation;
    }

    /** A failed call ends its operation or message (section 5.2), also if the store failed before the call reached it. */
    private void interrupt(OperationKind kind, Fault fault) {
        Operation operation = operations.get(kind);
        if (operation instanceof MessageOperation process) {
            process.failMessage(fault);
        } else if (operation == null || !operation.isAwaiting()) {
            abort(kind, fault);
        }
    }

    /** Whether an operation of a kind is running. */
    public boolean runs(OperationKind kind) {
        requireOpen();
        return operations.containsKey(kind) || repeated.isDeferred(kind);
    }

    boolean hasOperations() {
        return !operations.isEmpty();
    }

    /** All running operations. */
    public Iterable<Operation> running() {
        requireOpen();
        return operations.values();
    }

    /** The operation has given its result. */
    public void end(OperationKind kind) {
        Operation ended = operations.remove(kind);
        indicate(ended != null && ended.isValidated());
    }

    /** Ends an operation without a result; nothing happens if none is running. */
    public void abort(OperationKind kind, Fault fault) {
        repeated.cancel(kind);
        Operation operation = operations.remove(kind);
        if (operation != null) {
            operation.fail(fault);
        }
    }

    /**
     * Refuses a second search.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_ACTIVE if one is running
     */
    public void refuseSecondFind() {
        requireOpen();
        if (find != null) {
            throw Fault.OPERATION_ACTIVE.because("a search is already active: call C_FindObjectsFinal first");
        }
    }

    /** Begins a search, whose results are known. */
    public void beginFind(long[] found) {
        refuseSecondFind();
        find = new FindCursor(found);
    }

    /**
     * The running search.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_NOT_INITIALIZED if there is none
     */
    public FindCursor find() {
        requireOpen();
        if (find == null) {
            throw Fault.OPERATION_NOT_INITIALIZED.because("no search is active: call C_FindObjectsInit first");
        }
        return find;
    }

    /** Ends the search, if one is running. */
    public void endFind() {
        find = null;
    }

    /** Ends an operation that waits for approval; nothing happens if none does. */
    public synchronized void abandon(OperationKind kind) {
        Operation operation = operations.get(kind);
        if (operation != null && operation.isAwaiting()) {
            abort(kind, Fault.FUNCTION_REJECTED);
        }
    }

    /**
     * Refuses a function that waits for approval already.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_ACTIVE
     */
    public synchronized void refuseSecondAwaited(String function) {
        requireOpen();
        if (awaited.containsKey(function)) {
            throw Fault.OPERATION_ACTIVE.because(
                    function + " is waiting for approval: call C_AsyncComplete for the result");
        }
    }

    /** Keeps a call until it has been approved. */
    public synchronized void await(AwaitedCall call) {
        requireOpen();
        awaited.put(call.function(), call);
    }

    /**
     * The call of a function that waits for approval.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_NOT_INITIALIZED if none does
     */
    public synchronized AwaitedCall awaited(String function) {
        indicate(false);
        requireOpen();
        AwaitedCall call = awaited.get(function);
        if (call == null) {
            throw Fault.OPERATION_NOT_INITIALIZED.because(function + " is not performing an asynchronous operation");
        }
        return call;
    }

    /** A call waits no longer. */
    public synchronized void endAwaited(String function) {
        awaited.remove(function);
    }

    /** The calls that wait for approval and that {@code flags}, CKF_*, name wait no longer. */
    public synchronized List<AwaitedCall> endAwaited(long flags) {
        List<AwaitedCall> ended = awaited.values().stream()
                .filter(call -> (call.flag() & flags) != 0)
                .toList();
        ended.forEach(call -> awaited.remove(call.function()));
        return ended;
    }

    /** Waits until the session is closed, at most {@code millis}; whether it is. */
    public boolean closesWithin(long millis) throws InterruptedException {
        return closing.await(millis, TimeUnit.MILLISECONDS);
    }

    /** Ends all operations. */
    public void abortAll() {
        repeated.cancel();
        while (!operations.isEmpty()) {
            abort(operations.keySet().iterator().next(), Fault.FUNCTION_CANCELED);
        }
        find = null;
        awaited.clear();
        memory.set(OVERHEAD);
        loginAsked = null;
        loginGiven = false;
    }

    /**
     * Takes the login for one use of a key by a function without an Init; asks for it where it has not been given, so that
     * the call can be repeated after it.
     */
    public boolean takeLogin(UUID key) {
        boolean given = loginGiven && key.equals(loginAsked);
        loginAsked = given ? null : key;
        loginGiven = false;
        return given;
    }

    /** Whether the last use of a key by a function without an Init waits for a login. */
    public boolean asksLogin() {
        requireOpen();
        return loginAsked != null;
    }

    /** The login that was asked for has been given. */
    public void giveLogin() {
        loginGiven = loginAsked != null;
    }

    /** The nonces that this session has made for a key. */
    public NonceSource nonces(UUID key, SecureRandom random) {
        requireOpen();
        return nonces.computeIfAbsent(key, id -> new NonceSource(random));
    }

    /** Charges the user for what the session and its token keep in memory after a call of {@code request} bytes. */
    public synchronized void measure(int request) {
        if (awaited.size() > awaitedCalls) {
            awaitedBytes += request;
        } else if (awaited.isEmpty()) {
            awaitedBytes = 0;
        }
        awaitedCalls = awaited.size();
        long bytes = OVERHEAD
                + awaitedBytes
                + (long) BYTES_PER_NONCE_SOURCE * nonces.size()
                + (find == null ? 0 : find.footprint());
        for (Operation operation : operations.values()) {
            bytes += operation.footprint(request);
        }
        memory.set(bytes);
        application.measure(access);
    }

    void close() {
        memory.release();
        closed = true;
        closing.countDown();
        abortAll();
    }

    /** What a login has begun ends with it (section 5.6.9), also where another process has taken it away. */
    private void requireOpen() {
        if (closed) {
            throw Fault.SESSION_HANDLE_INVALID.because("the session has been closed");
        }
        long ended = access.logouts();
        if (ended != logouts) {
            logouts = ended;
            abortAll();
        }
    }
}
