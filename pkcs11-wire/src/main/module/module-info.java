// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The messages between the daemon and its clients. */
module org.ferrohsm.wire {
    requires transitive org.ferrohsm.values;

    exports org.ferrohsm.wire;
    exports org.ferrohsm.wire.admin;
    exports org.ferrohsm.wire.codec;
}
