// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.Governance.Kept;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.ImpliedOperations;
import org.ferrohsm.core.governance.SavedUse;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.operation.Operation;
import org.ferrohsm.core.operation.Permit;
import org.ferrohsm.core.operation.SealedOutcome;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.AwaitedCall;
import org.ferrohsm.core.session.AwaitedCall.Completed;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;

/**
 * Calls that wait for approval and outlive their session (PKCS#11 3.2 sections 5.21.2 and 5.21.3). Their results are stored
 * under the token key until the request ends, so reading them needs a login.
 */
public final class SavedCalls {
    private final Governance governance;
    private final MechanismTable mechanisms;
    private final Gate gate;
    private final SharedSigning signing;
    private final SecureRandom random;

    public SavedCalls(
            Governance governance, MechanismTable mechanisms, Gate gate, SharedSigning signing, SecureRandom random) {
        this.signing = signing;
        this.gate = gate;
        this.governance = governance;
        this.mechanisms = mechanisms;
        this.random = random;
    }

    /**
     * Hands a call over to whoever asks for it by the number that it gets, the first 64 bits of its request's id.
     *
     * @throws HsmException OPERATION_NOT_INITIALIZED if the function does not wait; STATE_UNSAVEABLE where it begins anew
     *     with each try, where its key is a session's or nobody is logged in
     */
    public long save(Session session, String function) {
        synchronized (session) {
            AwaitedCall call = session.awaited(function);
            OperationKind kind = call.running();
            TokenKeys keys = session.access().keys();
            Lease lease = kind == null ? null : session.running(kind).lease();
            if (kind == null
                    || !keys.openPrivate()
                    || !((lease instanceof SharedSigning.Use shared ? shared.lease() : lease)
                            instanceof GovernedUse use)) {
                throw unsaveable(function);
            }
            Operation operation = session.running(kind);
            session.application().quota().requireSize(operation.awaitedLength());
            SavedUse saved;
            try (SecretBytes key = key(keys.tokenKey(), call.request())) {
                UnaryOperator<byte[]> sealer =
                        result -> Envelope.seal(key, associated("result", call.request()), result, random);
                // A shared key signs only once the call is approved, so its input takes the place of an outcome.
                saved = use.saved(
                        function,
                        lease instanceof SharedSigning.Use shared
                                ? sealer.apply(shared.saved())
                                : operation.sealOutcome(sealer),
                        message -> Envelope.seal(key, associated("message", call.request()), message, random));
            }
            if (saved == null) {
                throw unsaveable(function);
            }
            operation.leaveElsewhere();
            governance.keep(session.access().token(), call.request(), saved);
            operation.handOver();
            session.endAwaited(function);
            session.end(kind);
            return call.request().getMostSignificantBits();
        }
    }

    private static HsmException unsaveable(String function) {
        return Fault.STATE_UNSAVEABLE.because(function + " cannot continue after its session is closed");
    }

    /**
     * Takes a call up that was saved.
     *
     * @param room bytes that the caller has for its result
     * @return nothing, or the length of the result if there is too little room
     * @throws HsmException SAVED_STATE_INVALID if there is no such call, or none of this account's
     */
    public Output join(Session session, String function, long id, int room) {
        UUID token = session.access().token();
        Kept kept = governance
                .kept(token, id)
                .filter(each -> each.use().function().equals(function)
                        && each.use().requester().equals(Gate.requester(session).id()))
                .orElseThrow(
                        () -> Fault.SAVED_STATE_INVALID.because("this account has no saved call with that identifier"));
        SavedUse use = kept.use();
        HsmObject key = key(session, use)
                .orElseThrow(() ->
                        Fault.SAVED_STATE_INVALID.because("the call's key has changed or is no longer accessible"));
        byte[] saved = open(session, kept, "result", use.result());
        byte[] sealed = use.message();
        Message message = sealed == null ? null : Message.decode(open(session, kept, "message", sealed));
        synchronized (session) {
            session.refuseSecondAwaited(function);
            GovernedUse governed = use.by(governance, token, Gate.requester(session), key, given(use), message)
                    .guardedBy(session.access()::newest, () -> requireState(session, use, key))
                    .whenApproved(() -> session.access()
                            .rules()
                            .firstUse(
                                    key,
                                    Objects.requireNonNull(use.mechanism()),
                                    use.operation().use().orElseThrow()));
            gate.enforcer().mayKeep(session, governed);
            SharedSigning.Use shared =
                    SharedKey.is(key.attributes()) ? signing.resume(session, key, saved, governed) : null;
            Lease lease = shared == null ? governed : shared;
            byte[] plain = shared == null ? saved : shared.signature();
            SealedOutcome outcome = use.isOutcome() ? new SealedOutcome(saved) : null;
            int bound = outcome == null ? plain.length : outcome.bound();
            if (Math.max(0, room) < bound) {
                return Output.lengthOnly(bound);
            }
            session.await(new AwaitedCall(
                    function,
                    0,
                    kept.request(),
                    () -> {
                        byte[] result = Permit.compute(
                                lease, permit -> lease.result(() -> outcome == null ? plain : outcome.open(permit)));
                        lease.used();
                        return new Completed(Output.of(result), 0);
                    },
                    null));
            return Output.of(new byte[0]);
        }
    }

    private void requireState(Session session, SavedUse saved, HsmObject key) {
        PolicyEnforcer.Use use = new PolicyEnforcer.Use(
                saved.action(),
                session.access().newest(key),
                null,
                MechanismCall.of(Objects.requireNonNull(saved.mechanism())),
                saved.operation().use().orElseThrow());
        gate.rights().requireStill(session, use);
        gate.states().admit(session, use, gate.states().stamp(session), false);
        gate.enforcer().requireCurrent(session, use.withKey(key), null);
        // Its format was checked under this policy, since a new one ends the request. But the key may have got an
        // OpenPGP certificate.
        gate.formats().require(session, use, () -> Set.of(SignedFormat.BARE, SignedFormat.X509));
    }

    /** Whether the caller chose the nonce is not known any more: it counts as chosen. */
    private ImpliedOperations given(SavedUse use) {
        Long mechanism = use.mechanism();
        return mechanism == null
                ? ImpliedOperations.NOTHING
                : ImpliedOperations.of(
                        mechanisms.require(mechanism), use.operation().use().orElseThrow(), true);
    }

    private static Optional<HsmObject> key(Session session, SavedUse use) {
        long[] handles = session.access()
                .find(Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_UNIQUE_ID, use.key().toString())
                        .build());
        return handles.length == 0
                ? Optional.empty()
                : Optional.of(session.access().open(handles[0], Fault.SAVED_STATE_INVALID))
                        .filter(key -> VersionId.revision(key) == use.keyVersion());
    }

    private static byte[] open(Session session, Kept kept, String what, byte[] sealed) {
        TokenKeys keys = session.access().keys();
        if (!keys.openPrivate()) {
            throw Fault.SAVED_STATE_INVALID.because("nobody is logged in");
        }
        try (SecretBytes key = key(keys.tokenKey(), kept.request())) {
            return Envelope.open(
                    key, associated(what, kept.request()), sealed, "the saved " + what + " of " + kept.request());
        }
    }

    private static SecretBytes key(SecretBytes tokenKey, UUID request) {
        return Hkdf.key(tokenKey, Binding.of("ferrohsm awaited result").with(request));
    }

    private static byte[] associated(String what, UUID request) {
        return Binding.of("ferrohsm awaited " + what + " of").with(request).bytes();
    }
}
