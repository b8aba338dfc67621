// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Internal: only for FerroHSM's own modules. */
module org.ferrohsm.values {
    exports org.ferrohsm.core.admin;
    exports org.ferrohsm.core.attribute;
    exports org.ferrohsm.core.call;
    exports org.ferrohsm.core.ck;
    exports org.ferrohsm.core.config;
    exports org.ferrohsm.core.fault;
    exports org.ferrohsm.core.mechanism.parameter;
    exports org.ferrohsm.core.secret;
    exports org.ferrohsm.core.text;
}
