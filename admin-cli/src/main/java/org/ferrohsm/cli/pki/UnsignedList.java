// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import org.bouncycastle.asn1.x509.TBSCertList;

/** Recognises a revocation list that has no signature yet. */
public final class UnsignedList {

    private UnsignedList() {}

    public static boolean isOne(byte[] content) {
        try {
            return content.length > 0 && TBSCertList.getInstance(content).getNextUpdate() != null;
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException | ClassCastException e) {
            return false;
        }
    }
}
