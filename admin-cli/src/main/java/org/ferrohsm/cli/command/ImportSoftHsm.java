// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.softhsm.SoftHsmToken;
import org.ferrohsm.cli.softhsm.TokenKey;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.policy.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import softhsm}. */
@Command(
        name = "softhsm",
        description = {
            "copies all objects of a SoftHSM2 token, including keys that are not extractable",
            "They go into the token with the same label, which is created if necessary. SoftHSM2's files are not changed."
        })
public final class ImportSoftHsm extends Verb {
    @Parameters(paramLabel = "FOLDER", description = "the token's folder, or directories.tokendir if it has one token")
    Path folder = Path.of("");

    @Option(
            names = "--pin",
            paramLabel = "SOURCE",
            description = "the user PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String pin;

    @Option(names = "--softhsm-pin", paramLabel = "SOURCE", description = "SoftHSM2's user PIN, if it is different")
    @Nullable
    String sourcePin;

    @Option(names = "--so-pin", paramLabel = "SOURCE", description = "the SO PIN for a new token (default: prompt)")
    @Nullable
    String soPin;

    @Option(names = "--token", paramLabel = "TOKEN", description = "import into this existing token instead")
    @Nullable
    String token;

    @Option(names = "--profile", paramLabel = "NAME", description = "for a new token: default, strict or compat")
    @Nullable
    String profile;

    @Option(names = "--dry-run", description = "only report what would be imported")
    boolean dryRun;

    @Option(names = "--partial", description = "import the other objects even if some are refused")
    boolean partial;

    ImportSoftHsm(Invocation invocation) {
        super(invocation);
    }

    @Override
    ExitCode run() {
        SoftHsmToken source = SoftHsmToken.in(folder);
        try (SecretBytes userPin = invocation.pins().current(pin, "user PIN", "--pin");
                SecretBytes oldPin = sourcePin == null
                        ? userPin.copy()
                        : invocation.pins().current(sourcePin, "SoftHSM2's user PIN", "--softhsm-pin");
                TokenKey key = source.unlock(oldPin);
                Hsm hsm = invocation.open()) {
            Optional<Token> existing = existing(hsm, source.label());
            String rules = profile(hsm, existing);
            List<ObjectImport> objects = tryOut(source, key, rules);
            Optional<Session> session = existing.map(target -> hsm.login(target, Cku.CKU_USER, userPin));
            Set<Long> matched = new HashSet<>();
            session.ifPresent(target -> objects.forEach(object -> object.findIn(target, matched)));
            boolean blocked = !partial && objects.stream().anyMatch(ObjectImport::isRefused);
            if (!dryRun && !blocked) {
                store(objects, session.orElseGet(() -> create(hsm, source.label(), rules, userPin)));
            }
            return report(objects, blocked);
        }
    }

    private Optional<Token> existing(Hsm hsm, String label) {
        List<Token> candidates = hsm.tokens().stream()
                .filter(each -> token != null || each.info().label().equals(label))
                .toList();
        return token == null && candidates.isEmpty()
                ? Optional.empty()
                : Optional.of(TokenChoice.of(token, candidates));
    }

    private String profile(Hsm hsm, Optional<Token> existing) {
        String present = hsm.admin().tokens().profile(existing.map(Token::slot).orElseGet(hsm::freeSlot));
        String wanted = profile == null ? present : Profile.named(profile).toString();
        if (existing.isPresent() && !wanted.equals(present)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the token with " + existing.get().described() + " already has the profile " + present
                            + ": leave out --profile, or choose another token with --token");
        }
        return wanted;
    }

    private static List<ObjectImport> tryOut(SoftHsmToken source, TokenKey key, String profile) {
        try (TrialToken trial = new TrialToken(profile)) {
            return source.objectFiles().stream()
                    .map(file -> new ObjectImport(file, key, trial))
                    .toList();
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot use a temporary folder: " + e.getMessage());
        }
    }

    private Session create(Hsm hsm, String label, String rules, SecretBytes userPin) {
        try (SecretBytes officer = invocation.pins().fresh(soPin, "SO PIN", "--so-pin")) {
            Token created = hsm.createToken(hsm.freeSlot(), label, Optional.of(rules), officer, userPin);
            invocation.remark("Created the token with " + created.described() + ".");
            return hsm.login(created, Cku.CKU_USER, userPin);
        }
    }

    private void store(List<ObjectImport> objects, Session target) {
        try (ProgressBar bar = new ProgressBar(invocation, "objects")) {
            for (int i = 0; i < objects.size(); i++) {
                objects.get(i).storeIn(target);
                bar.at(i + 1L, objects.size());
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
                    "Nothing was imported. Use --profile compat for keys that other profiles refuse, or --partial to leave the refused objects behind.");
        } else if (dryRun) {
            invocation.remark("This was a dry run: nothing was imported.");
        } else {
            invocation.remark("SoftHSM2's files still contain the keys: delete them once your programs work.");
        }
        return objects.stream().anyMatch(ObjectImport::isRefused) ? ExitCode.REFUSED : ExitCode.OK;
    }
}
