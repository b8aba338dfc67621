// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.boot.StoreMaintenance;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code store migrate}. */
@Command(
        name = "migrate",
        description = {
            "creates the store's tables, or upgrades them to this release's format",
            "Run it as the database's owner. An upgrade cannot be undone, and all nodes must be stopped for it."
        })
public final class StoreMigrate extends Verb {
    @Option(
            names = "--grant",
            paramLabel = "ROLE",
            description =
                    "give this PostgreSQL role the rights that a node needs. It cannot change or delete audit records")
    List<String> roles = new ArrayList<>();

    @Option(
            names = "--create-role",
            paramLabel = "FILE",
            description = "give the role of --grant the password in this file, and create it if it does not exist")
    @Nullable
    Path password;

    @Option(
            names = "--backup",
            paramLabel = "FILE",
            description = "a backup of this store from the last hour, which the upgrade of a PostgreSQL store requires")
    @Nullable
    Path backup;

    @Option(
            names = "--dry-run",
            description = "only show what an upgrade would mean for each token. The nodes can keep running")
    boolean isDryRun;

    @Option(
            names = "--despite-lost-quorum",
            description = "upgrade although a token's approvers cannot meet its administration quorum")
    boolean despiteLostQuorum;

    StoreMigrate(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Optional<Manifest> manifest;
        try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            manifest = Optional.ofNullable(backup).map(file -> Manifest.read(file, bar));
        }
        if (password != null && roles.size() != 1) {
            throw new CliException(ExitCode.USAGE, "--create-role needs exactly one --grant ROLE");
        }
        if (isDryRun && !roles.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "--dry-run changes nothing, so leave out --grant");
        }
        StoreMaintenance store = new StoreMaintenance(invocation.config(), Machine.clock());
        List<String> lines = new ArrayList<>();
        if (password != null) {
            lines.add(
                    store.createRole(roles.get(0), password)
                            ? "Created the role " + roles.get(0) + "."
                            : "The role " + roles.get(0) + " has the password in " + password + ".");
        }
        StoreMaintenance.Formats formats =
                store.migrate(new StoreMaintenance.Options(roles, manifest, isDryRun, despiteLostQuorum));
        lines.add(describe(formats));
        roles.forEach(role -> lines.add("Nodes can connect as " + role + "."));
        invocation
                .output()
                .statement(lines, new TreeMap<>(Map.of("from", formats.from(), "to", formats.to(), "granted", roles)));
        return ExitCode.OK;
    }

    private String describe(StoreMaintenance.Formats formats) {
        if (formats.from() == formats.to()) {
            return isDryRun
                    ? "The store has format " + formats.to() + ", and nothing was changed."
                    : "The store has format " + formats.to() + ".";
        }
        return formats.from() == 0
                ? "Created an empty store in format " + formats.to() + "."
                : "Upgraded the store from format " + formats.from() + " to " + formats.to() + ".";
    }
}
