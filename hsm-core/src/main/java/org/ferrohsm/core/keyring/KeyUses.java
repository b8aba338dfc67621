// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.MessageService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.family.EcdsaSignature;
import org.ferrohsm.crypto.object.KeyState;

/** Carries out one call through the ordinary services, so the profile, the policy and the audit log apply as to any program. */
public final class KeyUses {
    private static final byte[] NOTHING = new byte[0];

    private final CryptoService crypto;
    private final MessageService messages;
    private final ObjectService objects;
    private final KeyTransfers transfers;
    private final GovernanceService governance;
    private final KeyEdits edits;
    private final DeletionGuard deletion;

    public KeyUses(
            CryptoService crypto,
            MessageService messages,
            ObjectService objects,
            KeyService keys,
            GovernanceService governance,
            KeyEdits edits,
            DeletionGuard deletion) {
        this.edits = edits;
        this.deletion = deletion;
        this.transfers = new KeyTransfers(keys);
        this.crypto = crypto;
        this.messages = messages;
        this.objects = objects;
        this.governance = governance;
    }

    boolean needsApproval(Session session, RingKey key, KeyCall call) {
        return isGoverned(session)
                && (call.operation() == Right.EDIT || explain(session, key, call) instanceof Decision.NeedsApproval);
    }

    /** The emergency stop also holds back the results that a key has already made. */
    void requireUsable(Session session, RingKey key) {
        KeyState state = key.state(session, objects);
        if (!state.allowsExport()) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the key is " + state + ", so its results cannot be fetched again");
        }
    }

    boolean isGoverned(Session session) {
        return governance.inForce(session.access().token()).isPresent();
    }

    Decision explain(Session session, RingKey key, KeyCall call) {
        Right operation = call.operation();
        Long mechanism = operation == Right.DESTROY
                ? null
                : Long.valueOf(Algorithm.of(key.type(), call).call().type());
        boolean choosesNonce = operation != Right.ENCRYPT || key.type() != RingType.AES;
        return governance.explain(
                session,
                key.handleFor(operation, session.access()),
                GovernedOperation.valueOf(operation.name()),
                mechanism,
                choosesNonce);
    }

    CallResult run(ClientCall caller, RingKey key, KeyCall call) {
        Session session = caller.session();
        if (call.operation() == Right.EDIT) {
            edits.apply(caller, call);
            return new CallResult(Right.EDIT, key.number(), "", NOTHING, Optional.empty());
        }
        if (call.operation() == Right.DESTROY) {
            destroy(session, key);
            deletion.forgetIfGone(caller, call.key());
            return new CallResult(Right.DESTROY, key.number(), "", NOTHING, Optional.empty());
        }
        if (key.attributes().flag(Cka.CKA_ALWAYS_AUTHENTICATE)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the key needs a PIN for each use, and PINs are never sent over HTTP");
        }
        Algorithm algorithm = Algorithm.of(key.type(), call);
        long handle = key.handleFor(call.operation(), session.access());
        int derWidth = call.der() ? key.type().width : 0;
        byte[] result = switch (call.operation()) {
            case SIGN -> {
                crypto.signInit(session, algorithm.call(), handle);
                byte[] signature = crypto.sign(session, algorithm.input(), Output.UNLIMITED)
                        .require();
                yield derWidth > 0 ? EcdsaSignature.toDer(signature) : signature;
            }
            case VERIFY -> {
                byte[] signature = derWidth > 0
                        ? EcdsaSignature.parse(call.extra(), derWidth).orElse(NOTHING)
                        : call.extra();
                yield new byte[] {(byte) (verifies(session, handle, algorithm, signature) ? 1 : 0)};
            }
            case WRAP -> transfers.wrap(caller, handle, algorithm, call);
            case UNWRAP -> {
                transfers.unwrap(caller, handle, algorithm, call);
                yield NOTHING;
            }
            case ENCRYPT -> encrypt(session, handle, algorithm, call.extra());
            default -> {
                crypto.decryptInit(session, algorithm.call(), handle);
                yield crypto.decrypt(session, algorithm.input(), Output.UNLIMITED)
                        .require();
            }
        };
        return new CallResult(call.operation(), key.number(), algorithm.name(), result, Optional.empty());
    }

    private boolean verifies(Session session, long key, Algorithm algorithm, byte[] signature) {
        crypto.verifyInit(session, algorithm.call(), key);
        try {
            crypto.verify(session, algorithm.input(), signature);
            return true;
        } catch (HsmException e) {
            if (e.fault() != Fault.SIGNATURE_INVALID && e.fault() != Fault.SIGNATURE_LEN_RANGE) {
                throw e;
            }
            return false;
        }
    }

    private byte[] encrypt(Session session, long key, Algorithm algorithm, byte[] associated) {
        if (algorithm.call().type() != Ckm.CKM_AES_GCM) {
            crypto.encryptInit(session, algorithm.call(), key);
            return crypto.encrypt(session, algorithm.input(), Output.UNLIMITED).require();
        }
        // The token chooses the nonce, so an approval does not depend on it.
        MessageParameters parameters = new MessageParameters(
                new byte[Algorithm.NONCE_BYTES], 0, Ckg.CKG_GENERATE_RANDOM, NOTHING, Algorithm.TAG_BITS, -1);
        messages.encryptInit(session, algorithm.call(), key);
        MessageOutcome sealed = messages.whole(
                session, OperationKind.MESSAGE_ENCRYPT, parameters, associated, algorithm.input(), Output.UNLIMITED);
        messages.finish(session, OperationKind.MESSAGE_ENCRYPT);
        return Algorithm.join(
                Objects.requireNonNull(sealed.nonce()),
                sealed.output().require(),
                Objects.requireNonNull(sealed.tag()));
    }

    /** The public key and the certificate go too, and so does a duplicate that would take over the number, unless the policy protects them separately. */
    private void destroy(Session session, RingKey key) {
        long[] duplicates = KeyRing.duplicates(session.access(), key);
        objects.destroy(session, key.handle());
        // A key in the trash may come back, and then needs its certificate.
        long[] certificates =
                session.access().load(key.id()) == null && !key.type().isSecret()
                        ? session.access().find(key.certificates())
                        : new long[0];
        Stream.of(LongStream.of(duplicates), LongStream.of(certificates), key.publicHalf(session.access()).stream())
                .flatMapToLong(handles -> handles)
                .filter(other ->
                        governance.explain(session, other, GovernedOperation.DESTROY, null) instanceof Decision.Allow)
                .forEach(other -> objects.destroy(session, other));
    }
}
