// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Rotate;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Waiting;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.named.ValueIndex;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;

/** Keeps the calls that wait for approval, carries them out once they have it, and repeats their results. */
final class WaitingCalls {
    /** The calls whose result is a changed token, and holds no secret. */
    static final Set<Right> CHANGES = Set.of(Right.DESTROY, Right.EDIT, Right.ROTATE, Right.SUSPEND, Right.UNWRAP);

    private static final int MAX_WAITING = 64;

    private final KeyUses uses;
    private final GovernanceService governance;
    private final AuditLog audit;
    private final Clock clock;
    private final SecureRandom random;
    private final NamedLocks locks = new NamedLocks();

    WaitingCalls(KeyUses uses, GovernanceService governance, AuditLog audit, Clock clock, SecureRandom random) {
        this.uses = uses;
        this.governance = governance;
        this.audit = audit;
        this.clock = clock;
        this.random = random;
    }

    CallStore keptFor(ClientCall caller) {
        return new CallStore(caller, random, clock.millis());
    }

    /** Carries out a call that may need approval, or keeps it. {@code id} is that of its idempotency key. */
    CallResult ask(
            ClientCall caller, VersionedKey versionedKey, ClientKeyVersion key, StoredCall call, Optional<UUID> id) {
        return withKept(caller, key.attributes(), key.id(), kept -> ask(caller, kept, versionedKey, call, id));
    }

    /** Carries out a change that needs none, and keeps its result. */
    CallResult keepResult(ClientCall caller, VersionedKey versionedKey, StoredCall call, UUID id) {
        return attempt(caller, keptFor(caller), versionedKey, call, Optional.empty(), Optional.of(id));
    }

    CallResult result(ClientCall caller, UUID id) {
        Optional<HsmObject> key = keptFor(caller)
                .get(id)
                .flatMap(call -> ValueIndex.open(caller.session().access(), call.key()));
        return withKept(
                caller,
                key.map(HsmObject::attributes).orElse(AttributeSet.EMPTY),
                key.map(HsmObject::id).orElse(id),
                kept -> {
                    // Polling looks up one request, however many are open.
                    CallStore.Entry entry = kept
                            .tidy(each -> each.id().equals(id)
                                    && governance
                                            .standing(caller.token(), each.request())
                                            .isOver())
                            .stream()
                            .filter(each -> each.id().equals(id))
                            .findFirst()
                            .orElseThrow(WaitingCalls::unknown);
                    StoredCall call = kept.get(id).orElseThrow(WaitingCalls::unknown);
                    if (call.result().isPresent()) {
                        return repeat(caller, entry, call);
                    }
                    VersionedKey versionedKey = call.unchanged(caller);
                    RequestState state = governance.standing(caller.token(), entry.request());
                    if (state.isOver()) {
                        throw ClosedRequests.refusal(governance, caller, entry.request(), state);
                    }
                    if (state == RequestState.PENDING) {
                        return waiting(call, id, entry.request());
                    }
                    governance
                            .request(caller.token(), entry.request())
                            .ifPresent(record -> caller.continueFor(record.request()));
                    return attempt(
                            caller,
                            kept,
                            versionedKey,
                            call.meaning(entry.meaning()),
                            Optional.of(entry),
                            Optional.empty());
                });
    }

    private CallResult ask(
            ClientCall caller, CallStore kept, VersionedKey versionedKey, StoredCall call, Optional<UUID> id) {
        if (call.inputBytes() > CallRoom.SMALL_CALL_BYTES
                && !FileCalls.covers(call.request().action())) {
            throw Fault.DATA_LEN_RANGE.because(
                    "a call that needs approval can have at most 64 KiB of data: sign a digest, or encrypt a data key");
        }
        Map<UUID, RequestState> open = open(caller);
        List<CallStore.Entry> entries = tidy(caller, kept, open);
        byte[] digest = call.digest();
        Optional<CallStore.Entry> same = entries.stream()
                .filter(each -> !each.finished() && Arrays.equals(each.digest(), digest))
                .findFirst();
        entries.stream()
                .filter(each -> !each.finished()
                        && (Arrays.equals(each.digest(), digest) || Arrays.equals(each.meaning(), call.meaning())))
                .forEach(entry -> {
                    RequestState state = governance.standing(caller.token(), entry.request());
                    if (CallRoom.isRefused(state)) {
                        throw ClosedRequests.refusal(governance, caller, entry.request(), state);
                    }
                });
        boolean isNew = id.isPresent()
                || same.filter(entry -> open.containsKey(entry.request())).isEmpty();
        if (isNew && !isFreeRotation(caller, versionedKey, call)) {
            long waiting = entries.stream()
                    .filter(each -> open.get(each.request()) == RequestState.PENDING)
                    .count();
            if (waiting >= MAX_WAITING) {
                throw Fault.SESSION_COUNT.because(
                        "this client already has " + MAX_WAITING + " calls waiting for approval");
            }
            new CallRoom(kept, request -> governance.standing(caller.token(), request))
                    .make(entries, call.inputBytes());
        }
        return attempt(caller, kept, versionedKey, call, same, id);
    }

