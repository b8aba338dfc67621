// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * The messages between the daemon and its clients.
 * It is open, so that the rest of FerroHSM can use its internal packages at run time, also from the class path.
 */
open module org.ferrohsm.wire {
    requires transitive org.ferrohsm.values;
}
