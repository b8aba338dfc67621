// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * The arguments, results and faults of calls to a token.
 * It is open, so that the rest of FerroHSM can use its internal packages at run time, also from the class path.
 */
open module org.ferrohsm.values {
    // Only for core.http, which a client of the daemon never loads.
    requires static transitive java.net.http;
    // Only on Windows and macOS, for the account of the process.
    requires static jdk.security.auth;

    exports org.ferrohsm.core.fault;
}
