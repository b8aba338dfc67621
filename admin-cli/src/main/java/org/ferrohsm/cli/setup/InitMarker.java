// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.nio.file.Files;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.ServerMark;

/** The file beside a configuration which shows that {@code server init} has set the machine up. */
public final class InitMarker {
    public static final String FILE = ServerMark.FILE;

    private InitMarker() {}

    static boolean isBeside(HsmConfig config) {
        return Files.exists(config.fileToEdit().resolveSibling(FILE));
    }
}
