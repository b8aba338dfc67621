// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Batch;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.operation.SignOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/** Makes the signatures of a {@link Batch}. None leaves before its approval is spent and all are on record. */
public record BatchSigning(Gate gate, SharedSigning signing, Governance governance) {
    /** What comes of the signatures. It runs in the transaction that spends the approval, and returns its records. */
    public interface Effect {
        List<AuditEvent.Builder> store(StoreWriter tx, List<byte[]> signatures);
    }

    /** The signature of each input, which the token has built in that format. */
    public List<byte[]> sign(
            Session session,
            long handle,
            MechanismCall call,
            SignedFormat format,
            List<byte[]> inputs,
            Batch batch,
            @Nullable Effect effect) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        HsmObject key = OperationFlow.key(session, mechanism, handle);
        if (OperationFlow.asksForPin(key)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the key needs a PIN for each use, so it signs only through PKCS#11");
        }
        Mechanism.SignerFactory factory = Objects.requireNonNull(mechanism.signer());
        BiFunction<byte[], Lease, byte[]> signer = (input, lease) -> {
            SignOperation operation = KeyUse.computed(lease, () -> signing.open(session, factory, call, key, lease));
            return OperationFlow.aborting(
                    operation::fail,
                    () -> operation.finish(input, Output.UNLIMITED).require());
        };
        List<byte[]> signatures = new ArrayList<>();
        for (byte[] input : inputs) {
            Lease lease = gate.admitFramed(session, key, call, format);
            if (lease instanceof GovernedUse governed) {
                // If a policy has come into force meanwhile, it decides on all of them.
                return governed(governed, signer, inputs, batch, effect);
            }
            signatures.add(signer.apply(input, lease));
        }
        if (effect != null) {
            governance.performUngoverned(tx -> effect.store(tx, signatures));
        }
        return signatures;
    }

    private static List<byte[]> governed(
            GovernedUse use,
            BiFunction<byte[], Lease, byte[]> signer,
            List<byte[]> inputs,
            Batch batch,
            @Nullable Effect effect) {
        use.cover(batch, inputs);
        // A call that has to wait costs no signatures, and co-signers are not asked before there is consent.
        use.approval();
        Lease part = new Lease() {
            @Override
            public void used() {}

            @Override
            public void failed(Fault fault) {
                use.failed(fault);
            }
        };
        List<byte[]> signatures =
                inputs.stream().map(input -> signer.apply(input, part)).toList();
        use.used(tx -> effect == null ? List.of() : effect.store(tx, signatures));
        return signatures;
    }
}
