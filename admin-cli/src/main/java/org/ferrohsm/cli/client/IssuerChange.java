// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs with which the SO changes an issuer. */
abstract class IssuerChange extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "the issuer's name, e.g. login")
    String name = "";

    IssuerChange(Invocation invocation) {
        super(invocation);
    }

    /** Makes the change and says what happened. */
    abstract String change(IssuerOperations issuers, long session);

    @Override
    protected final ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            long session = pin.login(invocation, hsm, choice.in(hsm)).handle();
            invocation.output().statement(change(hsm.admin().issuers(), session), Map.of("issuer", name));
            if (this instanceof Rotate || this instanceof Revoke || this instanceof Remove) {
                Remnants.mention(invocation, hsm);
            }
        }
        return ExitCode.OK;
    }

    static long seconds(String duration) {
        if (!duration.matches("[0-9]{1,9}[smhd]")) {
            throw new CliException(ExitCode.USAGE, duration + " is not a duration such as 90s, 5m, 12h or 30d");
        }
        return Duration.parse((duration.endsWith("d") ? "P" : "PT") + duration).toSeconds();
    }

    @Command(name = "create", description = "creates an issuer with its first key and the next one")
    static final class Create extends IssuerChange {
        @Option(
                names = "--url",
                required = true,
                paramLabel = "URL",
                description = "the iss of its tokens, usually https://SERVICE/issuers/NAME")
        String url = "";

        @Option(
                names = "--audience",
                required = true,
                split = ",",
                paramLabel = "AUDIENCE",
                description = "whom its tokens can be for; the first is the default")
        List<String> audiences = new ArrayList<>();

        @Option(names = "--algorithm", paramLabel = "ALGORITHM", description = "ES256, EdDSA or RS256 (default: ES256)")
        String algorithm = "ES256";

        @Option(
                names = "--max-lifetime",
                paramLabel = "DURATION",
                description = "the longest that a token can be valid (default: 1h)")
        String maxLifetime = "1h";

        @Option(
                names = "--rotate-after",
                paramLabel = "DURATION",
                description = "how long each key signs (default: 30d)")
        String rotateAfter = "30d";

        @Option(
                names = "--cache-for",
                paramLabel = "DURATION",
                description = "how long verifiers may cache the key set (default: 5m)")
        String cacheFor = "5m";

        Create(Invocation invocation) {
            super(invocation);
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            issuers.create(
                    session,
                    new IssuerSettings(
                            name,
                            url,
                            algorithm,
                            audiences,
                            seconds(maxLifetime),
                            seconds(rotateAfter),
                            seconds(cacheFor)));
            return "Created the issuer " + name + ". The service publishes its keys at /issuers/" + name
                    + "/jwks.json.";
        }
    }

    @Command(name = "update", description = "replaces an issuer's audiences")
    static final class Audiences extends IssuerChange {
        @Option(
                names = "--audience",
                required = true,
                split = ",",
                paramLabel = "AUDIENCE",
                description = "all its audiences; the first is the default")
        List<String> audiences = new ArrayList<>();

        Audiences(Invocation invocation) {
            super(invocation);
        }

        /** The issuer loses each audience that is not named again. */
        @Override
        protected boolean mayTakeRights() {
            return true;
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            issuers.setAudiences(session, name, audiences);
            return name + " now issues tokens for " + String.join(", ", audiences) + ".";
        }
    }

    @Command(
            name = "import",
            description = "publishes the public key of a previous system, so that its tokens stay valid")
    static final class Import extends IssuerChange {
        @Option(names = "--public", required = true, paramLabel = "FILE", description = "the public key, in PEM or DER")
        Path file = Path.of("");

        @Option(
                names = "--kid",
                required = true,
                paramLabel = "KID",
                description = "the kid in the tokens that it signed")
        String kid = "";

        @Option(names = "--keep-for", paramLabel = "DURATION", description = "how long it is published (default: 1d)")
        String keepFor = "1d";

        Import(Invocation invocation) {
            super(invocation);
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            issuers.importKey(
                    session, name, kid, PemText.publicKey(TextFile.bytes(file), file.toString()), seconds(keepFor));
            return name + " publishes the key " + kid + " for " + keepFor + ".";
        }
    }

    @Command(name = "import-secret", description = "lets the verify route accept old HS256 tokens for a while")
    static final class ImportSecret extends IssuerChange {
        @Option(
                names = "--secret",
                required = true,
                paramLabel = "FILE",
                description = "the exact bytes of the secret; a final newline counts")
        Path file = Path.of("");

        @Option(names = "--kid", paramLabel = "KID", description = "its name in answers and reports (default: legacy)")
        String kid = "legacy";

        @Option(
                names = "--keep-for",
                required = true,
                paramLabel = "DURATION",
                description = "how long its tokens are accepted, e.g. 30d")
        String keepFor = "";

        ImportSecret(Invocation invocation) {
            super(invocation);
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            byte[] secret = TextFile.bytes(file);
            if (secret.length > 0 && secret[secret.length - 1] == '\n') {
                invocation.remark(file + " ends with a newline, which is treated as part of the secret.");
            }
            try {
                issuers.importSecret(session, name, kid, secret, seconds(keepFor));
            } finally {
                Arrays.fill(secret, (byte) 0);
            }
            return name + " accepts HS256 tokens with this secret for " + keepFor
                    + ". `ferrohsm issuer report` shows who still sends them.";
        }
    }

    @Command(name = "rotate", description = "switches to the next key early; existing tokens stay valid")
    static final class Rotate extends IssuerChange {
        Rotate(Invocation invocation) {
            super(invocation);
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            issuers.rotate(session, name);
            return name + " now signs with its next key.";
        }
    }

    @Command(name = "revoke", description = "withdraws the active key at once; its tokens become invalid")
    static final class Revoke extends IssuerChange {
        @Option(
                names = "--all",
                description = "withdraws all keys, including the next one; use it if the store may have leaked")
        boolean all;

        Revoke(Invocation invocation) {
            super(invocation);
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            issuers.revoke(session, name, all);
            return "Revoked " + (all ? "all keys" : "the active key") + " of " + name + ". For up to "
                    + issuers.find(name).orElseThrow().settings().cacheFor()
                    + " seconds, verifiers may still accept old tokens" + (all ? " and refuse new ones." : ".");
        }
    }

    @Command(
            name = "remove",
            aliases = "rm",
            description = "removes an issuer and destroys its keys; its tokens become invalid")
    static final class Remove extends IssuerChange {
        Remove(Invocation invocation) {
            super(invocation);
        }

        @Override
        String change(IssuerOperations issuers, long session) {
            issuers.remove(session, name);
            return "Removed the issuer " + name + ".";
        }
    }
}
