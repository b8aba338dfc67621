// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.doctor.SealFindings;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.ShareHolders;
import picocli.CommandLine.Command;

/** {@code seal status}. */
@Command(
        name = "status",
        description = {
            "lists the seals, and tries those that need no people",
            "Exits with 13 if the store is sealed, and with 15 if a seal does not work."
        })
public final class SealStatus extends Verb {
    SealStatus(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<Hsm> daemons = invocation.daemons();
        try {
            return daemons.stream()
                    .map(daemon -> daemon.admin().seals())
                    .max(Comparator.comparing(seals -> seals.status().sealed()))
                    .map(this::ofDaemon)
                    .orElseGet(this::ofStore);
        } finally {
            daemons.forEach(Hsm::close);
        }
    }

    private ExitCode ofDaemon(SealOperations seals) {
        return show(
                seals.status(),
                SealFindings.checkIfAllowed(seals),
                name -> SealFindings.holders(seals, name),
                seals::root,
                () -> SealFindings.rootFingerprint(seals),
                () -> SealFindings.warnings(seals));
    }

    private ExitCode ofStore() {
        HsmConfig config = invocation.config();
        if (new HsmSeals(config).peek().isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "there is no store yet: `ferrohsm token init` creates one with a key file, and `ferrohsm seal init` with another seal");
        }
        try (HsmHost host = HsmHost.start(config, reason -> {}, System::nanoTime)) {
            if (host.awaitsStore()) {
                // This command does not keep trying, so it fails with the store's own words.
                host.reopen();
            }
            return show(
                    host.status(),
                    host.check(),
                    name -> host.runtime()
                            .seals()
                            .holders(name)
                            .map(ShareHolders::names)
                            .orElse(List.of()),
                    () -> host.runtime().seals().rotation().status(),
                    () -> Optional.of(host.runtime().seals().rootFingerprint()),
                    () -> SealFindings.warnings(
                            host.runtime().seals().recovery(),
                            host.runtime().seals().warnings()));
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
    }

    private ExitCode show(
            SealOperations.Status status,
            List<SealOperations.Check> checks,
            Function<String, List<String>> holders,
            Supplier<SealOperations.RootStatus> rootKey,
            Supplier<Optional<String>> fingerprint,
            Supplier<List<String>> weaknesses) {
        List<String> lines =
                new ArrayList<>(List.of(status.sealed() ? "The store is sealed." : "The store is unsealed."));
        List<Map<String, Object>> rows = new ArrayList<>();
        int width = status.seals().stream()
                .mapToInt(seal -> seal.name().length())
                .max()
                .orElse(1);
        int typeWidth =
                status.seals().stream().mapToInt(seal -> seal.type().length()).reduce(10, Math::max);
        for (SealOperations.Seal seal : status.seals()) {
            Map<String, Object> row = fields(seal);
            checks.stream().filter(check -> check.name().equals(seal.name())).forEach(check -> {
                row.put("health", check.health().name());
                row.put("detail", check.detail());
            });
            List<String> held = status.sealed() || seal.shares() == 0 ? List.of() : holders.apply(seal.name());
            if (!held.isEmpty()) {
                row.put("holders", held);
            }
            rows.add(row);
            lines.add(String.format(
                                    "%s  %s  %s  %-9s  %s",
                                    seal.name() + " ".repeat(width - seal.name().length()),
                                    seal.type()
                                            + " ".repeat(typeWidth - seal.type().length()),
                                    seal.fingerprint(),
                                    row.getOrDefault("health", ""),
                                    row.getOrDefault("detail", ""))
                            .strip()
                    + (held.isEmpty() ? "" : ", held by " + String.join(", ", held)));
        }
        if (checks.isEmpty()) {
            lines.add("No seal was tried: only the daemon's officers can do that.");
        }
        lines.addAll(progress(status));
        Map<String, Object> fields = new TreeMap<>(Map.of("sealed", status.sealed(), "seals", rows));
        if (!status.sealed()) {
            List<String> warnings = weaknesses.get();
            warnings.forEach(warning -> lines.add("Warning: " + warning + "."));
            fields.put("warnings", warnings);
            SealOperations.RootStatus root = rootKey.get();
            lines.add(
                    root.rotating()
                            ? "The " + root.unfinished()
                                    + ". If it was interrupted, run `ferrohsm seal rotate-root` again."
                            : "The store has root key " + root.version() + ".");
            Map<String, Object> rootFields = new TreeMap<>(Map.of(
                    "version",
                    root.version(),
                    "rotating",
                    root.rotating(),
                    "done",
                    root.done(),
                    "total",
                    root.total()));
            fingerprint.get().ifPresent(text -> {
                lines.add("Its fingerprint, for seal.root, is " + text + ".");
                rootFields.put("fingerprint", text);
            });
            fields.put("rootKey", rootFields);
        }
        invocation.output().statement(lines, fields);
        if (status.sealed()) {
            return ExitCode.DAMAGED;
        }
        return checks.stream().anyMatch(check -> check.health() == SealOperations.Health.FAILED)
                ? ExitCode.PROBLEMS
                : ExitCode.OK;
    }

    static List<String> progress(SealOperations.Status status) {
        return status.seals().stream()
                .filter(seal -> seal.entered() > 0)
                .map(seal -> "The seal " + seal.name() + " has " + seal.entered() + " of the " + seal.threshold()
                        + " shares that it needs. Each is kept for ten minutes.")
                .toList();
    }

    static Map<String, Object> fields(SealOperations.Seal seal) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", seal.name());
        fields.put("type", seal.type());
        fields.put("fingerprint", seal.fingerprint());
        if (seal.shares() > 0) {
            fields.put("threshold", seal.threshold());
            fields.put("shares", seal.shares());
            fields.put("entered", seal.entered());
        }
        return fields;
    }
}
