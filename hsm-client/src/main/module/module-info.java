// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * PKCS#11 calls and administration, for a token in the process, in a daemon or on another machine.
 * It is open, so that the rest of FerroHSM can use its internal packages at run time, also from the class path.
 */
open module org.ferrohsm.client {
    requires transitive org.ferrohsm.wire;
    requires jdk.net;

    uses org.ferrohsm.client.EmbeddedTokens;
}
