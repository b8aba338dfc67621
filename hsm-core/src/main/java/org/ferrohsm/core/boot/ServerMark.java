// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Files;
import java.nio.file.Path;

/** How a daemon knows that {@code server init} has set it up. That creates the store first, so a missing one is lost. */
public final class ServerMark {
    /** The file that lies beside the configuration. */
    public static final String FILE = "server-init.state";

    /** The daemon's account. Others read the same configuration, but have stores of their own. */
    public static final String USER = "ferrohsm";

    private ServerMark() {}

    static boolean appliesToThisAccount(HsmConfig config) {
        Path file = config.file();
        return file != null && USER.equals(System.getProperty("user.name")) && Files.exists(file.resolveSibling(FILE));
    }
}
