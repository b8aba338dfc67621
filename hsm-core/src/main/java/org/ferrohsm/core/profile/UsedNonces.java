// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import org.ferrohsm.crypto.object.HsmObject;

/** What is remembered of the nonces that keys have encrypted with, by the value of the key: its copies are one with it. */
@FunctionalInterface
public interface UsedNonces {
    /** What is remembered of one nonce with one key value. */
    interface Pair {
        /** Whether something has left that was made with it. */
        boolean isUsed();

        /** Remembers that something made with it leaves; false if that has happened before. */
        boolean use();

        /** Refuses what was made with it if something else has left: MECHANISM_PARAM_INVALID. */
        default void leave() {
            if (!use()) {
                throw NonceRules.repeated();
            }
        }
    }

    /** A key's value and a nonce. */
    Pair pair(HsmObject key, byte[] nonce);
}
