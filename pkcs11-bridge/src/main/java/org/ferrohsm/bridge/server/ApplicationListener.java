// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import org.ferrohsm.bridge.handler.Applications;
import org.ferrohsm.bridge.handler.Introduction;

/** Is told when the applications of a daemon's local clients begin and end. */
interface ApplicationListener {
    /** For a daemon that keeps its store open, and treats all programs alike. */
    ApplicationListener NONE = new ApplicationListener() {};

    /** Comes before the application uses the store, and returns the name that audit records give to it. */
    default String begins(Introduction who) {
        return who.program();
    }

    /** Returns the applications as its clients get them. */
    default Applications around(Applications applications) {
        return applications;
    }

    /** Comes once for each {@link #begins} that has returned. */
    default void ended(Introduction who) {}
}
