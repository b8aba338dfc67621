// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs that change a store's seals. */
abstract class SealChange extends Verb {
    private static final String TYPES =
            "file, credential, passphrase or shares; other types come from NAME.conf in seal.folder";
    private static final String OLD_COPIES =
            " Earlier backups and copies of the store still open with the old seal, and reveal the current root key. To revoke it, run `ferrohsm seal rotate-root`.";

    @Parameters(paramLabel = "NAME", description = "the seal's name")
    String name = "";

    SealChange(Invocation invocation) {
        super(invocation);
    }

    ExitCode done(String result, List<String> advice) {
        invocation
                .output()
                .statement(Stream.concat(Stream.of(result), advice.stream()).toList(), Map.of("name", name));
        return ExitCode.OK;
    }

    /** The seals of a store that is open. */
    static SealOperations seals(Hsm hsm) {
        if (hsm.admin().seals().status().sealed()) {
            throw HsmHost.sealed();
        }
        return hsm.admin().seals();
    }

    String existingType(SealOperations seals) {
        return seals.status().seals().stream()
                .filter(seal -> seal.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND, "the store has no seal named " + name + ": see `ferrohsm seal status`"))
                .type();
    }

    /** {@code seal init}. */
    @Command(
            name = "init",
            description =
                    "creates a store with this seal instead of a key file; run it as the store's owner, before the daemon")
    static final class Init extends SealChange {
        @Option(names = "--type", paramLabel = "TYPE", description = TYPES)
        @Nullable
        String type;

        @Mixin
        NewSealOptions options = new NewSealOptions();

        Init(Invocation invocation) {
            super(invocation);
        }

        @Override
        protected ExitCode run() {
            HsmSeals seals = new HsmSeals(invocation.config());
            Optional<String> chosen = options.type(type);
            options.withSecret(invocation, chosen, secret -> seals.initialize(name, chosen, secret, Hsm.actor()));
            return done(
                    "Created the store with the seal " + name + ". Add a second seal in case this one is lost.",
                    options.advice());
        }
    }

    /** {@code seal add}. */
    @Command(name = "add", description = "adds a seal; any one seal opens the store")
    static final class Add extends SealChange {
        @Option(names = "--type", paramLabel = "TYPE", description = TYPES)
        @Nullable
        String type;

        @Mixin
        NewSealOptions options = new NewSealOptions();

        Add(Invocation invocation) {
            super(invocation);
        }

        @Override
        protected ExitCode run() {
            Optional<String> chosen = options.type(type);
            try (Hsm hsm = invocation.open()) {
                SealOperations seals = seals(hsm);
                options.withSecret(invocation, chosen, secret -> seals.add(name, chosen, secret));
            }
            return done(
                    "Added the seal " + name + ". It does not open earlier backups, so make a new one.",
                    options.advice());
        }
    }

    /** {@code seal rotate}. */
    @Command(
            name = "rotate",
            description = "gives a seal a new key: under the provider's current key, a new passphrase or new shares")
    static final class Rotate extends SealChange {
        @Mixin
        NewSealOptions options = new NewSealOptions();

        Rotate(Invocation invocation) {
            super(invocation);
        }

        @Override
        protected ExitCode run() {
            try (Hsm hsm = invocation.open()) {
                SealOperations seals = seals(hsm);
                options.withSecret(invocation, options.type(existingType(seals)), secret -> seals.rotate(name, secret));
            }
            return done("Rotated the seal " + name + "." + OLD_COPIES, options.advice());
        }
    }

    /** {@code seal remove}. */
    @Command(
            name = "remove",
            description = {
                "removes a seal, after checking that another one opens the store",
                "If the remaining seals need people, give a passphrase or enough shares with --secret."
            })
    static final class Remove extends SealChange {
        @Mixin
        SecretOption proof = new SecretOption();

        @Mixin
        Confirmation confirmation = new Confirmation();

        Remove(Invocation invocation) {
            super(invocation);
        }

        @Override
        protected ExitCode run() {
            try (Hsm hsm = invocation.open()) {
                SealOperations seals = seals(hsm);
                confirmation.require(invocation.terminal(), "remove the " + existingType(seals) + " seal " + name);
                try (SecretBytes secret = proof.read(invocation)) {
                    seals.remove(name, secret);
                }
            }
            return done("Removed the seal " + name + "." + OLD_COPIES, List.of());
        }
    }
}
