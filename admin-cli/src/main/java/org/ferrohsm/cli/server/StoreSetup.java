// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
import org.ferrohsm.cli.store.StoreRestore;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.boot.ServerMark;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Makes sure that there is a store, and that the daemon opens it unattended. A new store begins with the recovery shares, which are
 * on the disk before it. The daemon then adds the other seal itself, which shows that its unit can reach that seal.
 */
record StoreSetup(Invocation invocation, ServerSystem system, HsmConfig config, InitState state, Handover handover) {
    static final String RECOVERY = ServerMark.SHARES;

    /** Root does not open the file of a store that is known to be there, since the daemon may have it open. */
    static boolean exists(HsmConfig config, InitState state) {
        if (state.has(Item.STORE) && config.storeFile().isPresent()) {
            return Files.exists(config.storeFile().get());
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
                    new Units(system).stopAll();
                    handover.writeShares();
                    try (SecretBytes shares = handover.shares()) {
                        new HsmSeals(config)
                                .initialize(
                                        RECOVERY,
                                        Optional.of(SealType.SHARES.toString()),
                                        shares,
                                        state.holders(),
                                        Hsm.actor());
                    } catch (HsmException e) {
                        throw Hsm.openFailure(e);
                    }
                });
    }

    /** {@code report} gets what the operator must know of the restore. */
    Step restore(String source, Selection selection, Consumer<String> report) {
        return new Step("Restore " + source + " to " + config.store() + ".", () -> {
            new Units(system).stopAll();
            Path credentials = system.layout().scratch().resolve("credentials");
            Credential credential = new Credential(system);
            if (credential.exists()) {
                Disk.writeSecret(credentials.resolve(SealSecrets.CREDENTIAL), credential.read());
            }
            Path scratch = system.layout().home().resolve("restore.part");
            Disk.delete(scratch);
            Disk.createPrivateFolder(scratch);
            StoreRestore restore = new StoreRestore(
                    HsmConfig.of(
                            config.values().with(Map.of(ConfigKey.SEAL_CREDENTIALS_FOLDER, credentials.toString()))),
                    source,
                    selection,
                    false);
            try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
                restore.run(invocation.secrets(), scratch, bar);
            } finally {
                Disk.delete(scratch);
            }
            restore.lines().forEach(report);
        });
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
