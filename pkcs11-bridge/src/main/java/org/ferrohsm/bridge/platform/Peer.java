// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.util.Set;
import org.ferrohsm.core.session.Caller;

/**
 * Who is at the other end of a Unix socket, as the kernel knows it (unix(7), SO_PEERCRED and SO_PEERGROUPS).
 *
 * @param pid the process that connected; 0 if it lives in another namespace, and on macOS
 * @param groups the primary group and the others
 */
public record Peer(long pid, long uid, Set<Long> groups) {
    /** Stands for this process's own user where the daemon has no uids, and serves nobody else. */
    static final long OWN_USER = -1;

    public Peer {
        groups = Set.copyOf(groups);
    }

    static Peer ofOwnUser(long pid) {
        return new Peer(pid, OWN_USER, Set.of());
    }

    /** As the audit log names it. */
    public String account() {
        return uid == OWN_USER ? org.ferrohsm.platform.Accounts.current() : Caller.accountOf(uid);
    }
}
