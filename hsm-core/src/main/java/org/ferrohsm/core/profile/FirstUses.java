// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;

/** Remembers what the first use has made of keys that could be for several things. */
public interface FirstUses {
    /** For rules that are asked about one key at a time: each use is the first. */
    FirstUses NONE = new FirstUses() {
        @Override
        public KeyPurpose purpose(HsmObject key, KeyPurpose wanted) {
            return wanted;
        }

        @Override
        public long opener(HsmObject half, long wanted) {
            return wanted;
        }
    };

    /** What a key is for: {@code wanted}, unless it or a copy has been used for something else before. */
    KeyPurpose purpose(HsmObject key, KeyPurpose wanted);

    /**
     * The mechanism that opens what is wrapped for a key pair: {@code wanted}, unless either half has been used by another
     * before.
     */
    long opener(HsmObject half, long wanted);

    /** Whether the token has the private half of an RSA public key, under the same label and CKA_ID. */
    default boolean hasPrivateHalf(HsmObject publicKey) {
        return false;
    }

    /** The same answers, without deciding anything about a stored key. */
    default FirstUses preview() {
        return this;
    }
}
