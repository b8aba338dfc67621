// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

/**
 * What becomes of the IV of CKM_AES_GCM where a program leaves it to the token, as programs for other HSMs do: by 12 zeros, or by
 * giving none.
 */
public enum GcmIv {
    /** Nobody has said: the zeros may be a program's mistake. */
    UNKNOWN,
    /** The zeros are the IV. */
    GIVEN,
    /** The token makes it and writes it over the zeros. */
    WRITTEN,
    /** The token generates it, and appends it after the ciphertext and tag. */
    APPENDED
}
