// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.call.Version;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.wire.WireReader;

/** Reads the answer to C_GetTokenInfo, {@code ssssuuuuuuuuuuuvvs}. */
final class TokenInfoReply {
    private TokenInfoReply() {}

    static TokenInfo read(WireReader in) {
        String label = in.text();
        String manufacturer = in.text();
        String model = in.text();
        String serial = in.text();
        long flags = in.ulong();
        return new TokenInfo(
                label,
                manufacturer,
                model,
                serial,
                flags,
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                in.ulong(),
                version(in),
                version(in),
                in.text(),
                (flags & Ckf.CKF_TOKEN_INITIALIZED) != 0);
    }

    private static Version version(WireReader in) {
        return new Version(Byte.toUnsignedInt(in.octet()), Byte.toUnsignedInt(in.octet()));
    }
}
