// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.HolderNames;
import org.ferrohsm.core.text.SmallText;

/** How a daemon knows that {@code server init} has set it up. That creates the store first, so a missing one is lost. */
public final class ServerMark {
    /** The file that lies beside the configuration. */
    public static final String FILE = "server-init.state";

    /** The daemon's account. Others read the same configuration, but have stores of their own. */
    public static final String USER = "ferrohsm";

    /** The name of the seal that has the recovery shares. */
    public static final String SHARES = "recovery";

    private ServerMark() {}

    /** Who was given the first recovery shares of this account's store; empty if it is no server's. */
    public static List<String> holders(HsmConfig config) {
        return appliesToThisAccount(config)
                ? holdersIn(Objects.requireNonNull(config.file()).resolveSibling(FILE))
                : List.of();
    }

    /** The holders that such a file names. */
    public static List<String> holdersIn(Path file) {
        try {
            Properties state = new Properties();
            state.load(new StringReader(SmallText.read(file)));
            return HolderNames.parse(state.getProperty("holders", ""));
        } catch (IOException | IllegalArgumentException e) {
            throw Fault.GENERAL_ERROR.because("cannot read the holders of the recovery shares in " + file, e);
        }
    }

    static boolean appliesToThisAccount(HsmConfig config) {
        Path file = config.file();
        return file != null && USER.equals(System.getProperty("user.name")) && Files.exists(file.resolveSibling(FILE));
    }
}
