// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.platform.Accounts;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.Locations;

/**
 * What {@code softhsm2:FOLDER} names: a token folder of the drop-in for SoftHSM2, or the subfolder of one token (ADR 114). Each token has a
 * store of its own, with fixed settings.
 *
 * <p>Other users can write to a token folder, and root opens it whenever a program lists the slots. So nothing in it may name code, an
 * address or another file: the store reads no configuration from it ({@link #refuses}), and follows no link.
 *
 * @param tokenFolder SoftHSM2's {@code directories.tokendir}
 * @param folder has the store that verbs use which work on a whole store, with its seal key and the keys of its log
 * @param isWhole whether all tokens of the token folder are meant
 */
public record DropInStore(Path tokenFolder, Path folder, boolean isWhole) {
    /** As in pkcs11-native/src/softhsm2/dropin.c, like the next three names. Alone, it stands for the daemon of all token folders. */
    public static final String SCHEME = "softhsm2:";

    public static final String TOKEN_FILE = "ferrohsm.token";

    /** Release 1.1.0 has all tokens in a SQLite store in this subfolder. So has a platform without the drop-in. */
    public static final String OLD_FOLDER = "ferrohsm-softhsm2";

    public static final String OLD_FILE = "store.db";

    /** Long enough for the pauses between the scripts of a suite, and short enough not to outlast its job. */
    private static final String LINGER_SECONDS = "10";

    private static final Map<ConfigKey, String> FIXED = Map.of(
            ConfigKey.MODE, "embedded",
            ConfigKey.TOKEN_PROFILE, "compat",
            ConfigKey.COMPAT_DEFAULTS, "softhsm2",
            ConfigKey.PIN_REMEMBER, "0",
            ConfigKey.DAEMON_LINGER, LINGER_SECONDS);

    /** The only default paths in the folder that the store uses. They hold keys and logs, and no configuration. */
    private static final Set<ConfigKey> DATA =
            Set.of(ConfigKey.SEAL_KEY_FILE, ConfigKey.AUDIT_KEY_FOLDER, ConfigKey.AUDIT_ANCHOR_FOLDER);

    private static final String CONFIG = "${config}/";

    /** A whole token folder, before it has been looked at. */
    public DropInStore(Path tokenFolder) {
        this(tokenFolder, tokenFolder.resolve(OLD_FOLDER), true);
    }

    /** The subfolder of one token. */
    public static DropInStore ofToken(Path folder) {
        return new DropInStore(Objects.requireNonNullElse(folder.getParent(), folder), folder, false);
    }

    /** Finds and checks the store that a URL names. Empty for the URL of any other store. */
    static Optional<DropInStore> named(String url) {
        if (!url.startsWith(SCHEME)) {
            return Optional.empty();
        }
        Path named = Locations.parse(url.substring(SCHEME.length()))
                .filter(path -> !url.equals(SCHEME))
                .map(Path::toAbsolutePath)
                .filter(path -> Files.isDirectory(path.endsWith(TOKEN_FILE) ? path.resolveSibling("") : path))
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the store " + url
                        + " names no folder: write directories.tokendir of softhsm2.conf after the colon"));
        // A token file can be named before it exists, for a restore.
        boolean isFile = named.endsWith(TOKEN_FILE);
        Path folder = isFile ? named.resolveSibling("") : named;
        DropInStore store = new DropInStore(folder);
        List<Path> tokens = store.tokens();
        if (isFile || (tokens.isEmpty() && isToken(folder))) {
            store = ofToken(folder);
        } else if (tokens.size() == 1 && !store.hasOldStore()) {
            store = new DropInStore(folder, tokens.get(0), true);
        } else if (!tokens.isEmpty()) {
            return Optional.of(store);
        }
        new DropInFiles(store).check();
        return Optional.of(store);
    }

    /** The subfolders with a token that this user can read, the oldest first. Those that are being made begin with a dot. */
    public List<Path> tokens() {
        try (Stream<Path> all = Files.list(tokenFolder)) {
            return all.filter(each -> !String.valueOf(each.getFileName()).startsWith(".") && isToken(each))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            throw Fault.DEVICE_ERROR.because("cannot read the token folder " + tokenFolder + " (" + e + ")", e);
        }
    }

    private static boolean isToken(Path folder) {
        return Files.isReadable(folder.resolve(TOKEN_FILE));
    }

    /** Whether this user can read a store of release 1.1.0 in the token folder. */
    public boolean hasOldStore() {
        return Files.isReadable(tokenFolder.resolve(OLD_FOLDER).resolve(OLD_FILE));
    }

    /** Whether the tokens are in subfolders of their own. */
    public boolean hasSubfolders() {
        return isWhole && Host.isLinux();
    }

    /** What {@code --store} takes. */
    public String url() {
        return SCHEME + (isWhole ? tokenFolder : folder);
    }

    /** The file of the store in {@link #folder}. */
    public Path database() {
        return folder.resolve(folder.endsWith(OLD_FOLDER) ? OLD_FILE : TOKEN_FILE);
    }

    /** The URL of the store in {@link #folder}. */
    private String store() {
        return (folder.endsWith(OLD_FOLDER) ? "sqlite:" : "tokenfile:") + database();
    }

    /** Fails if this is a token folder and not the place of one token, or if its owner could not use a token that is restored here. */
    public void requirePlaceToRestore() {
        Path named = isWhole ? tokenFolder : folder;
        if (!new DropInStore(named).tokens().isEmpty() || (isWhole && Files.exists(named.resolve("seal.key")))) {
            throw Fault.ARGUMENTS_BAD.because(
                    "each token of the drop-in has a store of its own: put the backup's seal.key into a"
                            + " subfolder without a token, and restore with --store " + SCHEME + "SUBFOLDER/"
                            + TOKEN_FILE);
        }
        try {
            if (!isWhole && !Accounts.owning(folder).equals(Accounts.current())) {
                throw Fault.ARGUMENTS_BAD.because(folder
                        + " belongs to another user, who could not use the restored token: restore as that user");
            }
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because("cannot read the owner of " + folder + " (" + e + ")", e);
        }
    }

    /** The failure of a verb that works on a whole store, if the token folder has several or none. */
    public HsmException needsOneToken() {
        List<Path> tokens = tokens();
        return Fault.ARGUMENTS_BAD.because(
                tokens.isEmpty()
                        ? "there is no token in " + tokenFolder + " that this user can read: create one first"
                        : "each token in " + tokenFolder
                                + " has a log, a seal and backups of its own: name its subfolder, as in --store "
                                + ShellCommand.quote(SCHEME + tokens.get(0))
                                + ". `ferrohsm doctor` lists the subfolders");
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
                                + ", and set FERROHSM_CONF to a file with the lines `store = " + store()
                                + "`",
                        ""));
    }

    Map<ConfigKey, String> settings() {
        boolean hasSeveral = folder.endsWith(OLD_FOLDER) && !tokens().isEmpty();
        return settings(hasSeveral ? url() : store());
    }

    /** The settings of every token, with this store. */
    public static Map<ConfigKey, String> settings(String store) {
        Map<ConfigKey, String> settings = new EnumMap<>(FIXED);
        settings.put(ConfigKey.STORE, store);
        return settings;
    }
}
