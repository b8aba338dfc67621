// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import java.util.function.Function;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.crypto.mechanism.CipherStream;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;

/**
 * The proof that a key may compute now. Each step that gives a key's result takes one, and only a lease's consent makes one.
 * So nothing that a refused or waiting caller sees depends on the key's value (ADR 108).
 */
public final class Permit {
    private static final Permit GRANTED = new Permit();

    private Permit() {}

    /**
     * Asks a lease that has all its input, and then runs {@code work}. The lease is told of a failure, but not of success.
     *
     * @throws HsmException FUNCTION_REJECTED if the use is not allowed, or not approved
     */
    public static <T> T compute(Lease lease, Function<Permit, T> work) {
        return lease.recordingFailure(() -> work.apply(of(lease)));
    }

    static Permit of(Lease lease) {
        lease.goOn();
        return GRANTED;
    }

    /** For a call that another process will complete. Its outcome must be sealed until the approval, whatever it is. */
    static Permit toSeal() {
        return GRANTED;
    }

    public byte[] sign(Signer signer) {
        return signer.sign();
    }

    public void verify(Verifier verifier, byte[] signature) {
        verifier.verify(signature);
    }

    byte[] update(CipherStream stream, byte[] part) {
        return stream.update(part, 0, part.length);
    }

    public byte[] finish(CipherStream stream, byte[] last) {
        return stream.finish(last, 0, last.length);
    }
}
