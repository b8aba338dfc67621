// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What all imports share: every object is tried out first, what the token already has is left out, and one report lists them. */
abstract class ImportVerb extends Verb {
    @Option(
            names = "--pin",
            paramLabel = "SOURCE",
            description = "the user PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String pin;

    @Option(names = "--token", paramLabel = "TOKEN", description = "the existing token to import into")
    @Nullable
    String token;

    @Option(names = "--dry-run", description = "only report what would be imported")
    boolean dryRun;

    @Option(names = "--partial", description = "import the other objects even if some are refused")
    boolean partial;

    ImportVerb(Invocation invocation) {
        super(invocation);
    }

    final SecretBytes userPin() {
        return invocation.pins().current(pin, "user PIN", "--pin");
    }

    /** Whether labels come from the source, and so tell its objects apart. */
    boolean hasLabels() {
        return true;
    }

    /** Imports into the token that {@code --token} names, or into the only one. */
    final ExitCode intoExisting(List<SourceObject> source) {
        try (Hsm hsm = invocation.open();
                SecretBytes userPin = userPin()) {
            Token target = TokenChoice.of(token, hsm.tokens());
            Session session = hsm.login(target, Cku.CKU_USER, userPin);
            return copy(hsm, source, hsm.admin().tokens().profile(target.slot()), Optional.of(session), () -> session);
        }
    }

    /** {@code create} is called if there is no {@code existing} session and something is to be stored. */
    final ExitCode copy(
            Hsm hsm, List<SourceObject> source, String profile, Optional<Session> existing, Supplier<Session> create) {
        List<ObjectImport> objects = tryOut(source, profile);
        Set<Long> matched = new HashSet<>();
        existing.ifPresent(target -> objects.forEach(object -> object.findIn(target, matched)));
        boolean blocked = !partial && objects.stream().anyMatch(ObjectImport::isRefused);
        if (!dryRun && !blocked) {
            store(
                    objects.stream().filter(ObjectImport::isReady).toList(),
                    hsm.admin().keys(),
                    existing.orElseGet(create));
        }
        return report(objects, blocked);
    }

    private List<ObjectImport> tryOut(List<SourceObject> source, String profile) {
        try (TrialToken trial = new TrialToken(profile)) {
            return source.stream()
                    .map(object -> new ObjectImport(object, trial, hasLabels()))
                    .toList();
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot use a temporary folder: " + e.getMessage());
        }
    }

    private void store(List<ObjectImport> objects, KeyOperations keys, Session target) {
        try (ProgressBar bar = new ProgressBar(invocation, "objects")) {
            for (int from = 0; from < objects.size(); from += KeyOperations.MAX_IMPORTED) {
                int to = Math.min(objects.size(), from + KeyOperations.MAX_IMPORTED);
                ObjectImport.storeAll(objects.subList(from, to), keys, target);
                bar.at(to, objects.size());
            }
        }
    }

    private ExitCode report(List<ObjectImport> objects, boolean blocked) {
        invocation
                .output()
                .table(
                        ObjectImport.COLUMNS,
                        objects.stream()
                                .map(ObjectImport::row)
                                .sorted(Comparator.comparing(row -> row.get("label") + " " + row.get("class")))
                                .toList());
        invocation.out().flush();
        if (blocked) {
            invocation.remark(
                    "Nothing was imported. Add --partial to leave the refused objects behind. Weak keys need a token with the profile compat.");
        } else if (dryRun) {
            invocation.remark("This was a dry run: nothing was imported.");
        } else {
            invocation.remark("The source still has the keys: delete them there once your programs work.");
        }
        return objects.stream().anyMatch(ObjectImport::isRefused) ? ExitCode.REFUSED : ExitCode.OK;
    }
}
