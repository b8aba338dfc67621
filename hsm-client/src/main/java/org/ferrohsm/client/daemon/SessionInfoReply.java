// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import org.ferrohsm.wire.WireReader;

/** The answer to C_GetSessionInfo. */
record SessionInfoReply(long slot, long state, long flags, long deviceError) {
    static SessionInfoReply read(WireReader in) {
        return new SessionInfoReply(in.ulong(), in.ulong(), in.ulong(), in.ulong());
    }
}
