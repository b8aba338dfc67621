// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Configure;
import org.ferrohsm.core.admin.KeyAction.Decapsulate;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Derive;
import org.ferrohsm.core.admin.KeyAction.Destroy;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.Rewrap;
import org.ferrohsm.core.admin.KeyAction.Rotate;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Numbers;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.store.api.StoreWriter;

/** The one way from a client's {@link KeyRequest} to its key: checks the right and the terms, picks the version, and runs the action. */
public final class ClientKeyCalls {
    private static final int LONGEST_PURPOSE = 200;
    private static final int MAX_ATTEMPTS = 8;
    private static final Set<Right> PROTECTING = Set.of(Right.SIGN, Right.ENCRYPT, Right.REWRAP);
    private static final Set<Right> WITH_CONTEXT =
            Set.of(Right.SIGN, Right.VERIFY, Right.ENCRYPT, Right.DECRYPT, Right.REWRAP);

    private final KeyUses uses;
    private final VersionedKeys versionedKeys;
    private final EncryptionCounts counts;
    private final WaitingCalls waiting;
    private final VersionReceipts receipts;
    private final NamedLocks locks = new NamedLocks();

    public ClientKeyCalls(
            KeyUses uses,
            VersionedKeys versionedKeys,
            GovernanceService governance,
            AuditLog audit,
            Clock clock,
            SecureRandom random) {
        this.uses = uses;
        this.versionedKeys = versionedKeys;
        this.counts = new EncryptionCounts(versionedKeys);
        this.waiting = new WaitingCalls(uses, governance, audit, clock, random);
        this.receipts = new VersionReceipts(audit, clock, random);
    }

    public CallResult perform(ClientCall caller, KeyRequest request, CallTerms terms) {
        Right right = request.action().right();
        if (terms.purpose().length() > LONGEST_PURPOSE) {
            throw Fault.ARGUMENTS_BAD.because("the purpose can have at most " + LONGEST_PURPOSE + " characters");
        }
        if (request.context().isPresent() && !WITH_CONTEXT.contains(right)) {
            throw Fault.ARGUMENTS_BAD.because("only signatures and ciphertexts can have a context");
        }
        // A call that waits would keep these as "unchanged".
        if (request.action() instanceof Configure settings
                && Stream.of(settings.minEncryption(), settings.minDecryption(), settings.rotateAfter())
                        .anyMatch(setting -> setting.orElse(0L) < 0)) {
            throw Fault.ARGUMENTS_BAD.because("a key's settings cannot be negative");
        }
        if (!terms.origin().isEmpty()) {
            caller.stateOrigin(terms.origin());
        }
        caller.statePurpose(terms.purpose());
        caller.require(right);
        // The emergency stop does not wait for a rotation.
        if (!request.action().isChange() || right == Right.SUSPEND) {
            return once(caller, request, terms);
        }
        RunningCall.slow();
        // Changes to one key would only make each other start again.
        return locks.with("key " + caller.token() + request.label(), () -> once(caller, request, terms));
    }

    /** Carries out a waiting call once it is approved, or repeats its result. */
    public CallResult result(ClientCall caller, UUID id) {
        return waiting.result(caller, id);
    }

    private CallResult once(ClientCall caller, KeyRequest request, CallTerms terms) {
        String idempotencyKey = terms.conditions().idempotencyKey();
        if (idempotencyKey.isEmpty()) {
            return withCurrentVersion(caller, request, terms, Optional.empty());
        }
        return locks.with(caller.token() + caller.client().name() + " " + idempotencyKey, () -> {
            CallStore kept = waiting.keptFor(caller);
            Supplier<StoredCall> call = () -> StoredCall.of(terms.versionId().orElse(CallStore.NO_REQUEST), request);
            CallStore.Place place = kept.placeOf(idempotencyKey, call);
            if (request.action() instanceof Rotate
                    && !(place.isTaken() && kept.hasRequest(place.id().get()))) {
                return receipts.once(
                        caller,
                        place,
                        call.get(),
                        () -> plan(caller, request, terms),
                        plan -> withCurrentVersion(
                                caller, request, terms.withVersionId(plan.replaces()), Optional.of(place.id())));
            }
            return place.isTaken()
                    ? result(caller, place.id().get())
                    : withCurrentVersion(caller, request, terms, Optional.of(place.id()));
        });
    }

    private static VersionReceipts.Plan plan(ClientCall caller, KeyRequest rotation, CallTerms terms) {
        VersionedKey versionedKey = VersionedKey.require(caller, rotation)
                .matching(terms.conditions().etags());
        return new VersionReceipts.Plan(
                terms.versionId().orElse(versionedKey.newest().id()),
                Numbers.next(versionedKey.whole(caller)),
                new byte[0]);
    }

