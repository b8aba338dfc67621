// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The arguments, results and faults of calls to a token. */
module org.ferrohsm.values {
    // Only for core.http, which a client of the daemon never loads.
    requires static transitive java.net.http;
    // Only on Windows and macOS, for the account of the process.
    requires static jdk.security.auth;

    exports org.ferrohsm.core.admin;
    exports org.ferrohsm.core.attribute;
    exports org.ferrohsm.core.call;
    exports org.ferrohsm.core.ck;
    exports org.ferrohsm.core.config;
    exports org.ferrohsm.core.fault;
    exports org.ferrohsm.core.http;
    exports org.ferrohsm.core.mechanism.parameter;
    exports org.ferrohsm.core.secret;
    exports org.ferrohsm.core.text;
    exports org.ferrohsm.platform;
}
