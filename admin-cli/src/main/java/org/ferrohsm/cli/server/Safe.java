// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.seal.SealType;

/** The folder for the safe: all that another machine needs besides the backups. Files lie below {@code files} at their own paths (docs/spec/backup.md). */
record Safe(Path folder, Layout layout) {
    private static final List<String> SERVICE_FILES = List.of("ca.crt", "ca.key", "tls.crt", "tls.key");
    private static final Pattern STORE_FILE =
            Pattern.compile("[?&](?:password-file|sslrootcert|sslcert|sslkey)=([^&]+)");

    /** The files that a PostgreSQL URL names. */
    static List<Path> storeFiles(HsmConfig config) {
        return STORE_FILE
                .matcher(config.store())
                .results()
                .map(found -> Path.of(URLDecoder.decode(found.group(1).replace("+", "%2B"), UTF_8)))
                .toList();
    }

    /** The folder that somebody names, which may also be the whole handover. */
    static Safe named(Path folder, Layout layout) {
        return Stream.of(folder, folder.resolve(Handover.SAFE))
                .map(each -> new Safe(each.toAbsolutePath(), layout))
                // The state comes first, since it refuses a later format.
                .filter(safe -> safe.state().exists() && Files.exists(safe.copyOf(layout.config())))
                .findFirst()
                .orElseThrow(() ->
                        Questions.wrong(folder + " is not a whole folder that `ferrohsm server init` wrote for the"
                                + " safe: it lacks a file in files/etc/ferrohsm"));
    }

    /** {@code sealFiles} are those that the daemon names for its seals. */
    void write(AccountSetup accounts, HsmConfig config, List<String> sealFiles, Optional<byte[]> credential) {
        Path service = config.values().path(ConfigKey.SERVE_FOLDER);
        Stream.of(
                        Stream.of(layout.config(), layout.state(), layout.daemonFiles()),
                        Stream.of(ConfigKey.SEAL_FOLDER, ConfigKey.COSIGNER_FOLDER, ConfigKey.AUDIT_ANCHOR_S3_KEY_FILE)
                                .map(config.values()::path),
                        sealFiles.stream().map(Path::of),
                        storeFiles(config).stream(),
                        SERVICE_FILES.stream().map(service::resolve))
                .flatMap(each -> each)
                .flatMap(path -> Disk.filesAndLinks(path).stream())
                .filter(file -> !Handover.isVerificationKey(file))
                .distinct()
                .forEach(file -> Disk.writeSecret(
                        copyOf(file),
                        accounts.read(file, file.startsWith(service) ? Layout.SERVICE_USER : Layout.DAEMON_USER)));
        credential.ifPresent(secret -> Disk.writeSecret(folder.resolve(SealSecrets.CREDENTIAL), secret));
    }

    /** The settings, without what was true of the other machine alone. */
    ConfigText settings(ServerSystem system, List<String> warnings) {
        ConfigText settings = ConfigText.read(copyOf(layout.config())).with(ConfigKey.NODE, "");
        for (ConfigKey key : List.of(ConfigKey.DAEMON_OFFICERS, ConfigKey.DAEMON_ALLOW)) {
            List<String> present = new ArrayList<>();
            for (String name : settings.words(key)) {
                if (name.matches("@?" + Layout.DAEMON_USER + "|" + Layout.SERVICE_USER)
                        || system.succeeds(
                                "getent", name.startsWith("@") ? "group" : "passwd", name.replaceFirst("^@", ""))) {
                    present.add(name);
                } else {
                    warnings.add("This machine has no " + name + ", who is therefore left out of " + key.key() + ".");
                }
            }
            settings = settings.with(key, String.join(" ", present));
        }
        return settings;
    }

    /** Adds the files that the machine lacks. {@code isNew} says that it also takes the other machine's answers. */
    void putBack(Wanted wanted, InitState state, boolean isNew) {
        Path files = folder.resolve("files");
        for (Path copy : Disk.filesAndLinks(files)) {
            Path file = layout.root().resolve(files.relativize(copy));
            if (!file.equals(layout.config()) && !file.equals(layout.state()) && Files.notExists(file)) {
                wanted.files.put(file, TextFile.bytes(Disk.target(copy)));
            }
        }
        Path credential = folder.resolve(SealSecrets.CREDENTIAL);
        if (Files.exists(credential)) {
            wanted.credential = Optional.of(TextFile.bytes(credential));
        }
        if (isNew) {
            InitState other = state();
            Stream.of(Item.SEAL, Item.SEAL_TYPE, Item.SEAL_ADDED, Item.HOLDERS, Item.THRESHOLD, Item.HEAP)
                    .forEach(key -> state.set(key, other.get(key)));
            if (state.get(Item.SEAL_TYPE).equals(SealType.TPM.toString())) {
                renameTpmSeal(wanted, state);
            }
        }
    }

    /** The other machine's TPM is not here, so its settings are for a new seal. */
    private static void renameTpmSeal(Wanted wanted, InitState state) {
        String name = SealChoice.unusedName(SealType.TPM.toString());
        for (Path file : List.copyOf(wanted.files.keySet())) {
            if (file.endsWith(state.get(Item.SEAL) + ".conf")) {
                wanted.files.put(
                        file.resolveSibling(name + ".conf"), Objects.requireNonNull(wanted.files.remove(file)));
            }
        }
        state.set(Item.SEAL, name);
    }

    private InitState state() {
        return new InitState(copyOf(layout.state()));
    }

    private Path copyOf(Path file) {
        return folder.resolve("files")
                .resolve(layout.root().relativize(file.toAbsolutePath().normalize()));
    }
}
