// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;

/** The attributes of a key that co-signers share. The front has it as a private key without a secret, and a co-signer with its share. */
public final class SharedKey {
    /** CKA_FERROHSM_EPOCH: the group file, and its members' confirmations. */
    public static final long EPOCH = Cka.CKA_VENDOR_DEFINED | 0x46484d40L;

    /** CKA_FERROHSM_SHARE. It is not CKA_VALUE, which is always a whole key. */
    public static final long SHARE = Cka.CKA_VENDOR_DEFINED | 0x46484d41L;

    /** CKA_FERROHSM_DEALING: the digest of the group file that has been approved to split or to replace this key. */
    public static final long DEALING = Cka.CKA_VENDOR_DEFINED | 0x46484d42L;

    private SharedKey() {}

    /** Whether this is the front's key, or a share. */
    public static boolean is(AttributeSet key) {
        return key.contains(EPOCH);
    }

    public static boolean isShare(HsmObject key) {
        return key.secrets().get(SHARE) != null;
    }
}
