// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.Optional;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;

/**
 * Who asks for the findings.
 *
 * @param detail the most that they may learn
 * @param home the slot of their own token, if they may know of no other
 * @param session one of theirs in which somebody has logged in
 */
record Reader(Application application, Detail detail, Optional<Long> home, Optional<Session> session) {
    /** Only officers may cause work that grows with the store, or calls to other machines. */
    boolean isThorough() {
        return detail == Detail.FILES;
    }

    /** Whether they may know the token in a slot. Everybody may know the store, which has none. */
    boolean knows(Optional<Long> slot) {
        return slot.isEmpty() || home.isEmpty() || slot.equals(home);
    }
}
