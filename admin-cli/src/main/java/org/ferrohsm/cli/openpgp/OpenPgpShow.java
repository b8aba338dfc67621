// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.openpgp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code openpgp show}. */
@Command(name = "show", description = "shows the user IDs and keys of a certificate, and which keys the token has")
public final class OpenPgpShow extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    OpenPgpShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            OpenPgpCertificate certificate =
                    stored(hsm, session, key.one(hsm, session).privateKey().uuid());
            List<String> lines = new ArrayList<>();
            certificate.userIds().forEach(each -> lines.add("user ID      " + PlainText.line(each)));
            certificate
                    .revokedUserIds()
                    .forEach(each -> lines.add("user ID      " + PlainText.line(each) + " (revoked)"));
            List<Map<String, Object>> keys = new ArrayList<>();
            for (OpenPgpKey member : certificate.keys()) {
                List<String> labels =
                        inToken(hsm, session, member).stream().map(Found::label).toList();
                lines.add(line(certificate, member, labels));
                keys.add(fields(certificate, member, labels));
            }
            lines.addAll(OpenPgpNotes.of(certificate, certificate.signingKeys()));
            invocation
                    .output()
                    .statement(
                            lines,
                            Map.of(
                                    "fingerprint", certificate.key().fingerprint(),
                                    "userIds", certificate.userIds(),
                                    "revokedUserIds", certificate.revokedUserIds(),
                                    "keys", keys));
        }
        return ExitCode.OK;
    }

    private static String line(OpenPgpCertificate certificate, OpenPgpKey member, List<String> labels) {
        return (member.equals(certificate.key()) ? "primary key  " : "subkey       ")
                + member.fingerprint()
                + (certificate.isForSigning(member) ? ", for signing, " : ", not for signing, ")
                + (certificate.isRevoked(member)
                        ? "revoked"
                        : certificate.expires(member).map(end -> "until " + end).orElse("no expiry"))
                + (labels.isEmpty()
                        ? ", not in the token"
                        : labels.stream().map(PlainText::quoted).collect(Collectors.joining(" and ", ", as ", "")));
    }

    private static Map<String, Object> fields(OpenPgpCertificate certificate, OpenPgpKey member, List<String> labels) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("fingerprint", member.fingerprint());
        fields.put("primary", member.equals(certificate.key()));
        fields.put("signing", certificate.isForSigning(member));
        fields.put("revoked", certificate.isRevoked(member));
        certificate.expires(member).ifPresent(end -> fields.put("expires", end.toString()));
        fields.put("labels", labels);
        return fields;
    }

    /** The token's private keys for one key of a certificate, the active ones first. */
    public static List<Found> inToken(Hsm hsm, Session session, OpenPgpKey member) {
        if (!OpenPgpKey.supports(member.type())) {
            return List.of();
        }
        return hsm.admin().named().withPublicKey(session.handle(), member.publicKeyInfo()).stream()
                .filter(each -> each.objectClass() == Cko.CKO_PRIVATE_KEY)
                .sorted(Comparator.comparing(each -> !each.state().equals("active")))
                .toList();
    }

    static OpenPgpCertificate stored(Hsm hsm, Session session, UUID version) {
        return OpenPgpCertificate.read(hsm.admin()
                .named()
                .openPgpCertificate(session.handle(), version)
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        "this version of the key has no OpenPGP certificate: create one with `ferrohsm key export --format openpgp"
                                + " --user-id`, or bring the published one with `ferrohsm cert import`"))
                .getBytes(US_ASCII));
    }
}
