// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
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
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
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

    /** The files and folders of which root's settings say that a replacement needs them. */
    private List<Path> known(HsmConfig config) {
        return Stream.of(
                        Stream.of(layout.config(), layout.state(), layout.daemonFiles()),
                        Stream.of(ConfigKey.SEAL_FOLDER, ConfigKey.COSIGNER_FOLDER, ConfigKey.AUDIT_ANCHOR_S3_KEY_FILE)
                                .map(config.values()::path),
                        storeFiles(config).stream(),
                        SERVICE_FILES.stream().map(config.values().path(ConfigKey.SERVE_FOLDER)::resolve))
                .flatMap(each -> each)
                .toList();
    }

    /** {@code sealFiles} are those that the daemon names for its seals, so they are only read as its account. */
    void write(ServerSystem system, HsmConfig config, List<String> sealFiles, Optional<byte[]> credential) {
        AccountFiles daemon = AccountFiles.ofDaemon(system);
        Path service = config.values().path(ConfigKey.SERVE_FOLDER);
        List<Path> known = filesOf(known(config).stream());
        for (Path file : known) {
            Disk.writeSecret(
                    copyOf(file), (file.startsWith(service) ? AccountFiles.ofService(system) : daemon).read(file));
        }
        filesOf(sealFiles.stream().map(Safe::plain)).stream()
                .filter(file -> !known.contains(file))
                .forEach(file -> Disk.writeSecret(copyOf(file), daemon.readAsAccount(file)));
        credential.ifPresent(secret -> Disk.writeSecret(folder.resolve(SealSecrets.CREDENTIAL), secret));
    }

    private static List<Path> filesOf(Stream<Path> paths) {
        return paths.flatMap(path -> Disk.filesAndLinks(path).stream())
                .filter(file -> !Handover.isVerificationKey(file))
                .distinct()
                .toList();
    }

    /** Behind a link, {@code ..} would give one file's content the name of another. */
    private static Path plain(String name) {
        Path file = Path.of(name);
        try {
            if (file.isAbsolute() && Files.isSameFile(file, file.normalize())) {
                return file.normalize();
            }
        } catch (IOException e) {
            // It gets the same advice.
        }
        throw new CliException(
                ExitCode.REFUSED,
                "a seal names " + name + ", which is not the file " + file.normalize()
                        + ": give its whole path in the seal's settings, without ..");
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

    /**
     * Adds the files that the machine lacks. The other machine's daemon has chosen some of the names, so only those in the server's
     * own places count. {@code isNew} says that it also takes that machine's answers.
     */
    void putBack(Wanted wanted, InitState state, boolean isNew) {
        Path files = folder.resolve("files");
        HsmConfig config = layout.load(TextFile.text(copyOf(layout.config())));
        List<Path> places = new ArrayList<>(known(config));
        places.addAll(List.of(layout.home(), layout.config().resolveSibling(""), config.sealKeyFile()));
        for (Path copy : Disk.filesAndLinks(files)) {
            Path file = layout.root().resolve(files.relativize(copy));
            if (file.equals(layout.config()) || file.equals(layout.state()) || !Files.notExists(file)) {
                continue;
            }
            if (places.stream().map(Path::normalize).anyMatch(file::startsWith)) {
                wanted.files.put(file, TextFile.bytes(Disk.target(copy)));
            } else {
                wanted.warnings.add(
                        file + " is outside the server's folders, so it is not put back. If a seal needs it, copy "
                                + copy + " there, and let " + Layout.DAEMON_USER
                                + " read it. Do that first, or the new safe will lack it too.");
            }
        }
        Path seals = config.values().path(ConfigKey.SEAL_FOLDER);
        wanted.configsIn(seals).stream()
                .filter(seal ->
                        seal.get("type").equals("file") && seal.get("path").startsWith("/"))
                .map(seal -> Path.of(seal.get("path")))
                .filter(key -> Files.notExists(key) && Files.notExists(copyOf(key)))
                .forEach(key -> wanted.warnings.add("A seal's key file, " + key
                        + ", is neither here nor in the safe. Put it there first, or the new safe will lack it too."));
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
