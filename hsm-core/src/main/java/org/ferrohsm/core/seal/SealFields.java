// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** The byte strings that a seal consists of, each after its length in four bytes. */
public final class SealFields {
    private SealFields() {}

    public static byte[] join(byte[]... fields) {
        ByteBuffer out = ByteBuffer.allocate(Arrays.stream(fields)
                .mapToInt(field -> Integer.BYTES + field.length)
                .sum());
        for (byte[] field : fields) {
            put(out, field);
        }
        return written(out);
    }

    /**
     * The next field.
     *
     * @throws HsmException DEVICE_ERROR if there is none
     */
    public static byte[] take(ByteBuffer in) {
        int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (length < 0 || length > Math.min(in.remaining(), SealSlot.MAX_WRAPPED_KEY)) {
            throw damaged();
        }
        byte[] field = new byte[length];
        in.get(field);
        return field;
    }

    /** The failure for a stored seal that makes no sense. */
    public static HsmException damaged() {
        return Fault.DEVICE_ERROR.because("a seal has been changed or damaged: restore the store from a backup");
    }

    static void put(ByteBuffer out, byte[] field) {
        out.putInt(field.length).put(field);
    }

    static byte[] written(ByteBuffer out) {
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }
}
