// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LostKeys;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.RecoveryOperations.Choice;
import org.ferrohsm.core.admin.RecoveryOperations.MissingKey;
import org.ferrohsm.core.admin.RecoveryOperations.Recovered;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code key recover}. */
@Command(
        name = "recover",
        description = {
            "brings keys back from a backup or an old store, with their ids",
            "A key gets the state and the restrictions that it last had. Under a policy, this needs the approval of its administration."
        })
public final class KeyRecover extends Verb {
    /** A call takes only so many ids, and a request describes fewer keys anyway. */
    private static final int MOST_AT_ONCE = 200;

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Parameters(
            paramLabel = "KEY",
            description = "a name with all its missing versions, NAME@N, or a unique id from `backup show`")
    List<String> names = new ArrayList<>();

    @Option(names = "--from", required = true, paramLabel = "SOURCE", description = LostKeys.SOURCE)
    String source = "";

    @Option(names = "--all", description = "all missing keys, except those that were destroyed on purpose")
    boolean all;

    @Option(names = "--label", paramLabel = "NAME", description = "another name, if a new key has the old one")
    @Nullable
    String label;

    @Option(
            names = "--as-import",
            description = "also takes keys that were made in a copy of this store, as imported ones")
    boolean asImport;

    @Option(names = "--reason", paramLabel = "TEXT", description = "why, for the audit log")
    String reason = "";

    KeyRecover(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (all ? !names.isEmpty() || label != null : names.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE, "name the keys that `ferrohsm backup show` lists, or give --all, without --label");
        }
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            LostKeys lost = LostKeys.read(invocation, hsm, session, source, asImport);
            List<MissingKey> chosen = all
                    ? lost.keys().stream().filter(key -> !key.wasDestroyed()).toList()
                    : names.stream()
                            .flatMap(name -> find(lost, name).stream())
                            .distinct()
                            .toList();
            List<MissingKey> blocked = chosen.stream()
                    .filter(key -> all && key.obstacle().isPresent())
                    .toList();
            List<MissingKey> wanted =
                    chosen.stream().filter(key -> !blocked.contains(key)).toList();
            report(wanted, recover(hsm, session, wanted));
            if (all) {
                explain(lost, chosen, blocked);
            }
            (all ? lost.notes() : lost.warnings()).forEach(invocation::remark);
            return blocked.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
        }
    }

    private static List<MissingKey> find(LostKeys lost, String name) {
        return Stream.<Predicate<MissingKey>>of(
                        key -> !name.isEmpty() && key.name().equals(name),
                        key -> name.equals(key.name() + "@" + key.number()),
                        key -> key.id().toString().equalsIgnoreCase(name))
                .map(way -> lost.keys().stream().filter(way).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        "the source has no key " + PlainText.quoted(name)
                                + " that the token lacks: see `ferrohsm backup show`, and `key restore` for a key in the trash"
                                + lost.notes().stream().map(note -> ". " + note).collect(Collectors.joining())));
    }

    /** Returns the words of each change. If a later one fails or waits, the earlier ones are said first. */
    private List<String> recover(Hsm hsm, Session session, List<MissingKey> keys) {
        Set<UUID> left = keys.stream().map(MissingKey::id).collect(Collectors.toCollection(LinkedHashSet::new));
        List<String> changes = new ArrayList<>();
        try {
            while (!left.isEmpty()) {
                Choice next = new Choice(
                        left.stream().limit(MOST_AT_ONCE).toList(), Optional.ofNullable(label), asImport, reason);
                Recovered done = hsm.admin().recovery().recover(session.handle(), next);
                done.keys().forEach(left::remove);
                changes.add(done.text());
            }
        } finally {
            if (!left.isEmpty()) {
                changes.forEach(change -> invocation.remark("Done so far: " + change + "."));
            }
        }
        return changes;
    }

    private void report(List<MissingKey> keys, List<String> changes) {
        invocation
                .output()
                .statement(
                        changes.isEmpty()
                                ? List.of("No key was recovered.")
                                : changes.stream()
                                        .map(change -> "Done: " + change + ".")
                                        .toList(),
                        Map.of(
                                "recovered",
                                keys.stream().map(key -> key.id().toString()).toList(),
                                "change",
                                String.join("; ", changes)));
    }

    private void explain(LostKeys lost, List<MissingKey> chosen, List<MissingKey> blocked) {
        blocked.forEach(key -> invocation.remark(
                "Cannot recover " + LostKeys.title(key) + ": " + key.obstacle().orElseThrow() + "."));
        if (chosen.size() < lost.keys().size()) {
            invocation.remark("Keys that were destroyed on purpose, and come back only if you name them: "
                    + (lost.keys().size() - chosen.size()) + ".");
        }
    }
}
