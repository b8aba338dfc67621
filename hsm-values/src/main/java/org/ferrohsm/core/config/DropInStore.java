// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.Locations;

/**
 * The store of the drop-in for SoftHSM2, which {@code softhsm2:FOLDER} names (ADR 86). It has fixed settings, and all its files are in
 * one folder inside SoftHSM2's token folder.
 *
 * @param tokenFolder SoftHSM2's {@code directories.tokendir}
 */
public record DropInStore(Path tokenFolder) {
    /** As in pkcs11-native/src/softhsm2/dropin.c, like the name of {@link #folder}. */
    private static final String SCHEME = "softhsm2:";

    /** Long enough for the pauses of a script, and short enough not to outlast its suite. */
    private static final String LINGER_SECONDS = "3";

    /** Empty for the URL of any other store. */
    static Optional<DropInStore> named(String url) {
        if (!url.startsWith(SCHEME)) {
            return Optional.empty();
        }
        Path folder = Locations.parse(url.substring(SCHEME.length()))
                .filter(path -> !url.equals(SCHEME) && Files.isDirectory(path))
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the store " + url
                        + " names no folder: write directories.tokendir of softhsm2.conf after the colon"));
        return Optional.of(new DropInStore(folder.toAbsolutePath()));
    }

    /** What {@code --store} takes. */
    public String url() {
        return SCHEME + tokenFolder;
    }

    /** Has the store, its seal key and the keys of its log. */
    public Path folder() {
        return tokenFolder.resolve("ferrohsm-softhsm2");
    }

    Map<ConfigKey, String> settings() {
        return Map.of(
                ConfigKey.STORE, "sqlite:" + folder().resolve("store.db"),
                ConfigKey.MODE, "embedded",
                ConfigKey.TOKEN_PROFILE, "compat",
                ConfigKey.COMPAT_DEFAULTS, "softhsm2",
                ConfigKey.PIN_REMEMBER, "0",
                ConfigKey.DAEMON_LINGER, LINGER_SECONDS);
    }
}
