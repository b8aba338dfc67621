// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import org.ferrohsm.core.config.ConfigKey;

/**
 * How the daemon serves its clients.
 *
 * @param allow as {@link ConfigKey#DAEMON_ALLOW} says
 * @param officers as {@link ConfigKey#DAEMON_OFFICERS} says
 * @param connections at most, at once
 * @param idleSeconds without a call that end a connection, 0 for never
 * @param lingerSeconds without a session that end a private daemon
 * @param requireLogin as {@link ConfigKey#DAEMON_REQUIRE_LOGIN} says
 * @param sharesMemory whether busy connections get shared memory
 */
public record DaemonSettings(
        Path socket,
        String allow,
        String officers,
        int connections,
        int idleSeconds,
        int lingerSeconds,
        boolean requireLogin,
        UserLimits user,
        boolean sharesMemory) {
    /**
     * What each user but the owner may occupy.
     *
     * @param memoryMib 0 for a quarter of the Java heap
     */
    public record UserLimits(int connections, int memoryMib, int storageMib, int recordsPerDay) {}

    /** For a daemon that has one user alone, whose programs may keep a connection all day. */
    public DaemonSettings forOneUser() {
        return new DaemonSettings(socket, "", "", connections, 0, lingerSeconds, false, user, sharesMemory);
    }
}
