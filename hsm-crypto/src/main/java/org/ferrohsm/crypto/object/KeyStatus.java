// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Objects;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.jspecify.annotations.Nullable;

/**
 * A state that a key was put in, and when, in milliseconds since 1970. A key can have two: that of its value, which all copies
 * share, and that of being in the archive or the trash, which belongs to one object.
 */
public record KeyStatus(KeyState state, long since) {
    /** CKA_FERROHSM_HIDDEN: {@code archived} or {@code trashed}. Only a search that names it finds such keys. */
    public static final long HIDDEN = Cka.CKA_VENDOR_DEFINED | 0x46484d04L;

    /** The status of a key whose state has never been changed. */
    public static final KeyStatus INITIAL = new KeyStatus(KeyState.ACTIVE, 0);

    private static final long HIDDEN_SINCE = Cka.CKA_VENDOR_DEFINED | 0x46484d05L;
    private static final long VALUE_STATE = Cka.CKA_VENDOR_DEFINED | 0x46484d06L;
    private static final long VALUE_STATE_SINCE = Cka.CKA_VENDOR_DEFINED | 0x46484d07L;

    /** The status of the value according to these attributes. A copy may have been given a newer one. */
    public static KeyStatus ofValue(AttributeSet key) {
        return Objects.requireNonNullElse(read(key, VALUE_STATE, VALUE_STATE_SINCE), INITIAL);
    }

    /** Null unless the key is in the archive or the trash. */
    public static @Nullable KeyStatus ofHidden(AttributeSet key) {
        return read(key, HIDDEN, HIDDEN_SINCE);
    }

    private static @Nullable KeyStatus read(AttributeSet key, long state, long since) {
        AttributeValue name = key.get(state);
        return name == null ? null : new KeyStatus(KeyState.stored(name.asText()), key.number(since, 0));
    }

    /** The attributes of a key that leaves the archive or the trash. */
    public static AttributeSet revealed(AttributeSet key) {
        return key.without(HIDDEN).without(HIDDEN_SINCE);
    }

    /** The status after this one. It is newer even if the clock has been set back. */
    public KeyStatus next(KeyState other, long now) {
        return new KeyStatus(other, Math.max(now, since + 1));
    }

    /** The newer of both. A salvage or another history can give a value a newer state, which must not undo its end. */
    public KeyStatus orNewer(KeyStatus other) {
        boolean isFinal =
                state == KeyState.COMPROMISED || (state == KeyState.RETIRED && other.state != KeyState.COMPROMISED);
        return other.since <= since ? this : isFinal ? new KeyStatus(state, other.since) : other;
    }

    /** The attributes with this status. */
    public AttributeSet appliedTo(AttributeSet key) {
        return key.toBuilder()
                .put(state.isHidden() ? HIDDEN : VALUE_STATE, AttributeValue.of(state.toString()))
                .put(state.isHidden() ? HIDDEN_SINCE : VALUE_STATE_SINCE, since)
                .build();
    }
}
