// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.OtherAccounts;

/** Where a client looks for the daemon if no socket is named. PINs go there, so no other user may have made the socket. */
final class DefaultSockets {
    private DefaultSockets() {}

    /** The user's and the machine's, or fewer. If a daemon {@code isRequired}, it fails rather than hide why there is none. */
    static List<Path> of(Path user, Path machine, boolean isRequired) {
        List<Path> trusted = Stream.of(user, machine)
                .distinct()
                .filter(socket -> !OtherAccounts.canMakeSocket(socket))
                .toList();
        Path other = trusted.contains(user) ? machine : user;
        if (isRequired
                && !trusted.contains(other)
                && (trusted.isEmpty() || (Files.exists(other) && Files.notExists(trusted.get(0))))) {
            throw Fault.DEVICE_REMOVED.because(
                    "the default socket " + other
                            + " is not used, because another user could have made it: if you trust it, name it in FERROHSM_SOCKET");
        }
        return trusted;
    }
}
