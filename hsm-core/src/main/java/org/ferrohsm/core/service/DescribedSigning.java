// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Mechanism;

/** An ordinary signature of data that the token has built itself, and so can describe to approvers. */
public record DescribedSigning(CryptoService crypto, String description) {
    /** If there is a {@code use}, the signature must not leave before that has been settled, together with what follows from it. */
    public record Signed(byte[] signature, Optional<GovernedUse> use) {}

    public Signed sign(Session session, MechanismCall call, long key, byte[] data) {
        List<GovernedUse> governed = new ArrayList<>();
        crypto.flow.init(
                session,
                OperationKind.SIGN,
                call,
                key,
                Mechanism::signer,
                (factory, object, lease) ->
                        crypto.signing.open(session, factory, call, object, described(lease, governed)));
        return new Signed(
                crypto.sign(session, data, Output.UNLIMITED).require(),
                governed.stream().findFirst());
    }

    private Lease described(Lease lease, List<GovernedUse> governed) {
        if (lease instanceof GovernedUse use) {
            governed.add(use.describedAs(description).deferred());
        }
        return lease;
    }
}
