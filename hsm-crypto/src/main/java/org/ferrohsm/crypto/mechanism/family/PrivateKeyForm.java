// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.secret.SecretBytes;

/** Tells a private key from a secret one where both are but bytes. */
public final class PrivateKeyForm {
    private PrivateKeyForm() {}

    /**
     * Whether bytes begin as a PrivateKeyInfo (RFC 5208) or OneAsymmetricKey (RFC 5958) does: a sequence of the version, 0 or 1,
     * and another sequence. What follows may be anything, such as padding that the unwrapping mechanism does not know.
     */
    public static boolean is(SecretBytes bytes) {
        return bytes.use(PrivateKeyForm::begins);
    }

    private static boolean begins(byte[] bytes) {
        if (bytes.length < 2 || bytes[0] != Der.SEQUENCE) {
            return false;
        }
        int lengthBytes = bytes[1] < 0 ? 1 + (bytes[1] & 0x7f) : 1;
        int version = 1 + lengthBytes;
        return bytes.length > version + 3
                && bytes[version] == Der.INTEGER
                && bytes[version + 1] == 1
                && (bytes[version + 2] == 0 || bytes[version + 2] == 1)
                && bytes[version + 3] == Der.SEQUENCE;
    }
}
