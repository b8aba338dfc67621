// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;

/**
 * Nonces that the token makes, each of them new for every key: one count for the whole process, which begins at random. No count
 * that was stored could do that, since a restored backup or a copied store would begin at the same number again.
 */
public final class FreshNonces {
    /** Where fewer are free, two processes could soon begin near each other, and random nonces repeat. */
    private static final int LEAST_FREE_BITS = 64;

    private static final int START = 2 * Long.BYTES;

    private final SecureRandom random;
    private final long high;
    private final AtomicLong low;

    public FreshNonces(SecureRandom random) {
        this.random = random;
        high = random.nextLong();
        low = new AtomicLong(random.nextLong());
    }

    /**
     * A nonce with the fixed bits that the parameters give. CKG_GENERATE_RANDOM makes the rest at random, any other generator by
     * the count: added to it or combined with it by XOR, a nonce to begin with would make no difference.
     *
     * @throws org.ferrohsm.core.fault.HsmException MECHANISM_PARAM_INVALID for an unknown generator, and where too few bits are
     *     free
     */
    public byte[] next(MessageParameters parameters) {
        byte[] given = parameters.nonce();
        long fixed = parameters.fixedBits();
        long free = 8L * given.length - fixed;
        if (fixed < 0 || free < LEAST_FREE_BITS) {
            throw Fault.MECHANISM_PARAM_INVALID.because("the token must generate at least " + LEAST_FREE_BITS
                    + " bits of the nonce, but " + fixed + " of " + 8L * given.length + " are fixed");
        }
        byte[] nonce = made(parameters.generator(), given.length);
        int whole = (int) fixed / Byte.SIZE;
        System.arraycopy(given, 0, nonce, 0, whole);
        int rest = 0xFF >>> fixed % Byte.SIZE;
        nonce[whole] = (byte) ((given[whole] & ~rest) | (nonce[whole] & rest));
        return nonce;
    }

    private byte[] made(long generator, int length) {
        byte[] nonce = new byte[length];
        if (generator == Ckg.CKG_GENERATE_RANDOM) {
            random.nextBytes(nonce);
        } else if (generator == Ckg.CKG_GENERATE
                || generator == Ckg.CKG_GENERATE_COUNTER
                || generator == Ckg.CKG_GENERATE_COUNTER_XOR) {
            byte[] count = ByteBuffer.allocate(START)
                    .putLong(high)
                    .putLong(low.getAndIncrement())
                    .array();
            int used = Math.min(START, length);
            System.arraycopy(count, START - used, nonce, length - used, used);
        } else {
            throw Fault.MECHANISM_PARAM_INVALID.because("unknown nonce generator " + generator);
        }
        return nonce;
    }
}
