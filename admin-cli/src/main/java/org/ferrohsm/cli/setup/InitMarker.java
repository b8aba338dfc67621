// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.nio.file.Files;
import java.util.List;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.ServerMark;
import org.ferrohsm.core.seal.HolderNames;

/** The file beside a configuration which shows that {@code server init} has set the machine up. */
public final class InitMarker {
    public static final String FILE = ServerMark.FILE;

    private InitMarker() {}

    static boolean isBeside(HsmConfig config) {
        return Files.exists(config.fileToEdit().resolveSibling(FILE));
    }

    /** Those who got the recovery shares, with names as a token's people have them; none on another machine. */
    static List<String> holders(HsmConfig config) {
        return isBeside(config)
                ? ServerMark.holdersIn(config.fileToEdit().resolveSibling(FILE)).stream()
                        .map(HolderNames::asPerson)
                        .toList()
                : List.of();
    }
}
