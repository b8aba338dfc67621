// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.crypto.mechanism.Signer;

/** A signature or MAC being made. */
public final class SignOperation extends Operation {
    private final Signer signer;

    public SignOperation(Signer signer, Lease lease) {
        super(lease);
        this.signer = signer;
    }

    /** Takes in a part. */
    public void update(byte[] part) {
        takePart();
        bind(part);
        hold(signer.keepsInput() ? part.length : 0);
        signer.update(part, 0, part.length);
    }

    /** The signature over all parts and {@code last}. */
    public Output finish(byte[] last, int room) {
        // What was approved is what is signed, whatever the caller does to its array in between.
        byte[] data = withholds() ? last.clone() : last;
        return leave(produce(
                room,
                signer.signatureLength(),
                true,
                () -> {
                    bind(data);
                    signer.update(data, 0, data.length);
                },
                permit -> permit.sign(signer)));
    }

    @Override
    Promise terms() {
        return new Promise(signer.takesAnyInput(), signer.signatureLength());
    }
}
