// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.wire.WireReader;

/** What is needed of the answer to C_GetTokenInfo, {@code ssssuuuuuuuuuuuvvs}. */
record TokenInfoReply(String label, String serial, boolean initialized) {
    /** Numbers between the flags and the versions. */
    private static final int NUMBERS = 10;

    private static final int VERSIONS = 2;

    static TokenInfoReply read(WireReader in) {
        String label = in.text();
        in.text();
        in.text();
        String serial = in.text();
        long flags = in.ulong();
        for (int i = 0; i < NUMBERS; i++) {
            in.ulong();
        }
        for (int i = 0; i < 2 * VERSIONS; i++) {
            in.octet();
        }
        in.text();
        return new TokenInfoReply(label, serial, (flags & Ckf.CKF_TOKEN_INITIALIZED) != 0);
    }
}
