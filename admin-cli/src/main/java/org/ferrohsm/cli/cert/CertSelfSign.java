// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import org.ferrohsm.cli.command.CertificateShelf;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cko;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cert self-sign}. */
@Command(
        name = "self-sign",
        description = "creates a self-signed certificate, for tests or as the root of a certificate authority")
public final class CertSelfSign extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    OwnerOptions owner = new OwnerOptions();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Option(names = "--ca", description = "allow the key to sign certificates for others")
    boolean authority;

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "365",
            description = "how long it is valid (default: 365)")
    long days = 365;

    CertSelfSign(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            StoredKey signer = key.half(session, Cko.CKO_PRIVATE_KEY);
            byte[] certificate = signing.certificates(session, signer)
                    .selfSigned(owner.owner(authority), Machine.clock().instant(), days, new SecureRandom());
            new CertificateShelf(session).store(certificate, HexFormat.of().parseHex(signer.id()), signer.label());
            Map<String, Object> fields = X509Text.allFields(X509Text.read(certificate));
            invocation
                    .output()
                    .statement(
                            "Created a certificate for " + signer.described() + ", valid until "
                                    + fields.get("notAfter") + ". `ferrohsm cert export` writes it.",
                            fields);
        }
        return ExitCode.OK;
    }
}
