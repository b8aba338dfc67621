// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.crypto.mechanism.Verifier;

/** A signature or MAC being checked. */
public final class VerifyOperation extends Operation {
    private final Verifier verifier;

    public VerifyOperation(Verifier verifier, Lease lease) {
        super(lease);
        this.verifier = verifier;
    }

    /** Takes in a part. */
    public void update(byte[] part) {
        takePart();
        bind(part);
        hold(verifier.keepsInput() ? part.length : 0);
        verifier.update(part, 0, part.length);
    }

    /**
     * Checks the signature over all parts and {@code last}.
     *
     * @throws org.ferrohsm.core.fault.HsmException SIGNATURE_INVALID, SIGNATURE_LEN_RANGE
     */
    public void finish(byte[] last, byte[] signature) {
        produce(
                0,
                0,
                true,
                () -> {
                    bind(last);
                    verifier.update(last, 0, last.length);
                },
                permit -> {
                    permit.verify(verifier, signature);
                    return NOTHING;
                });
    }

    @Override
    Promise terms() {
        return new Promise(verifier.takesAnyInput(), 0);
    }
}