    /** A rotation can retire the newest version in the middle of a call, which then starts again with its successor. */
    private CallResult withCurrentVersion(
            ClientCall caller, KeyRequest request, CallTerms terms, Optional<Supplier<UUID>> id) {
        VersionedKey versionedKey = PROTECTING.contains(request.action().right())
                ? versionedKeys.upToDate(caller, request.label())
                : VersionedKey.require(caller, request);
        for (int attempt = 1; ; attempt++) {
            try {
                CallResult result = AmbiguousVersions.withVersion(
                        caller,
                        versionedKey.matching(terms.conditions().etags()),
                        request,
                        terms.versionId(),
                        (now, key) -> run(caller, now, key, request, terms, id));
                counts.count(caller, request.label(), result);
                return result;
            } catch (HsmException e) {
                if ((e.fault() != Fault.KEY_FUNCTION_NOT_PERMITTED
                                && !isOvertaken(e, request.action(), terms.conditions()))
                        || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                String before = versionedKey.etag();
                versionedKey = VersionedKey.require(caller, request);
                // The ETag does not show every change, and the emergency stop must outlast all of them.
                boolean stops = request.action().right() == Right.SUSPEND && NamedKeys.isConflict(e);
                if (versionedKey.etag().equals(before) && !stops) {
                    throw e;
                }
                caller.abortOperations();
            }
        }
    }

    /** A rotation that retires would undo the winner's, so it is repeated only to fail on its condition. */
    private static boolean isOvertaken(HsmException failure, KeyAction action, Conditions conditions) {
        boolean retires = action instanceof Rotate rotate && rotate.retiresOlder();
        return NamedKeys.isConflict(failure) && (!retires || !conditions.etags().isEmpty());
    }

    /** {@code id} is that of the call's idempotency key. */
    private CallResult run(
            ClientCall caller,
            VersionedKey versionedKey,
            ClientKeyVersion key,
            KeyRequest request,
            CallTerms terms,
            Optional<Supplier<UUID>> id) {
        KeyAction action = request.action();
        if (action instanceof Rewrap rewrap) {
            return rewrap(caller, versionedKey, key, request, rewrap);
        }
        if (!terms.mayAsk()) {
            return withoutAsking(caller, versionedKey, key, request);
        }
        // The rules of either key can ask for the approval of a wrap.
        boolean asks = action instanceof Wrap
                ? uses.isGoverned(caller.session())
                : uses.needsApproval(caller.session(), key, action);
        // Other calls can simply be repeated, and their results are better not stored. A rotation has its receipt.
        if (!asks && (id.isEmpty() || !WaitingCalls.CHANGES.contains(action.right()) || action instanceof Rotate)) {
            return uses.run(caller, versionedKey, key, request);
        }
        StoredCall pinned = StoredCall.pinned(
                key,
                request,
                terms.conditions().etags().isEmpty() ? List.of() : List.of(versionedKey.etag()),
                action instanceof Wrap wrap
                        ? Optional.of(VersionedKey.require(caller, wrap.label())
                                .version(0)
                                .id())
                        : Optional.empty());
        return asks
                ? waiting.ask(caller, versionedKey, key, pinned, id.map(Supplier::get))
                : waiting.keepResult(
                        caller, versionedKey, pinned, id.orElseThrow().get());
    }

    private CallResult withoutAsking(
            ClientCall caller, VersionedKey versionedKey, ClientKeyVersion key, KeyRequest request) {
        if (uses.needsApproval(caller.session(), key, request.action())) {
            throw Reason.APPROVAL_REQUIRED.because(
                    "this key needs approval to " + request.action().right() + ", so that must be a call of its own");
        }
        return uses.run(caller, versionedKey, key, request);
    }

    private CallResult rewrap(
            ClientCall caller, VersionedKey versionedKey, ClientKeyVersion key, KeyRequest request, Rewrap rewrap) {
        KeyAction opening = new Decrypt(rewrap.ciphertext(), rewrap.associatedData(), false);
        byte[] plain = withoutAsking(
                        caller,
                        versionedKey,
                        key,
                        new KeyRequest(request.label(), key.number(), request.context(), opening))
                .data();
        try {
            VersionedKey now = VersionedKey.require(caller, request.label());
            KeyAction sealing = new Encrypt(plain, rewrap.associatedData(), rewrap.pkcs1());
            return withoutAsking(
                    caller,
                    now,
                    now.version(rewrap.newVersion()),
                    new KeyRequest(request.label(), rewrap.newVersion(), request.context(), sealing));
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    /** What the policy would say to a call with the newest version. */
    public Decision explain(ClientCall caller, String label, Right operation, String algorithm) {
        caller.require(operation);
        byte[] sample = new byte[Algorithm.NONCE_BYTES + Algorithm.TAG_BITS / Byte.SIZE];
        KeyAction action = switch (operation) {
            case SIGN -> new Sign(sample, Scheme.of(algorithm, false, false));
            case VERIFY -> new Verify(sample, sample, Scheme.of(algorithm, false, false));
            case ENCRYPT -> new Encrypt(sample, new byte[0], false);
            case DECRYPT -> new Decrypt(sample, new byte[0], false);
            case WRAP -> new Wrap("", algorithm);
            case UNWRAP -> new Unwrap(sample, algorithm, "", "", Optional.empty());
            case DERIVE -> new Derive(sample);
            case DECAPSULATE -> new Decapsulate(sample);
            case ROTATE -> new Rotate(true);
            case DESTROY -> new Destroy();
            default -> throw Fault.ARGUMENTS_BAD.because(operation + " is not an operation with a key");
        };
        return uses.explain(
                caller.session(), VersionedKey.require(caller, label).newest(), action);
    }

    /** Deletes the calls and results of a client. */
    public void forget(Session session, String client) {
        CallStore.clear(session.access(), client);
    }

    /** The same in the caller's transaction. */
    public static void forget(StoreWriter tx, UUID token, String client) {
        CallStore.clear(tx, token, client);
    }
}
