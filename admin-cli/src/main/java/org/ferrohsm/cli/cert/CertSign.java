// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.nio.file.Path;
import java.security.SecureRandom;
import org.ferrohsm.cli.command.ChosenKey;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.CertificateRequest;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cko;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cert sign}. */
@Command(name = "sign", description = "signs a certificate request as the certificate authority")
public final class CertSign extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Option(
            names = "--request",
            required = true,
            paramLabel = "FILE",
            description = "the request (PKCS#10, PEM or DER)")
    Path request = Path.of("");

    @Option(names = "--ca", description = "allow the new certificate's owner to sign certificates for others")
    boolean authority;

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "90",
            description = "how long it is valid (default: 90)")
    long days = 90;

    @Option(names = "--out", paramLabel = "FILE", description = "a new file (default: standard output)")
    @Nullable
    Path out;

    CertSign(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        CertificateRequest asked = CertificateRequest.read(
                PemText.content(TextFile.bytes(request), request.toString(), "CERTIFICATE REQUEST"),
                request.toString());
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            ChosenKey chosen = key.one(hsm, session);
            StoredKey signer = chosen.privateKey();
            byte[] certificate = signing.certificates(session, signer)
                    .issued(
                            own(hsm, session, chosen),
                            asked,
                            authority,
                            Machine.clock().instant(),
                            days,
                            new SecureRandom());
            DataFiles.writePem(invocation, out, "CERTIFICATE", certificate);
            if (out != null) {
                invocation.remark("Wrote a certificate for " + asked.subjectText() + " to " + out + ".");
            }
        }
        return ExitCode.OK;
    }

    /** The authority's own certificate. */
    private static byte[] own(Hsm hsm, Session session, ChosenKey signer) {
        // A program may have stored it without the key's CKA_ID.
        long handle = signer.version()
                .flatMap(Version::certificate)
                .map(Part::handle)
                .or(() -> hsm
                        .admin()
                        .named()
                        .withPublicKey(session.handle(), signer.key().publicKeyInfo())
                        .stream()
                        .filter(found -> found.objectClass() == Cko.CKO_CERTIFICATE
                                && found.state().isEmpty())
                        .map(Found::handle)
                        .reduce((older, newer) -> newer))
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        signer.key().described()
                                + " has no certificate of its own yet: create one with `ferrohsm cert self-sign --ca`, or"
                                + " import the one that its authority issued with `ferrohsm cert import`"));
        return StoredKey.certificate(session, handle);
    }
}
