// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.doctor.SealFindings;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.boot.ServerMark;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Makes sure that there is a store, and that the daemon opens it unattended. A new store begins with the recovery shares, which are
 * on the disk before it. The daemon then adds the other seal itself, which shows that its unit can reach that seal.
 */
record StoreSetup(Invocation invocation, ServerSystem system, HsmConfig config, InitState state, Handover handover) {
    static final String RECOVERY = ServerMark.SHARES;

    /** The name under which {@link #lend} passes on the shares or the passphrase. */
    static final String SECRETS = "secrets";

    /** Root never opens a store's file. Nor does this command if the store is known to be there, since the daemon may have it open. */
    static boolean exists(ServerSystem system, HsmConfig config, InitState state) {
        if (config.storeFile().isPresent()) {
            return Files.exists(config.storeFile().get())
                    && (state.has(Item.STORE) || new StoreWork(system).exists(config));
        }
        try {
            return new HsmSeals(config).peek().isPresent();
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
    }

    Step create() {
        return new Step(
                "Create the store " + config.store() + ", with recovery shares for "
                        + String.join(", ", state.holders()) + ", any " + state.get(Item.THRESHOLD)
                        + " of which open it.",
                () -> {
                    handover.writeShares();
                    createFolders();
                    try (SecretBytes shares = handover.shares()) {
                        new StoreWork(system).create(lend(shares), keyFolder());
                    }
                });
    }

    /** {@code report} gets what the operator must know of the restore. */
    Step restore(String source, Selection selection, Consumer<String> report) {
        return new Step("Restore " + source + " to " + config.store() + ".", () -> {
            createFolders();
            if (Files.exists(config.evidenceFolder())) {
                AccountFiles.ofDaemon(system).requireWritable(config.evidenceFolder());
            }
            Path lent = lend(invocation.secrets());
            Disk.delete(system.layout().backupCopy());
            try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
                String readable = BackupPlaces.isRemote(source) ? source : readable(source);
                new StoreWork(system)
                        .restore(lent, keyFolder(), readable, selection, bar)
                        .forEach(report);
            } finally {
                Disk.delete(system.layout().backupCopy());
            }
        });
    }

    /** Those that the daemon's account writes to, and could not create itself. */
    private void createFolders() {
        for (ConfigKey key : List.of(ConfigKey.AUDIT_ANCHOR_FOLDER, ConfigKey.NODE_FOLDER)) {
            Path folder = config.values().path(key);
            if (Files.notExists(folder) && !AccountFiles.ofDaemon(system).isExposed(folder)) {
                Disk.createPublicFolder(folder.resolveSibling(""));
                system.require(
                        "install",
                        "-d",
                        "-m",
                        "700",
                        "-o",
                        Layout.DAEMON_USER,
                        "-g",
                        Layout.DAEMON_USER,
                        "--",
                        folder.toString());
            }
        }
    }

    /** Puts the secrets that open the store into a folder where the daemon's account can read them until this run ends. */
    private Path lend(SecretBytes secrets) {
        Path folder = system.layout().scratch().resolve("lent");
        system.require("chmod", "711", system.layout().scratch().toString());
        AccountFiles daemon = AccountFiles.ofDaemon(system);
        Credential credential = new Credential(system);
        if (state.has(Item.RESTORE) && credential.exists()) {
            daemon.write(folder.resolve(SealSecrets.CREDENTIAL), credential.read());
        }
        return secrets.use(bytes -> {
            daemon.write(folder.resolve(SECRETS), bytes);
            return folder;
        });
    }

    /** Where a new log's verification key waits for the handover. */
    private Path keyFolder() {
        Path folder = config.auditKeyFolder();
        return succeedsAsDaemon("mkdir -p \"$1\" && test -w \"$1\"", folder)
                ? folder
                : system.layout().daemonFiles();
    }

    /** The backup or the folder itself, or else a copy: its owner may be root, or an account of the lost machine. */
    private String readable(String source) {
        Path path = Path.of(source.replaceFirst("^file:", "")).toAbsolutePath();
        if (succeedsAsDaemon(
                "test -r \"$1\" && test -z \"$(find -H \"$1\" -name lost+found -prune -o ! -readable -print 2>&1)\"",
                path)) {
            return path.toString();
        }
        Path copy = system.layout().backupCopy().resolve("backup");
        invocation.remark(
                Layout.DAEMON_USER + " cannot read all of " + source + ", so it restores from a copy, " + copy + ".");
        if (Files.isDirectory(path)) {
            Path folder = path.resolve(".");
            Disk.createPublicFolder(copy);
            Disk.files(folder).forEach(file -> Disk.copy(file, copy.resolve(folder.relativize(file))));
        } else {
            Disk.copy(path, copy);
        }
        // The folders stay root's, who deletes them.
        system.require(
                "find", copy.toString(), "-type", "f", "-exec", "chown", "--", Layout.DAEMON_USER + ":", "{}", "+");
        return copy.toString();
    }

    private boolean succeedsAsDaemon(String script, Path path) {
        return system.run(new byte[0], AccountFiles.ofDaemon(system).command(script, path))
                        .status()
                == 0;
    }

    /** With the shares that are still on this machine, or else those of {@code --secret}. */
    void unseal(SealOperations seals) {
        if (seals.status().sealed()) {
            try (SecretBytes shares = handover.shares()) {
                SecretBytes known = shares.length() > 0 ? shares : invocation.secrets();
                if (known.length() > 0) {
                    seals.unseal(known);
                }
            }
        }
        if (seals.status().sealed()) {
            String reasons = SealFindings.checkIfAllowed(seals).stream()
                    .filter(check -> check.health() != SealOperations.Health.OK)
                    .map(check -> check.name() + ": " + check.detail())
                    .collect(Collectors.joining("; "));
            throw new CliException(
                    ExitCode.DAMAGED,
                    "the daemon is sealed (" + reasons
                            + "): have the holders run `ferrohsm seal unseal`, or add --secret ask for each share");
        }
    }

    boolean lacksSeal() {
        return state.has(Item.SEAL) && !state.get(Item.SEAL).equals(state.get(Item.SEAL_ADDED));
    }

    void addSeal(SealOperations seals) {
        String name = state.get(Item.SEAL);
        if (seals.status().seals().stream().noneMatch(seal -> seal.name().equals(name))) {
            try (SecretBytes none = SecretBytes.adopt(new byte[0])) {
                seals.add(name, Optional.of(state.get(Item.SEAL_TYPE)), none);
            }
        }
        state.set(Item.SEAL_ADDED, name).save();
    }
}
