// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Locale;
import org.ferrohsm.core.session.Caller;

/** The accounts under which processes call a node. */
enum Account {
    /** Honest people who administer the machine. */
    ROOT(0, Caller.Privilege.OWNER),
    /** An honest program with the user PIN. */
    APPLICATION(4241, Caller.Privilege.CLIENT),
    /** A hostile program with the user PIN. */
    PROGRAM(4243, Caller.Privilege.CLIENT),
    /** A hostile officer with both PINs. */
    OPERATOR(4244, Caller.Privilege.OFFICER),
    /** The HTTP and KMIP service, which presents the credential of a hostile client. */
    SERVICE(4245, Caller.Privilege.CLIENT),
    /** A hostile approver, who also has the user PIN. */
    EVE(4246, Caller.Privilege.CLIENT);

    private final int uid;
    private final Caller.Privilege privilege;

    Account(int uid, Caller.Privilege privilege) {
        this.uid = uid;
        this.privilege = privilege;
    }

    String id() {
        return Caller.accountOf(uid);
    }

    Caller caller() {
        return new Caller(id(), 1, "simulator", privilege);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
