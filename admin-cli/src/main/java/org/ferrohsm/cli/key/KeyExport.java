// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PublicKeyForm;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key export}. */
@Command(
        name = "export",
        description = "writes a public key in a format for other programs; only openpgp needs the PIN")
public final class KeyExport extends Verb {
    /** Those of {@link PublicKeyForm}, and the certificate that the token keeps. */
    enum Format {
        pem,
        der,
        jwk,
        ssh,
        openpgp
    }

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "pem",
            description = "pem (default), der, jwk, ssh for authorized_keys, or openpgp")
    Format format = Format.pem;

    @Option(names = "--out", paramLabel = "FILE", description = "a new file (default: standard output)")
    @Nullable
    Path out;

    @Option(
            names = "--user-id",
            paramLabel = "TEXT",
            description = "create the OpenPGP certificate, for a name such as 'Example <release@example.org>'")
    @Nullable
    String userId;

    @Option(names = "--replace", description = "revoke all other user IDs, and end the expiry; the fingerprint stays")
    boolean replace;

    @Mixin
    ServerOptions server = new ServerOptions();

    KeyExport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if ((userId != null && format != Format.openpgp) || (replace && userId == null)) {
            throw new CliException(ExitCode.USAGE, "--user-id needs --format openpgp, and --replace needs --user-id");
        }
        DataFiles file = DataFiles.to(out);
        file.requireNewOutput();
        byte[] content = server.connect(invocation).map(this::fromService).orElseGet(this::fromToken);
        file.write(invocation, stream -> stream.write(content));
        return ExitCode.OK;
    }

    private byte[] fromToken() {
        try (Hsm hsm = invocation.open()) {
            if (format == Format.openpgp) {
                Session session = pin.login(invocation, hsm, choice.in(hsm));
                UUID version = key.one(hsm, session).privateKey().uuid();
                NamedKeyOperations named = hsm.admin().named();
                String armored = userId == null
                        ? named.openPgpCertificate(session.handle(), version).orElseThrow(KeyExport::noCertificate)
                        : named.certifyOpenPgp(session.handle(), version, userId, new byte[0], replace);
                return announced(OpenPgpCertificate.read(armored.getBytes(US_ASCII)));
            }
            Session session = pin.loginFor(key, invocation, hsm, choice.in(hsm));
            StoredKey pair = key.one(hsm, session).key();
            if (pair.publicKeyInfo().length == 0) {
                throw new CliException(
                        ExitCode.REFUSED, pair.described() + " has no public key, and other keys cannot be exported");
            }
            if (pair.isDerived()) {
                throw new CliException(
                        ExitCode.REFUSED,
                        pair.described()
                                + " is derived, so it has a public key for each context: read /v1/transit/keys/NAME?context=CONTEXT");
            }
            return PublicKeyForm.valueOf(format.name()).write(pair.publicKeyInfo(), pair.label());
        }
    }

    private byte[] fromService(AuthenticatedClient client) {
        ServerOptions.refuse(pin, choice);
        Signers signers = new ServiceSigners(invocation, client, new SigningOptions(), false);
        Optional<Signer> numbered = new SignerChoice(signers).numbered(ServerOptions.label(key));
        String label = numbered.map(Signer::label).orElse(ServerOptions.label(key));
        RemoteSigner remote = new RemoteSigner(invocation, client, label, new SigningOptions(), false);
        long version = numbered.map(Signer::number).orElseGet(() -> RemoteSigner.newestVersion(remote.key()));
        if (format != Format.openpgp) {
            return PublicKeyForm.valueOf(format.name()).write(remote.publicKey(version), label);
        }
        RemoteFiles files = new RemoteFiles(remote);
        return announced(
                userId == null
                        ? files.certificate(version).orElseThrow(KeyExport::noCertificate)
                        : files.certify(version, userId, replace));
    }

    private byte[] announced(OpenPgpCertificate certificate) {
        invocation.remark("The fingerprint is " + certificate.key().fingerprint() + ".");
        return certificate.armored().getBytes(US_ASCII);
    }

    static CliException noCertificate() {
        return new CliException(
                ExitCode.NOT_FOUND,
                "this version of the key has no OpenPGP certificate: create one with `ferrohsm key export --format openpgp --user-id`,"
                        + " or bring the published one with `ferrohsm cert import`");
    }
}
