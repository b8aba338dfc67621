// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.openpgp.OpenPgpNotes;
import org.ferrohsm.cli.openpgp.OpenPgpShow;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.Page;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.openpgp.Revocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cert import}. */
@Command(
        name = "import",
        description = "stores certificates, and replaces the certificate of each key that they are for")
public final class CertImport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Parameters(
            paramLabel = "FILE",
            description = "certificates in PEM, DER or PKCS#7, or the OpenPGP certificate of a key")
    Path file = Path.of("");

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description =
                    "the name of a certificate whose key is elsewhere (default: its subject), or the key that it is for")
    @Nullable
    String label;

    CertImport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        byte[] content = TextFile.bytes(file);
        if (Packets.isOpenPgp(content)) {
            importOpenPgp(content);
            return ExitCode.OK;
        }
        List<byte[]> certificates = PemText.certificates(content, file.toString());
        if (certificates.isEmpty()) {
            throw new CliException(ExitCode.INVALID, file + " has no certificate");
        }
        CertificateBundle bundle = new CertificateBundle(certificates);
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            CertificateImport work = new CertificateImport(invocation, hsm, session, bundle);
            work.plan(label);
            List<String> statements = work.apply();
            work.warnings().forEach(invocation::remark);
            invocation
                    .output()
                    .statement(statements, Map.of("certificates", certificates.size(), "stored", work.stored()));
        }
        return ExitCode.OK;
    }

    /** The stored certificate that a revocation is for, with that. A bare signature has no public key by which to look it up. */
    private OpenPgpCertificate revoked(Hsm hsm, Session session, Revocation revocation) {
        NamedKeyOperations named = hsm.admin().named();
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            Page page = named.list(session.handle(), from.get());
            Optional<OpenPgpCertificate> found = page.keys().stream()
                    .flatMap(key -> key.versions().stream())
                    .filter(version -> !version.isHidden()
                            && StoredKey.read(session, version.handle())
                                    .known()
                                    .filter(OpenPgpKey::supports)
                                    .isPresent())
                    .flatMap(version -> named.openPgpCertificate(session.handle(), version.id()).stream())
                    .map(text -> OpenPgpCertificate.read(text.getBytes(US_ASCII)))
                    .filter(revocation::isFor)
                    .findFirst();
            if (found.isPresent()) {
                return revocation.appliedTo(found.get());
            }
            from = page.next();
        }
        throw new CliException(
                ExitCode.NOT_FOUND,
                file + " revokes an OpenPGP key, but no key outside the token's archive and trash has its certificate");
    }

    private void importOpenPgp(byte[] content) {
        Optional<Revocation> revocation = Revocation.read(content, file.toString());
        // A damaged file is refused before anybody is asked for a PIN.
        Optional<OpenPgpCertificate> whole =
                revocation.isPresent() ? Optional.empty() : Optional.of(OpenPgpCertificate.read(content));
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            OpenPgpCertificate certificate = whole.orElseGet(() -> revoked(hsm, session, revocation.orElseThrow()));
            // Copies of a key share its certificate. The subkeys come first, since they limit their primary key.
            Map<OpenPgpKey, Found> keys = new LinkedHashMap<>();
            Stream.concat(
                            certificate.subkeys().stream().filter(certificate::isForSigning),
                            Stream.of(certificate.key()))
                    .forEach(member -> OpenPgpShow.inToken(hsm, session, member).stream()
                            .filter(each -> label == null || label.equals(each.name()) || label.equals(each.label()))
                            .findFirst()
                            .ifPresent(found -> keys.put(member, found)));
            if (keys.isEmpty()) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        (label == null ? "the token does not have" : PlainText.quoted(label) + " is not")
                                + " the primary key of " + file + ", nor a subkey of it for signing");
            }
            if (keys.values().stream().anyMatch(key -> key.state().equals("active"))) {
                keys.values().removeIf(key -> !key.state().equals("active"));
            }
            String fingerprint = certificate.key().fingerprint();
            List<String> lines = new ArrayList<>();
            String stored = "";
            for (Found key : keys.values()) {
                stored = hsm.admin()
                        .named()
                        .certifyOpenPgp(
                                session.handle(),
                                key.id(),
                                "",
                                certificate.selfSigned().encoded(),
                                true);
                lines.add("The key " + PlainText.quoted(key.label()) + " has the OpenPGP certificate " + fingerprint
                        + ".");
            }
            lines.addAll(
                    OpenPgpNotes.of(OpenPgpCertificate.read(stored.getBytes(US_ASCII)), List.copyOf(keys.keySet())));
            if (revocation.isPresent()) {
                lines.add("Users learn of it only once you publish the certificate, which"
                        + " `ferrohsm key export --format openpgp` writes.");
            } else if (certificate.certifications() > 0) {
                lines.add("Not imported: certifications by other keys (" + certificate.certifications() + ").");
            }
            invocation.output().statement(lines, Map.of("certificates", 1, "fingerprint", fingerprint));
        }
    }
}