    /** Every change under a policy comes this way, but a rotation that needs no approval is not held up by those that do. */
    private boolean isFreeRotation(ClientCall caller, VersionedKey versionedKey, StoredCall call) {
        KeyAction action = call.request().action();
        return action instanceof Rotate
                && uses.explain(caller.session(), versionedKey.newest(), action) instanceof Decision.Allow;
    }

    private CallResult attempt(
            ClientCall caller,
            CallStore kept,
            VersionedKey versionedKey,
            StoredCall call,
            Optional<CallStore.Entry> known,
            Optional<UUID> chosen) {
        try {
            CallResult result = uses.run(caller, versionedKey, versionedKey.awaited(call.key()), call.request());
            known.ifPresent(entry -> kept.put(entry.id(), entry.request(), call.finished(result)));
            chosen.ifPresent(id -> kept.put(
                    id, known.map(CallStore.Entry::request).orElse(CallStore.NO_REQUEST), call.finished(result)));
            return result;
        } catch (HsmException e) {
            UUID request = e.request();
            if (request == null) {
                throw e;
            }
            UUID id = chosen.or(() -> known.map(CallStore.Entry::id)).orElseGet(() -> Identities.next(random));
            if (chosen.isPresent()
                    || known.filter(entry -> entry.request().equals(request)).isEmpty()) {
                kept.put(id, request, call);
            }
            return waiting(call, id, request);
        }
    }

    /** A kept result is only as available as its key and the client's right to it. */
    private CallResult repeat(ClientCall caller, CallStore.Entry entry, StoredCall call) {
        caller.require(call.operation());
        if (!CHANGES.contains(call.operation())) {
            uses.requireUsable(
                    caller.session(), VersionedKey.require(caller, call.label()).awaited(call.key()));
        }
        if (call.operation() == Right.WRAP) {
            VersionedKey other = VersionedKey.require(caller, call.exportedLabel());
            uses.requireUsable(
                    caller.session(), call.exported().map(other::awaited).orElseGet(other::newest));
        }
        AuditEvent.Builder event = CallStore.repetition(caller, call);
        audit.append((entry.request().equals(CallStore.NO_REQUEST)
                        ? event
                        : event.detail("request", entry.request().toString()))
                .build());
        return call.result().orElseThrow();
    }

    /** A shared key can wait seconds for its co-signers, so its calls take turns apart from the client's others. */
    private CallResult withKept(ClientCall caller, AttributeSet key, UUID id, Function<CallStore, CallResult> work) {
        boolean shared = SharedKey.is(key);
        if (shared) {
            RunningCall.suspend();
        }
        return locks.with(
                caller.token() + caller.client().name() + (shared ? "/" + id : ""), () -> work.apply(keptFor(caller)));
    }

    /** Another process may have opened a request since {@code open} was read. */
    private List<CallStore.Entry> tidy(ClientCall caller, CallStore kept, Map<UUID, RequestState> open) {
        return kept.tidy(each -> !open.containsKey(each.request())
                && governance.standing(caller.token(), each.request()).isOver());
    }

    private Map<UUID, RequestState> open(ClientCall caller) {
        return governance.requests(caller.token()).stream()
                .filter(each -> !each.isOverdue(clock.millis()))
                .collect(Collectors.toMap(each -> each.request().id(), RequestRecord::state));
    }

    private static CallResult waiting(StoredCall call, UUID id, UUID request) {
        return new CallResult(call.operation(), call.version(), "", new byte[0], Optional.of(new Waiting(id, request)));
    }

    private static HsmException unknown() {
        return Fault.OBJECT_HANDLE_INVALID.because("this client has no such call; results are kept for an hour");
    }
}
