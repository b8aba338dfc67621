// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.Waiting;
import org.ferrohsm.core.audit.AuditAction;
import org.ferrohsm.core.audit.AuditEvent;
import org.ferrohsm.core.audit.AuditLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Dossier;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Identities;

/** Checks a client's right to a call, and either carries it out or keeps it until it is approved. */
public final class RingCalls {
    private static final int MAX_WAITING = 64;
    private static final int MAX_KEPT_BYTES = 64 * 1024;
    private static final int LONGEST_PURPOSE = 200;

    private final KeyUses uses;
    private final GovernanceService governance;
    private final AuditLog audit;
    private final Clock clock;
    private final SecureRandom random;
    private final NamedLocks locks = new NamedLocks();

    public RingCalls(KeyUses uses, GovernanceService governance, AuditLog audit, Clock clock, SecureRandom random) {
        this.uses = uses;
        this.governance = governance;
        this.audit = audit;
        this.clock = clock;
        this.random = random;
    }

    public CallResult perform(ClientCall caller, KeyCall call, boolean mayAsk, String purpose) {
        RingKey key = authorize(caller, call);
        if (purpose.length() > LONGEST_PURPOSE) {
            throw Fault.ARGUMENTS_BAD.because("the purpose can have at most " + LONGEST_PURPOSE + " characters");
        }
        caller.statePurpose(purpose);
        if (call.operation() == Right.REWRAP) {
            return rewrap(caller, key, call);
        }
        // The rules of either key can ask for the approval of a wrap.
        if (mayAsk
                && (call.operation() == Right.WRAP
                        ? uses.isGoverned(caller.session())
                        : uses.needsApproval(caller.session(), key, call))) {
            return withKept(caller, kept -> ask(caller, kept, key, KeptCall.of(key, call)));
        }
        return mayAsk ? uses.run(caller, key, call) : withoutAsking(caller, key, call);
    }

    public CallResult result(ClientCall caller, UUID id) {
        return withKept(caller, kept -> {
            KeptCalls.Entry entry = tidy(caller, kept, open(caller)).stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElseThrow(RingCalls::unknown);
            KeptCall call = kept.get(id).orElseThrow(RingCalls::unknown);
            if (call.result().isPresent()) {
                return repeat(caller, entry, call);
            }
            RingKey key = sameKey(caller, call);
            RequestState state = governance.standing(caller.token(), entry.request());
            if (state.isOver()) {
                throw closed(entry, state);
            }
            return state == RequestState.PENDING
                    ? waiting(call, id, entry.request())
                    : attempt(caller, kept, key, call, Optional.of(entry));
        });
    }

    /** What the policy would say to a call with the newest version. */
    public Decision explain(ClientCall caller, String label, Right operation, String algorithm) {
        caller.require(operation);
        byte[] sample = new byte[Algorithm.NONCE_BYTES + Algorithm.TAG_BITS / Byte.SIZE];
        return uses.explain(
                caller.session(),
                KeyRing.require(caller, label).newest(),
                new KeyCall(operation, label, 0, algorithm, sample, new byte[0], false, false));
    }

    /** Deletes the calls and results of a client. */
    public void forget(Session session, String client) {
        KeptCalls.clear(session.access(), client);
    }

    private static RingKey authorize(ClientCall caller, KeyCall call) {
        caller.require(call.operation());
        KeyRing ring = KeyRing.require(caller, call.key());
        RingKey key = ring.version(call.version());
        if (call.operation() == Right.DESTROY
                && ring.versions().size() > 1
                && key.number() == ring.newest().number()) {
            throw Fault.OPERATION_ACTIVE.because(
                    "destroying the newest version would put an older one back in use: rotate the key, or destroy the older versions first");
        }
        return key;
    }

    private static RingKey sameKey(ClientCall caller, KeptCall call) {
        RingKey key = authorize(caller, call.call());
        if (!key.id().equals(call.key())) {
            throw Fault.KEY_HANDLE_INVALID.because("the call's key has been destroyed");
        }
        return key;
    }

    private CallResult withoutAsking(ClientCall caller, RingKey key, KeyCall call) {
        if (uses.needsApproval(caller.session(), key, call)) {
            throw Fault.FUNCTION_REJECTED.because(
                    "this key needs approval to " + call.operation() + ", so that must be a call of its own");
        }
        return uses.run(caller, key, call);
    }

