// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.openpgp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.OpenPgpChange;
import org.ferrohsm.core.admin.OpenPgpChange.Cause;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs by which a primary key adds to a certificate. Each takes the name of any of the certificate's keys. */
abstract class OpenPgpVerb extends Verb {
    private static final String REASONS = "compromised, superseded or retired";

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Option(names = "--out", paramLabel = "FILE", description = "a new file for the certificate")
    @Nullable
    Path out;

    OpenPgpVerb(Invocation invocation) {
        super(invocation);
    }

    abstract OpenPgpChange change(Hsm hsm, Session session);

    /** What to say afterwards. */
    List<String> report(OpenPgpCertificate before, OpenPgpCertificate after) {
        List<String> lines = new ArrayList<>();
        lines.add(
                Arrays.equals(before.encoded(), after.encoded())
                        ? "There was nothing to change."
                        : "Changed the OpenPGP certificate " + after.key().fingerprint() + ". Publish it again"
                                + (out == null ? ": `ferrohsm key export --format openpgp` writes it." : "."));
        lines.addAll(OpenPgpNotes.of(after, after.signingKeys()));
        return lines;
    }

    @Override
    protected final ExitCode run() {
        DataFiles file = DataFiles.to(out);
        file.requireNewOutput();
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            UUID version = key.one(hsm, session).privateKey().uuid();
            OpenPgpCertificate before = OpenPgpShow.stored(hsm, session, version);
            byte[] armored = hsm.admin()
                    .named()
                    .changeOpenPgp(session.handle(), version, change(hsm, session))
                    .getBytes(US_ASCII);
            if (out != null) {
                file.write(invocation, stream -> stream.write(armored));
            }
            OpenPgpCertificate after = OpenPgpCertificate.read(armored);
            invocation
                    .output()
                    .statement(
                            report(before, after),
                            Map.of("fingerprint", after.key().fingerprint(), "certificate", after.armored()));
        }
        return ExitCode.OK;
    }

    private static Cause cause(String reason) {
        return Stream.of(Cause.values())
                .filter(each -> each.toString().equals(reason))
                .findFirst()
                .orElseThrow(() -> new CliException(ExitCode.USAGE, "--reason must be " + REASONS));
    }

    @Command(
            name = "renew",
            description =
                    "sets the expiry of a key and of its subkeys in the token, and replaces self-signatures that have SHA-1")
    static final class Renew extends OpenPgpVerb {
        @Option(names = "--expires", paramLabel = "WHEN", description = Expiry.FORMS + " (default: as it is)")
        @Nullable
        String expires;

        @Option(
                names = "--subkey",
                paramLabel = "FINGERPRINT",
                description = "a subkey outside the token that gets the expiry too; can be repeated")
        List<String> subkeys = new ArrayList<>();

        Renew(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            return new OpenPgpChange.Renew(
                    Optional.ofNullable(expires).map(text -> Expiry.parse(text, Machine.clock())), subkeys);
        }

        @Override
        List<String> report(OpenPgpCertificate before, OpenPgpCertificate after) {
            List<String> lines = super.report(before, after);
            lines.add(after.expires()
                    .map(end -> "The key expires at " + end + ".")
                    .orElse("The key never expires."));
            after.subkeys().stream()
                    .filter(each ->
                            !after.isRevoked(each) && !after.expires(each).equals(after.expires()))
                    .forEach(each -> lines.add("The subkey " + each.fingerprint() + " keeps its expiry of "
                            + after.expires(each).orElseThrow() + ", unless you name it with --subkey."));
            return lines;
        }
    }

    @Command(name = "add-user-id", description = "adds a user ID")
    static final class AddUserId extends OpenPgpVerb {
        @Option(
                names = "--user-id",
                paramLabel = "TEXT",
                required = true,
                description = "a name such as 'Example <release@example.org>'")
        String userId = "";

        AddUserId(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            Unreadable.refuse(userId, "--user-id");
            return new OpenPgpChange.AddUserId(userId);
        }
    }

    @Command(name = "revoke-user-id", description = "revokes a user ID; earlier signatures stay valid")
    static final class RevokeUserId extends OpenPgpVerb {
        @Option(names = "--user-id", paramLabel = "TEXT", required = true, description = "the whole user ID")
        String userId = "";

        RevokeUserId(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            return new OpenPgpChange.RevokeUserId(userId);
        }
    }

    @Command(name = "add-subkey", description = "makes another key of the token a subkey for signing")
    static final class AddSubkey extends OpenPgpVerb {
        @Option(
                names = "--subkey",
                paramLabel = "LABEL",
                required = true,
                description = "a key that has no OpenPGP certificate yet")
        String subkey = "";

        @Option(
                names = "--expires",
                paramLabel = "WHEN",
                description = Expiry.FORMS + " (default: with the primary key)")
        String expires = "never";

        AddSubkey(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            KeyName added = new KeyName();
            added.setName(subkey);
            return new OpenPgpChange.AddSubkey(
                    added.one(hsm, session).privateKey().uuid(), Expiry.parse(expires, Machine.clock()));
        }
    }

    @Command(
            name = "revoke-subkey",
            description = "revokes a subkey for good; gpg and apt then refuse all its signatures")
    static final class RevokeSubkey extends OpenPgpVerb {
        @Option(
                names = "--subkey",
                paramLabel = "FINGERPRINT",
                required = true,
                description = "as `openpgp show` has it")
        String subkey = "";

        @Option(names = "--reason", paramLabel = "REASON", required = true, description = REASONS)
        String reason = "";

        @Mixin
        Confirmation confirmation = new Confirmation();

        RevokeSubkey(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            OpenPgpChange change = new OpenPgpChange.RevokeSubkey(subkey, cause(reason));
            confirmation.require(invocation.terminal(), "revoke the subkey " + PlainText.line(subkey) + " for good");
            return change;
        }
    }

    @Command(
            name = "certify",
            description = "certifies the key that succeeds this one; --out gets the successor's certificate")
    static final class Certify extends OpenPgpVerb {
        @Option(names = "--successor", paramLabel = "FILE", required = true, description = "the new key's certificate")
        Path successor = Path.of("");

        Certify(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            OpenPgpCertificate next = OpenPgpCertificate.read(TextFile.bytes(successor));
            if (out == null
                    && next.keys().stream()
                            .flatMap(each -> OpenPgpShow.inToken(hsm, session, each).stream())
                            .flatMap(each ->
                                    hsm.admin().named().openPgpCertificate(session.handle(), each.id()).stream())
                            .noneMatch(stored -> OpenPgpCertificate.read(stored.getBytes(US_ASCII))
                                    .key()
                                    .equals(next.key()))) {
                throw new CliException(
                        ExitCode.USAGE, "the token does not keep the successor's certificate, so give --out");
            }
            return new OpenPgpChange.CertifySuccessor(next.encoded());
        }

        @Override
        List<String> report(OpenPgpCertificate before, OpenPgpCertificate after) {
            return List.of(before.key().fingerprint() + " has certified "
                    + after.key().fingerprint() + ". Publish the successor's certificate again.");
        }
    }

    @Command(
            name = "revoke",
            description = "revokes the whole key for good; gpg and apt then refuse all its signatures")
    static final class Revoke extends OpenPgpVerb {
        @Option(names = "--reason", paramLabel = "REASON", required = true, description = REASONS)
        String reason = "";

        @Mixin
        Confirmation confirmation = new Confirmation();

        Revoke(Invocation invocation) {
            super(invocation);
        }

        @Override
        OpenPgpChange change(Hsm hsm, Session session) {
            OpenPgpChange change = new OpenPgpChange.RevokeKey(cause(reason));
            confirmation.require(invocation.terminal(), "revoke the OpenPGP key with all its subkeys for good");
            return change;
        }
    }
}
