// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Internal: only for FerroHSM's own modules. */
module org.ferrohsm.loader {
    requires java.naming;
    requires java.net.http;
    requires java.sql;
    requires org.ferrohsm.client;

    provides org.ferrohsm.client.EmbeddedTokens with
            org.ferrohsm.loader.IsolatedTokens;
}
