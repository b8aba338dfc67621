// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Locale;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;

/** Where a key is in its life (docs/use/keys.md). The names are stored, so none is ever renamed. */
public enum KeyState {
    PLANNED,
    ACTIVE,
    SUSPENDED,
    RETIRED,
    COMPROMISED,
    ARCHIVED,
    TRASHED;

    /** CKA_FERROHSM_STATE, which is computed when it is read. */
    public static final long ATTRIBUTE = Cka.CKA_VENDOR_DEFINED | 0x46484d03L;

    static KeyState stored(String name) {
        for (KeyState state : values()) {
            if (state.toString().equals(name)) {
                return state;
            }
        }
        throw Fault.DEVICE_ERROR.because(
                "a newer release has given the key a state that this one does not know: upgrade");
    }

    /** Whether the key is in the archive or the trash, where ordinary searches do not find it. */
    public boolean isHidden() {
        return this == ARCHIVED || this == TRASHED;
    }

    /** Whether the key may be read or wrapped, if its attributes allow that. */
    public boolean allowsExport() {
        return this == PLANNED || this == ACTIVE || this == RETIRED;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
