// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Safekeeping;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.PinRules;
import org.ferrohsm.core.token.TokenLabels;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Imports a whole token into the one with the same label, which is created if necessary. */
abstract class ImportToken extends ImportVerb {
    @Option(names = "--so-pin", paramLabel = "SOURCE", description = "the SO PIN for a new token (default: prompt)")
    @Nullable
    String soPin;

    @Option(names = "--profile", paramLabel = "NAME", description = "for a new token: default, strict or compat")
    @Nullable
    String profile;

    ImportToken(Invocation invocation) {
        super(invocation);
    }

    final ExitCode into(String label, List<SourceObject> source, SecretBytes userPin) {
        try (Hsm hsm = invocation.open()) {
            Optional<Token> existing = existing(hsm, label);
            String rules = profile(hsm, existing);
            // An interrupted import can leave a token that has no user PIN yet.
            if (existing.isPresent() && (existing.get().info().flags() & Ckf.CKF_USER_PIN_INITIALIZED) != 0) {
                Session session = hsm.login(existing.get(), Cku.CKU_USER, userPin);
                return copy(hsm, source, Destination.of(hsm, existing.get(), session));
            }
            if (existing.isEmpty()) {
                // A token that does not open may have this label. Asking for it fails with the reason.
                hsm.damagedSlots().forEach(hsm::token);
                TokenLabels.requireDistinct(label, hsm.labels());
            }
            requireUserPin(userPin);
            if (dryRun) {
                checkSoPin(hsm, existing);
            }
            Supplier<Session> prepare = () -> existing.map(target -> finish(hsm, target, userPin))
                    .orElseGet(() -> create(hsm, label, rules, userPin));
            return copy(
                    hsm,
                    source,
                    new Destination(
                            label,
                            existing.map(target -> target.info().serial()).orElse(label),
                            rules,
                            Optional.empty(),
                            prepare));
        }
    }

    /** The option that gives the source's PIN when the token is to have another. */
    abstract String sourcePinOption();

    private void requireUserPin(SecretBytes userPin) {
        try {
            PinRules.requireRolePin(userPin);
        } catch (HsmException e) {
            throw e.fault()
                    .because(
                            "the new token cannot have this user PIN, because " + e.getMessage()
                                    + ". Give the new PIN with --pin, and the source's with " + sourcePinOption(),
                            e);
        }
    }

    /** A dry run does not ask for the SO PIN, but checks one that is given. */
    private void checkSoPin(Hsm hsm, Optional<Token> existing) {
        if (soPin == null) {
            invocation.remark("The import will also need an SO PIN for the token, from --so-pin or the terminal.");
            return;
        }
        try (SecretBytes officer = officerPin(existing.isEmpty())) {
            existing.ifPresentOrElse(
                    target -> hsm.login(target, Cku.CKU_SO, officer).logout(), () -> PinRules.requireRolePin(officer));
        }
    }

    private SecretBytes officerPin(boolean isNew) {
        return isNew
                ? invocation.pins().fresh(soPin, "SO PIN", "--so-pin")
                : invocation.pins().current(soPin, "SO PIN", "--so-pin");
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

    private Session create(Hsm hsm, String label, String rules, SecretBytes userPin) {
        try (SecretBytes officer = officerPin(true)) {
            Token created = hsm.createToken(hsm.freeSlot(), label, Optional.of(rules), officer, userPin);
            invocation.remark("Created the token with " + created.described() + ".");
            Safekeeping.afterNewToken(invocation, hsm);
            return hsm.login(created, Cku.CKU_USER, userPin);
        }
    }

    private Session finish(Hsm hsm, Token target, SecretBytes userPin) {
        try (SecretBytes officer = officerPin(false)) {
            hsm.setUserPin(target, officer, userPin);
            return hsm.login(target, Cku.CKU_USER, userPin);
        }
    }
}
