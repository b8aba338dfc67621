// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.AeadParameters;
import org.ferrohsm.core.mechanism.parameter.KeyedParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.operation.Operation;
import org.ferrohsm.core.profile.UsedNonces;
import org.ferrohsm.core.secret.ClosedSecretException;
import org.ferrohsm.core.session.RepeatedInit;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * The common steps of a session's operations, whatever their kind. It fixes the order of the checks. A fault ends an operation, but
 * a length query or a short buffer does not (PKCS#11 3.2 section 5.2).
 */
final class OperationFlow {
    private final Gate gate;
    private final Nonces nonces;

    OperationFlow(Gate gate, Nonces nonces) {
        this.gate = gate;
        this.nonces = nonces;
    }

    /** What a mechanism has if it can do an operation. */
    interface Capability<F> {
        @Nullable
        F of(Mechanism mechanism);
    }

    /** Opens the running part of an operation, once the key has been admitted. */
    interface Opener<F> {
        Operation open(F factory, HsmObject key, Lease lease);
    }

    /** Begins an operation with a key. */
    <F> void init(
            Session session,
            OperationKind kind,
            MechanismCall call,
            long handle,
            Capability<F> capability,
            Opener<F> opener) {
        session.indicate(false);
        long revision = session.access().store().recentRevision();
        if (revision != TokenStore.NO_REVISION) {
            synchronized (session) {
                RepeatedInit.Init init = new RepeatedInit.Init(kind, call, handle, revision);
                if (!session.runs(kind)
                        && session.repeated()
                                .defer(init, () -> begin(session, kind, call, handle, capability, opener))) {
                    return;
                }
            }
        }
        begin(session, kind, call, handle, capability, opener);
    }

    private <F> void begin(
            Session session,
            OperationKind kind,
            MechanismCall call,
            long handle,
            Capability<F> capability,
            Opener<F> opener) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        long revision = session.access().store().recentRevision();
        F factory = capability.of(mechanism);
        synchronized (session) {
            session.refuseSecond(kind);
            if (factory == null) {
                throw Fault.MECHANISM_INVALID.because(mechanism.name() + " does not support " + kind);
            }
            // Those of a message, whose nonce the token makes, are checked when it is opened.
            if (!(call.parameters() instanceof MessageParameters)) {
                mechanism.checkParameters(call.parameters());
            }
            HsmObject key = key(session, mechanism, handle);
            Lease lease = gate.admit(session, action(kind), key, call, kind.usage());
            session.begin(kind, opened(key, lease, () -> {
                UsedNonces.Pair nonce = nonces.brought(session, key, call, kind.usage());
                Operation operation = opener.open(factory, key, lease);
                operation.uses(nonce);
                gate.indicator().mark(operation, call, key, kind.usage());
                if (lease instanceof FreeUse && nonce == null && !asksForPin(key)) {
                    if (revision != TokenStore.NO_REVISION) {
                        session.repeated()
                                .succeeded(new RepeatedInit.Init(kind, call, handle, revision), key.version());
                    }
                    if (!protectsWithNonce(kind, call)) {
                        operation.markRepeatable();
                    }
                }
                return operation;
            }));
        }
    }

    /** Such an Init depends on the bytes of its nonce: it refuses a used one, and may return one that the token has made. */
    private static boolean protectsWithNonce(OperationKind kind, MechanismCall call) {
        return kind != OperationKind.DECRYPT
                && kind != OperationKind.VERIFY
                && (call.parameters() instanceof AeadParameters || call.parameters() instanceof MessageParameters);
    }

    /**
     * The key behind a handle, if it is one for the mechanism.
     *
     * @throws HsmException KEY_HANDLE_INVALID, KEY_TYPE_INCONSISTENT
     */
    static HsmObject key(Session session, Mechanism mechanism, long handle) {
        HsmObject key = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        if (!mechanism.takes(key.keyType())) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(mechanism.name() + " cannot be used with this type of key");
        }
        return key;
    }

    /** The parameters of a digest, with the keys that they name. It reads only what is public of those, so it is no use of them. */
    static MechanismParameters withKeys(Session session, MechanismCall call) {
        return call.parameters() instanceof KeyedParameters keyed
                ? keyed.withKeys(keyed.keyHandles().stream()
                        .map(handle -> session.access().open(handle, Fault.KEY_HANDLE_INVALID))
                        .toList())
                : call.parameters();
    }

    /** The operation of an admitted key; whatever fails is on record. */
    private static Operation opened(HsmObject key, Lease lease, Supplier<Operation> opener) {
        return lease.recordingFailure(() -> {
            Operation operation = opener.get();
            operation.hold(key.footprint());
            if (asksForPin(key)) {
                operation.needLogin();
            }
            return operation;
        });
    }

    static boolean asksForPin(HsmObject key) {
        return key.attributes().flag(Cka.CKA_ALWAYS_AUTHENTICATE);
    }

    /** One step of a running operation that goes on. */
    static <O extends Operation, T> T part(Session session, OperationKind kind, Class<O> type, Function<O, T> step) {
        synchronized (session) {
            O operation = running(session, kind, type);
            refuseMixture(session, kind, operation, false);
            endWithoutLogin(session, kind, operation);
            return aborting(fault -> session.abort(kind, fault), () -> step.apply(operation));
        }
    }

    /** The last step of a running operation, which ends with its output. */
    static <O extends Operation> Output last(
            Session session, OperationKind kind, Class<O> type, boolean whole, Function<O, Output> step) {
        synchronized (session) {
            O operation = running(session, kind, type);
            refuseMixture(session, kind, operation, whole);
            endWithoutLogin(session, kind, operation);
            if (whole) {
                operation.takeWhole();
            }
            Output output = aborting(fault -> abort(session, kind, fault), () -> step.apply(operation));
            if (output.bytes() != null) {
                session.end(kind);
            }
            return output;
        }
    }

    /**
     * OPERATION_ACTIVE if a single-part call follows parts or the reverse. As every fault this ends the operation: a call to
     * C_Digest and its like "always terminates the active operation" unless it tells a length (PKCS#11 3.2 section 5.12.2).
     */
    private static void refuseMixture(Session session, OperationKind kind, Operation operation, boolean whole) {
        if (!operation.takes(whole)) {
            session.abort(kind, Fault.OPERATION_ACTIVE);
            throw Fault.OPERATION_ACTIVE.because("the operation was started "
                    + (whole ? "in parts: finish it with its Final function" : "in a single part"));
        }
    }

    /**
     * The running operation, if it was begun by the function that belongs to the caller's.
     *
     * @throws HsmException OPERATION_NOT_INITIALIZED
     */
    static <O extends Operation> O running(Session session, OperationKind kind, Class<O> type) {
        Operation operation = session.running(kind);
        if (!type.isInstance(operation)) {
            throw Fault.OPERATION_NOT_INITIALIZED.because("the active operation was started by another Init function");
        }
        if (operation.isAwaiting()) {
            throw Fault.OPERATION_ACTIVE.because("the operation is complete and is waiting for approval");
        }
        return type.cast(operation);
    }

    /** A fault ends the operation, unless that its result waits for approval. */
    static void abort(Session session, OperationKind kind, Fault fault) {
        if (!session.running(kind).isAwaiting()) {
            session.abort(kind, fault);
        }
    }

    /** A call without the login that the key asks for ends the operation, as every fault of such a call does. */
    private static void endWithoutLogin(Session session, OperationKind kind, Operation operation) {
        if (operation.loginNeeded()) {
            session.abort(kind, Fault.USER_NOT_LOGGED_IN);
            throw pinOwed();
        }
    }

    static void refuseWithoutLogin(Operation operation) {
        if (operation.loginNeeded()) {
            throw pinOwed();
        }
    }

    static HsmException pinOwed() {
        return Fault.USER_NOT_LOGGED_IN.because(
                "the key asks for the PIN before each use: log in as CKU_CONTEXT_SPECIFIC");
    }

    /** Does a step; whatever goes wrong is told to {@code abort} first. */
    static <T> T aborting(Consumer<Fault> abort, Supplier<T> step) {
        Fault failure = Fault.GENERAL_ERROR;
        boolean done = false;
        try {
            T result = step.get();
            done = true;
            return result;
        } catch (HsmException e) {
            failure = e.fault();
            throw e;
        } catch (ClosedSecretException e) {
            failure = Fault.OPERATION_NOT_INITIALIZED;
            throw failure.because(
                    "the operation's key is no longer available: it was destroyed, or the user logged out", e);
        } finally {
            if (!done) {
                abort.accept(failure);
            }
        }
    }

    /** How an operation appears in the audit log. */
    static AuditAction action(OperationKind kind) {
        return switch (kind) {
            case SIGN, SIGN_RECOVER, MESSAGE_SIGN -> AuditAction.SIGN;
            case VERIFY, VERIFY_RECOVER, MESSAGE_VERIFY -> AuditAction.VERIFY;
            case ENCRYPT, MESSAGE_ENCRYPT -> AuditAction.ENCRYPT;
            case DECRYPT, MESSAGE_DECRYPT -> AuditAction.DECRYPT;
            case DIGEST -> AuditAction.DIGEST_KEY;
        };
    }
}
