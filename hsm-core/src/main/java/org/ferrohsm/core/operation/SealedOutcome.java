// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * The result or the failure of a call that waits for approval, in the form that is sealed for another process (docs/spec/approval.md).
 * Its length depends only on the bound of the result, so the size of its row shows nothing.
 */
public final class SealedOutcome {
    private static final int FAULT_BYTES = 64;
    private static final int HEADER = FAULT_BYTES + Integer.BYTES;

    private final byte[] bytes;

    /** {@code bytes} is what was sealed. */
    public SealedOutcome(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Does {@code work}, whose result has at most {@code bound} bytes. */
    static SealedOutcome of(int bound, Supplier<byte[]> work) {
        try {
            byte[] result = work.get();
            ByteBuffer padded = ByteBuffer.allocate(HEADER + bound)
                    .position(FAULT_BYTES)
                    .putInt(result.length)
                    .put(result);
            Arrays.fill(result, (byte) 0);
            return new SealedOutcome(padded.array());
        } catch (HsmException e) {
            return new SealedOutcome(
                    Arrays.copyOf(e.fault().name().getBytes(StandardCharsets.US_ASCII), HEADER + bound));
        }
    }

    /** The most bytes that the result can have. */
    public int bound() {
        return bytes.length - HEADER;
    }

    byte[] seal(UnaryOperator<byte[]> sealer) {
        return sealer.apply(bytes);
    }

    /** The result, or the failure. */
    public byte[] open(Permit permit) {
        if (bytes[0] != 0) {
            throw Fault.valueOf(new String(bytes, 0, FAULT_BYTES, StandardCharsets.US_ASCII).trim())
                    .because("the call was approved, but the key cannot do this with its input");
        }
        return Arrays.copyOfRange(bytes, HEADER, HEADER + ByteBuffer.wrap(bytes).getInt(FAULT_BYTES));
    }

    void wipe() {
        Arrays.fill(bytes, (byte) 0);
    }
}
