// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Batch;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.operation.SignOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreWriter;

/** Makes the signatures of a {@link Batch}. None leaves before its approval is spent and all are on record. */
public record BatchSigning(Gate gate, SharedSigning signing, Governance governance) {
    /**
     * The signature of each input, which the token has built in that format.
     *
     * @param finish makes what the caller gets from a position and its signature. That is what a rule keeps, since an input can have the time
     */
    public List<byte[]> sign(
            Session session,
            long handle,
            MechanismCall call,
            SignedFormat format,
            List<byte[]> inputs,
            Batch batch,
            BiFunction<Integer, byte[], byte[]> finish) {
        HsmObject key = key(session, handle, call);
        if (format == SignedFormat.BARE) {
            inputs.forEach(input -> requireFormatOf(session, key, call, input));
        }
        List<byte[]> signatures = new ArrayList<>();
        for (byte[] input : inputs) {
            Lease lease = gate.admitFramed(session, key, call, format, Admission.USUAL);
            if (lease instanceof GovernedUse use) {
                // If a policy has come into force meanwhile, it decides on all of them.
                gate.enforcer().mayKeep(session, use);
                Lease part = begin(use, batch, inputs);
                byte[] all = use.result(() -> SignFiles.pack(IntStream.range(0, inputs.size())
                        .mapToObj(i -> finish.apply(i, sign(session, key, call, inputs.get(i), part)))
                        .toList()));
                use.used();
                return SignFiles.unpack(all);
            }
            signatures.add(finish.apply(signatures.size(), sign(session, key, call, input, lease)));
        }
        return signatures;
    }

    /**
     * Makes OpenPGP signatures with several keys under one approval, which must satisfy the rules for each of them.
     *
     * @param keys the request is for the first
     * @param first how that is admitted; not {@link Admission#USUAL}
     * @param work gets what signs an input with one of the keys
     * @param effect stores the work's result, in the transaction that spends the approval, and returns its records
     */
    public <T> T signTogether(
            Session session,
            List<HsmObject> keys,
            Admission first,
            Function<HsmObject, MechanismCall> calls,
            Batch batch,
            Function<BiFunction<HsmObject, byte[], byte[]>, T> work,
            BiFunction<StoreWriter, T, List<AuditEvent.Builder>> effect) {
        keys.forEach(key -> key(session, session.access().stored(key), calls.apply(key)));
        Function<HsmObject, Lease> admit = key -> gate.admitFramed(
                session,
                key,
                calls.apply(key),
                SignedFormat.OPENPGP,
                key.id().equals(keys.get(0).id()) ? first : Admission.GOVERNED);
        if (governance.activePolicy(session.access().token()) == null) {
            T result = work.apply((key, input) -> sign(session, key, calls.apply(key), input, admit.apply(key)));
            governance.performUngoverned(tx -> effect.apply(tx, result));
            return result;
        }
        List<Lease> leases = keys.stream().map(admit).toList();
        GovernedUse use = (GovernedUse) leases.get(0);
        use.alsoWith(keys.subList(1, keys.size()));
        // A module is asked once, about the whole change.
        Lease part = begin(use, batch, List.of(batch.data()));
        T result = work.apply((key, input) -> sign(session, key, calls.apply(key), input, part));
        use.used(tx -> effect.apply(tx, result));
        return result;
    }

    /** Ed25519 and ML-DSA sign a file as it is, so a file that is an unsigned certificate would be issued. */
    private void requireFormatOf(Session session, HsmObject key, MechanismCall call, byte[] input) {
        SignedInput signed = new SignedInput(key, call, null);
        signed.add(input);
        Set<SignedFormat> formats = signed.formats();
        if (!formats.contains(SignedFormat.BARE)) {
            PolicyEnforcer.Use use = new PolicyEnforcer.Use(AuditAction.SIGN, key, null, call, Cka.CKA_SIGN);
            gate.formats().require(session, use, () -> formats);
        }
    }

    private HsmObject key(Session session, long handle, MechanismCall call) {
        HsmObject key = OperationFlow.key(session, gate.mechanism(session, call.type()), handle);
        if (OperationFlow.asksForPin(key)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the key needs a PIN for each use, so it signs only through PKCS#11");
        }
        return key;
    }

    private byte[] sign(Session session, HsmObject key, MechanismCall call, byte[] input, Lease lease) {
        Mechanism.SignerFactory factory =
                Objects.requireNonNull(gate.mechanism(session, call.type()).signer());
        SignOperation operation = lease.recordingFailure(() -> signing.open(session, factory, call, key, lease));
        return OperationFlow.aborting(
                operation::fail, () -> operation.finish(input, Output.UNLIMITED).require());
    }

    /** The lease for each single signature, once the batch has its approval. */
    private static Lease begin(GovernedUse use, Batch batch, List<byte[]> inputs) {
        use.cover(batch, inputs);
        // A call that has to wait costs no signatures, and co-signers are not asked before there is consent.
        use.approval();
        return new Lease() {
            @Override
            public void used() {}

            @Override
            public void failed(Fault fault) {
                use.failed(fault);
            }
        };
    }
}
