// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** PKCS#11 calls and administration, for a token in the process, in a daemon or on another machine. */
module org.ferrohsm.client {
    requires transitive org.ferrohsm.wire;
    requires jdk.net;

    exports org.ferrohsm.client;
    exports org.ferrohsm.client.daemon;
    exports org.ferrohsm.client.remote;

    uses org.ferrohsm.client.EmbeddedTokens;
}
