// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.OtherAccounts;

/** Where a client looks for the daemon if no socket is named. PINs go there, so no other user may have made the socket. */
final class DefaultSockets {
    private DefaultSockets() {}

    /**
     * The user's and the machine's, or fewer. It fails rather than hide why there is no daemon in that {@code mode}, or let a store
     * that nobody has named take the place of the machine's.
     */
    static List<Path> of(Path user, Path machine, String mode, boolean isStoreNamed) {
        List<Path> trusted = Stream.of(user, machine)
                .distinct()
                .filter(socket -> !OtherAccounts.canMakeSocket(socket))
                .toList();
        Path other = trusted.contains(user) ? machine : user;
        if (mode.equals("daemon")
                && !trusted.contains(other)
                && (trusted.isEmpty() || (Files.exists(other) && Files.notExists(trusted.get(0))))) {
            throw refusal(other, "");
        }
        if (mode.equals("auto")
                && !isStoreNamed
                && Files.exists(machine)
                && trusted.stream().noneMatch(Files::exists)) {
            throw refusal(machine, "; for a store of your own, set FERROHSM_STORE, or mode = embedded");
        }
        return trusted;
    }

    private static HsmException refusal(Path socket, String more) {
        return Fault.DEVICE_REMOVED.because("the default socket " + socket
                + " is not used, because another user could have made it: if you trust it, name it in FERROHSM_SOCKET"
                + more);
    }
}
