// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.Safekeeping;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.PinSource;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code token init}. */
@Command(
        name = "init",
        description = {
            "creates a token and sets its user PIN and SO PIN",
            "With --token, destroys everything in that token and initialises it again; this needs" + " its SO PIN."
        })
public final class TokenInit extends Verb {
    @Option(
            names = "--label",
            required = true,
            paramLabel = "LABEL",
            description = "its name, at most 32 bytes of UTF-8")
    String label = "";

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "label, serial or slot:N of a token to initialise again (default: use a free slot)")
    @Nullable
    String token;

    @Option(
            names = "--so-pin",
            paramLabel = "SOURCE",
            description = "the security officer's PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String soPin;

    @Mixin
    PinOption userPin = new PinOption();

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "its security profile: default, strict or compat (default: the configured one). It"
                    + " cannot be changed later; see docs/reference/profiles.md")
    @Nullable
    String profile;

    @Mixin
    Confirmation confirmation = new Confirmation();

    TokenInit(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Unreadable.refuse(label, "--label");
        if (TokenChoice.slot(label) != null) {
            throw new CliException(
                    ExitCode.USAGE, "--label " + label + " would look like a slot to --token: choose another label");
        }
        try (Hsm hsm = invocation.open()) {
            wantedProfile();
            Token old = token == null ? null : chosen(hsm, token);
            if (old != null && old.info().initialized()) {
                confirmation.require(invocation.terminal(), "destroy every key in the token with " + old.described());
            }
            PinSource pins = invocation.pins();
            boolean anew = old != null && old.info().initialized();
            try (SecretBytes officer =
                            anew ? pins.current(soPin, "SO PIN", "--so-pin") : pins.fresh(soPin, "SO PIN", "--so-pin");
                    SecretBytes user = pins.fresh(userPin.pin, "user PIN", "--pin")) {

                Token made = hsm.createToken(
                        old == null ? hsm.freeSlot() : old.slot(), label, wantedProfile(), officer, user);
                invocation.output().statement("Created the token with " + made.described() + ".", made.fields());
                if (anew) {
                    Remnants.mention(invocation, hsm);
                } else {
                    Safekeeping.afterNewToken(invocation, hsm);
                }
                if (hsm.tokens().stream()
                                .filter(each -> each.info().label().equals(label))
                                .count()
                        > 1) {
                    invocation.remark(
                            "Other tokens have the same label: use the serial number or slot:N to choose one.");
                }
            }
        }
        return ExitCode.OK;
    }

    private Optional<String> wantedProfile() {
        try {
            return Optional.ofNullable(profile).map(name -> Profile.named(name).toString());
        } catch (HsmException e) {
            throw new CliException(
                    ExitCode.USAGE, "--profile " + profile + " is unknown: use default, strict or compat");
        }
    }

    /** A slot may be named that has no token yet. */
    private static Token chosen(Hsm hsm, String wanted) {
        Long slot = TokenChoice.slot(wanted);
        return slot == null ? TokenChoice.of(wanted, hsm.tokens()) : hsm.token(slot);
    }
}
