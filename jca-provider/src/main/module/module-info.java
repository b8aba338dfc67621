// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The JCA provider FerroHSM. */
module org.ferrohsm.jca {
    requires org.ferrohsm.client;

    exports org.ferrohsm.jca;
    exports org.ferrohsm.jca.approval;
    exports org.ferrohsm.jca.spec;

    provides java.security.Provider with
            org.ferrohsm.jca.FerroHsmProvider;
}