    private CallResult rewrap(ClientCall caller, RingKey key, KeyCall call) {
        byte[] plain = withoutAsking(
                        caller, key, KeyCall.of(Right.DECRYPT, call.key(), key.number(), call.data(), call.extra()))
                .data();
        try {
            return withoutAsking(
                    caller,
                    KeyRing.require(caller, call.key()).newest(),
                    KeyCall.of(Right.ENCRYPT, call.key(), 0, plain, call.extra()));
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    private CallResult ask(ClientCall caller, KeptCalls kept, RingKey key, KeptCall call) {
        if (call.call().data().length + call.call().extra().length > MAX_KEPT_BYTES) {
            throw Fault.DATA_LEN_RANGE.because(
                    "a call that needs approval can have at most 64 KiB of data: sign a digest, or encrypt a data key");
        }
        Map<UUID, RequestState> open = open(caller);
        List<KeptCalls.Entry> entries = tidy(caller, kept, open);
        byte[] digest = call.digest();
        Optional<KeptCalls.Entry> same = entries.stream()
                .filter(each -> !each.finished() && Arrays.equals(each.digest(), digest))
                .findFirst();
        same.ifPresent(entry -> {
            RequestState state = governance.standing(caller.token(), entry.request());
            if (state == RequestState.DENIED || state == RequestState.REVOKED) {
                throw closed(entry, state);
            }
        });
        if (same.filter(entry -> open.containsKey(entry.request())).isEmpty()
                && entries.stream()
                                .filter(each -> open.get(each.request()) == RequestState.PENDING)
                                .count()
                        >= MAX_WAITING) {
            throw Fault.SESSION_COUNT.because("this client already has " + MAX_WAITING + " calls waiting for approval");
        }
        return attempt(caller, kept, key, call, same);
    }

    private CallResult attempt(
            ClientCall caller, KeptCalls kept, RingKey key, KeptCall call, Optional<KeptCalls.Entry> known) {
        try {
            CallResult result = uses.run(caller, key, call.call());
            known.ifPresent(entry -> kept.put(entry.id(), entry.request(), call.finished(result)));
            return result;
        } catch (HsmException e) {
            UUID request = e.request();
            if (request == null) {
                throw e;
            }
            UUID id = known.map(KeptCalls.Entry::id).orElseGet(() -> Identities.next(random));
            if (known.filter(entry -> entry.request().equals(request)).isEmpty()) {
                kept.put(id, request, call);
            }
            return waiting(call, id, request);
        }
    }

    /** A kept result is only as available as its key and the client's right to it. */
    private CallResult repeat(ClientCall caller, KeptCalls.Entry entry, KeptCall call) {
        if (call.call().operation() != Right.DESTROY) {
            sameKey(caller, call);
        }
        if (call.call().operation() == Right.WRAP) {
            KeyRing.require(caller, KeyTransfers.otherLabel(call.call()));
        }
        audit.append(AuditEvent.of(AuditAction.RESULT_READ)
                .actor(caller.session().access().actor())
                .token(caller.token())
                .detail("request", entry.request().toString())
                .build());
        return call.result().orElseThrow();
    }

    private CallResult withKept(ClientCall caller, Function<KeptCalls, CallResult> work) {
        return locks.with(
                caller.token() + caller.client().name(),
                () -> work.apply(new KeptCalls(caller, random, clock.millis())));
    }

    /** Another process may have opened a request since {@code open} was read. */
    private List<KeptCalls.Entry> tidy(ClientCall caller, KeptCalls kept, Map<UUID, RequestState> open) {
        return kept.tidy(request -> !open.containsKey(request)
                && governance.standing(caller.token(), request).isOver());
    }

    private Map<UUID, RequestState> open(ClientCall caller) {
        return governance.requests(caller.token()).stream()
                .filter(each -> !each.isOverdue(clock.millis()))
                .collect(Collectors.toMap(each -> each.request().id(), Dossier::state));
    }

    private static CallResult waiting(KeptCall call, UUID id, UUID request) {
        return new CallResult(
                call.call().operation(), call.call().version(), "", new byte[0], Optional.of(new Waiting(id, request)));
    }

    private static HsmException closed(KeptCalls.Entry entry, RequestState state) {
        boolean refused = state == RequestState.DENIED || state == RequestState.REVOKED;
        return Fault.FUNCTION_REJECTED.because("request " + entry.request() + " is "
                + state.name().toLowerCase(Locale.ROOT)
                + (refused ? ": the same call is refused for an hour" : ": make the call again to open a new request"));
    }

    private static HsmException unknown() {
        return Fault.OBJECT_HANDLE_INVALID.because("this client has no such call; results are kept for an hour");
    }
}
