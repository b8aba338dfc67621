// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;

/** The number and creation time in the CKA_ID of a key version. A key with any other CKA_ID is version 1, unless it has {@link #NUMBER}. */
public record VersionId(long number, Optional<Long> created) {
    /** CKA_FERROHSM_FAMILY: the label that a version had before it was replaced. */
    public static final long FAMILY = Cka.CKA_VENDOR_DEFINED | 0x46484d08L;

    /** CKA_FERROHSM_NUMBER: the number of a version whose CKA_ID does not have it. */
    public static final long NUMBER = Cka.CKA_VENDOR_DEFINED | 0x46484d09L;

    /** CKA_FERROHSM_HIGHEST: on an older version, the number of a newer one that is gone. */
    public static final long HIGHEST = Cka.CKA_VENDOR_DEFINED | 0x46484d0aL;

    /** CKA_FERROHSM_RELABELS: how many of an object's changes only made way for another version. */
    public static final long RELABELS = Cka.CKA_VENDOR_DEFINED | 0x46484d0cL;

    /** "fhsm" in ASCII. */
    private static final int MARK = 0x6668736d;

    private static final int LENGTH = 24;

    public static VersionId of(AttributeSet key) {
        ByteBuffer id = ByteBuffer.wrap(key.bytes(Cka.CKA_ID));
        return id.remaining() == LENGTH && id.getInt() == MARK
                ? new VersionId(key.number(NUMBER, Integer.toUnsignedLong(id.getInt())), Optional.of(id.getLong()))
                : new VersionId(key.number(NUMBER, 1), Optional.empty());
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

    /** The attributes of a copy, or after a program's change: a version that gets another label leaves its family. */
    public static AttributeSet changed(AttributeSet before, AttributeSet after) {
        boolean stays = Objects.equals(before.get(Cka.CKA_LABEL), after.get(Cka.CKA_LABEL));
        return (stays ? after : after.without(FAMILY).without(HIGHEST).without(VersionSettings.DISABLED))
                .without(RELABELS);
    }

    /** The attributes after a change by the token, which counts it if it only makes way for another version. */
    public static AttributeSet counted(AttributeSet before, AttributeSet after) {
        return family(before).equals(family(after)) && unplaced(before).equals(unplaced(after))
                ? after.toBuilder()
                        .put(RELABELS, before.number(RELABELS, 0) + 1)
                        .build()
                : after;
    }

    private static Map<Long, AttributeValue> unplaced(AttributeSet key) {
        return key.without(Cka.CKA_LABEL).without(FAMILY).without(HIGHEST).asMap();
    }

    /** The revision of a key that approvals are bound to. It stays when another version is added, so that they stay valid. */
    public static long revision(HsmObject key) {
        return key.version() - key.attributes().number(RELABELS, 0);
    }
}
