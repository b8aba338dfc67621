// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.ChosenKey;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.CertificateProfile;
import org.ferrohsm.cli.pki.CertificateRequest;
import org.ferrohsm.cli.pki.CertificateWriter;
import org.ferrohsm.cli.pki.Issuer;
import org.ferrohsm.cli.pki.Owner;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.UnsignedCertificate;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cert sign}. */
@Command(name = "sign", description = "issues a certificate as the certificate authority, for a request or a key")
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
            paramLabel = "FILE",
            description = "the request (PKCS#10 in PEM or DER, also inside CMC)")
    @Nullable
    Path request;

    @Option(
            names = "--for",
            paramLabel = "LABEL",
            description = "instead of a request: a key in the token, which gets the certificate")
    @Nullable
    String ownKey;

    @Option(
            names = "--public-key",
            paramLabel = "FILE",
            description = "instead of a request: a public key in PEM or DER")
    @Nullable
    Path publicKey;

    @Mixin
    OwnerOptions owner = new OwnerOptions();

    @Option(names = "--replace-names", description = "leave out the request's names, to which --name otherwise adds")
    boolean replaceNames;

    @Mixin
    AuthorityOptions authority = new AuthorityOptions();

    @Option(
            names = "--crl-url",
            paramLabel = "URL",
            description =
                    "where verifiers fetch the CA's revocation list; after a final slash, the name that the HTTP service"
                            + " gives it is added: http://hsm.example.org/crl/")
    List<String> crlUrls = new ArrayList<>();

    @Option(names = "--dry-run", description = "show what the certificate would say, and sign nothing")
    boolean dryRun;

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "90",
            description = "how long it is valid, at most as long as the CA (default: 90)")
    long days = 90;

    @Option(names = "--out", paramLabel = "FILE", description = "a new file (default: standard output)")
    @Nullable
    Path out;

    CertSign(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (Stream.of(request, ownKey, publicKey).filter(Objects::nonNull).count() != 1) {
            throw new CliException(
                    ExitCode.USAGE, "say whom the certificate is for with one of --request, --for and --public-key");
        }
        CertificateProfile profile = authority.profile(owner);
        Optional<CertificateRequest> asked = Optional.ofNullable(request)
                .map(file -> CertificateRequest.read(TextFile.bytes(file), file.toString()));
        Optional<Owner> elsewhere = asked.map(CertificateRequest::owner)
                .or(() -> Optional.ofNullable(publicKey)
                        .map(file -> Owner.of(PemText.publicKey(TextFile.bytes(file), file.toString()))))
                .map(found -> owner.of(replaceNames ? found.withoutNames() : found));
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            ChosenKey signer = key.one(hsm, session);
            CertificateWriter writer = signing.certificates(session, signer.privateKey());
            Instant now = Machine.clock().instant();
            Ca ca = Ca.of(hsm, session, signer);
            Issuer issuer = new Issuer(own(hsm, session, signer), subject -> stored(session, subject), now);
            crlUrls.forEach(url -> issuer.publishesAt(url.endsWith("/") ? url + ca.fileName() : url));
            Optional<ChosenKey> holder = Optional.ofNullable(ownKey).map(label -> holder(hsm, session, label, signer));
            UnsignedCertificate unsigned = new UnsignedCertificate(
                    elsewhere.orElseGet(() -> owner.of(holder.orElseThrow().privateKey())), profile, issuer, now, days);
            Stream.concat(
                            unsigned.warnings().stream(),
                            asked.stream().flatMap(each -> unsigned.withheldFrom(each).stream()))
                    .forEach(warning -> invocation.remark("Warning: " + warning));
            if (dryRun) {
                invocation.output().details(unsigned.fields());
                return ExitCode.OK;
            }
            new CertificateSigner(invocation, writer).issue(unsigned, out, certificate -> {
                report(unsigned, certificate);
                register(ca, certificate);
                holder.ifPresent(chosen -> store(hsm, session, chosen, certificate, issuer));
            });
        }
        return ExitCode.OK;
    }

    private void report(UnsignedCertificate unsigned, byte[] certificate) {
        if (out == null) {
            DataFiles.writePem(invocation, null, "CERTIFICATE", certificate);
        }
        invocation.remark((out == null ? "Signed " + unsigned.summary() : "Wrote " + unsigned.summary() + " to " + out)
                + ". It is valid until "
                + X509Text.fields(X509Text.readAny(certificate)).get("notAfter") + ".");
    }

    private void register(Ca ca, byte[] certificate) {
        try {
            ca.register(certificate);
        } catch (HsmException e) {
            String advice = "; `ferrohsm cert revoke --certificate FILE` can still revoke it";
            // A network client cannot add a record.
            if (e.fault() != Fault.ACTION_PROHIBITED) {
                throw e.fault()
                        .because("the certificate is signed, but could not be recorded: " + e.getMessage() + advice, e);
            }
            invocation.remark("Warning: the certificate was not recorded: " + e.getMessage() + advice + ".");
            return;
        }
        if (!crlUrls.isEmpty() && ca.status().list().isEmpty()) {
            invocation.remark("This CA has no revocation list yet, and verifiers that check need one: run "
                    + ca.listCommand() + ".");
        }
    }

    private static ChosenKey holder(Hsm hsm, Session session, String label, ChosenKey signer) {
        KeyName name = new KeyName();
        name.setName(label);
        ChosenKey holder = name.one(hsm, session);
        if (holder.key().uuid().equals(signer.key().uuid())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--for names the CA's own key: renew its certificate with `ferrohsm cert self-sign --ca`");
        }
        return holder;
    }

    private void store(Hsm hsm, Session session, ChosenKey holder, byte[] certificate, Issuer issuer) {
        List<byte[]> chain =
                Stream.concat(Stream.of(certificate), issuer.chain().stream()).toList();
        invocation.remark(KeyChanges.done(new KeyChanges(invocation, hsm, session)
                .apply(NamedChange.certify(holder.target(), chain))
                .plan()));
    }

    private static List<byte[]> stored(Session session, byte[] subject) {
        Template wanted = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                .put(Cka.CKA_SUBJECT, subject)
                .build();
        return LongStream.of(session.search(wanted))
                .mapToObj(handle -> session.read(handle, Cka.CKA_VALUE).get(Cka.CKA_VALUE))
                .filter(value -> value != null && value.length() > 0)
                .map(AttributeValue::asBytes)
                .toList();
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
