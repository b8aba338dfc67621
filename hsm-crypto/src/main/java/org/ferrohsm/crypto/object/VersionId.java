// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;

/** The number and creation time in the CKA_ID of a key version. A key with any other CKA_ID is version 1. */
public record VersionId(long number, Optional<Long> created) {
    /** CKA_FERROHSM_FAMILY: the label that a version had before it was replaced. */
    public static final long FAMILY = Cka.CKA_VENDOR_DEFINED | 0x46484d08L;

    /** "fhsm" in ASCII. */
    private static final int MARK = 0x6668736d;

    private static final int LENGTH = 24;

    public static VersionId of(AttributeSet key) {
        ByteBuffer id = ByteBuffer.wrap(key.bytes(Cka.CKA_ID));
        return id.remaining() == LENGTH && id.getInt() == MARK
                ? new VersionId(Integer.toUnsignedLong(id.getInt()), Optional.of(id.getLong()))
                : new VersionId(1, Optional.empty());
    }

    /** The CKA_ID of a new version. */
    public static byte[] next(long number, Clock clock, SecureRandom random) {
        if (number > Integer.MAX_VALUE) {
            throw Fault.ACTION_PROHIBITED.because("the key has the highest possible version number: create a new key");
        }
        return ByteBuffer.allocate(LENGTH)
                .putInt(MARK)
                .putInt((int) number)
                .putLong(clock.millis())
                .putLong(random.nextLong())
                .array();
    }

    /** The label by which policies and HTTP clients know all versions of a key. */
    public static String family(AttributeSet key) {
        return new String(key.bytes(key.contains(FAMILY) ? FAMILY : Cka.CKA_LABEL), StandardCharsets.UTF_8);
    }

    /** The attributes after a change: a version that gets another label leaves its family. */
    public static AttributeSet changed(AttributeSet before, AttributeSet after) {
        return !before.contains(FAMILY) || Objects.equals(before.get(Cka.CKA_LABEL), after.get(Cka.CKA_LABEL))
                ? after
                : after.without(FAMILY);
    }
}
