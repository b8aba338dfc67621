// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Locations;

/**
 * The store of the drop-in for SoftHSM2, which {@code softhsm2:FOLDER} names (ADR 86). It has fixed settings, and all its files are in
 * one folder inside SoftHSM2's token folder.
 *
 * <p>Other users can write to that folder, and root opens it whenever a program lists the slots. So nothing in it may name code, an
 * address or another file: the store reads no configuration from it ({@link #refuses}), and follows no link ({@link DropInFiles}).
 *
 * @param tokenFolder SoftHSM2's {@code directories.tokendir}
 */
public record DropInStore(Path tokenFolder) {
    /** As in pkcs11-native/src/softhsm2/dropin.c, like the name of {@link #folder}. */
    private static final String SCHEME = "softhsm2:";

    /** Long enough for the pauses of a script, and short enough not to outlast its suite. */
    private static final String LINGER_SECONDS = "3";

    /** The only default paths in the folder that the store uses. They hold keys and logs, and no configuration. */
    private static final Set<ConfigKey> DATA =
            Set.of(ConfigKey.SEAL_KEY_FILE, ConfigKey.AUDIT_KEY_FOLDER, ConfigKey.AUDIT_ANCHOR_FOLDER);

    private static final String CONFIG = "${config}/";

    /** Finds and checks the store that a URL names. Empty for the URL of any other store. */
    static Optional<DropInStore> named(String url) {
        if (!url.startsWith(SCHEME)) {
            return Optional.empty();
        }
        Path folder = Locations.parse(url.substring(SCHEME.length()))
                .filter(path -> !url.equals(SCHEME) && Files.isDirectory(path))
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the store " + url
                        + " names no folder: write directories.tokendir of softhsm2.conf after the colon"));
        DropInStore store = new DropInStore(folder.toAbsolutePath());
        new DropInFiles(store).check();
        return Optional.of(store);
    }

    /** What {@code --store} takes. */
    public String url() {
        return SCHEME + tokenFolder;
    }

    /** Has the store, its seal key and the keys of its log. */
    public Path folder() {
        return tokenFolder.resolve("ferrohsm-softhsm2");
    }

    Path database() {
        return folder().resolve("store.db");
    }

    Path evidenceFolder() {
        return folder().resolve("anchors");
    }

    /** Whether the store must not use a setting, because its default is configuration in the store's folder. */
    static boolean refuses(ConfigKey key) {
        return key.byDefault().startsWith(CONFIG) && !DATA.contains(key);
    }

    /** The files and folders of configuration that lie in the store's folder, and that the store does not read. */
    public List<Path> unread() {
        return unreadSettings().map(this::defaultOf).toList();
    }

    private Stream<ConfigKey> unreadSettings() {
        return Stream.of(ConfigKey.values()).filter(key -> refuses(key) && Files.exists(defaultOf(key)));
    }

    private Path defaultOf(ConfigKey key) {
        return folder().resolve(key.byDefault().substring(CONFIG.length()));
    }

    /** The failure for something that only an ordinary store may use, such as "a webhook". */
    public HsmException refusal(String what) {
        return refusal(what, "Do without it");
    }

    HsmException refusal(String what, String remedy) {
        return Fault.ACTION_PROHIBITED.because("the drop-in's store cannot use " + what
                + ", because other users can write to a token folder. " + remedy + ", or " + ordinaryUse());
    }

    /** Says how the folder's owner opens the same tokens without these limits, with the configuration that the folder has. */
    public String ordinaryUse() {
        return Stream.concat(Stream.of(ConfigKey.SEAL_KEY_FILE), unreadSettings())
                .map(key -> ", `" + key.key() + " = " + defaultOf(key) + "`")
                .collect(Collectors.joining(
                        "",
                        "open the folder as an ordinary store if it is your own: leave out " + url()
                                + ", and set FERROHSM_CONF to a file with the lines `store = sqlite:" + database()
                                + "`",
                        ""));
    }

    Map<ConfigKey, String> settings() {
        return Map.of(
                ConfigKey.STORE, "sqlite:" + database(),
                ConfigKey.MODE, "embedded",
                ConfigKey.TOKEN_PROFILE, "compat",
                ConfigKey.COMPAT_DEFAULTS, "softhsm2",
                ConfigKey.PIN_REMEMBER, "0",
                ConfigKey.DAEMON_LINGER, LINGER_SECONDS);
    }
}
