// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ServiceFolder;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.CertificateRequest;
import org.ferrohsm.cli.pki.Owner;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ServiceFolders;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code client kmip}. */
@Command(
        name = "kmip",
        description = {
            "enrols a certificate with which a database, hypervisor or appliance uses KMIP as a client",
            "Makes a key and a certificate, unless --request or --pin-certificate is given. The client needs the right kmip. If a policy is in force, the SO needs approval for this. So do the client's owners, if the certificate was another client's, or if the client can fetch."
        })
public final class ClientKmip extends CredentialVerb {
    private static final long DEFAULT_DAYS = 3650;
    private static final long MAX_DAYS = 36_500;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "where to write the files for the client (default: a folder with its name)")
    @Nullable
    Path out;

    @Option(names = "--request", paramLabel = "FILE", description = "signs the client's own certificate request")
    @Nullable
    Path request;

    @Option(
            names = "--pin-certificate",
            paramLabel = "FILE",
            description = "accepts a certificate that the client already has")
    @Nullable
    Path pinned;

    @Option(names = "--days", paramLabel = "DAYS", description = "how long a new certificate is valid (default: 3650)")
    @Nullable
    Long days;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "the root CA of the service's certificate (default: that of tls.crt in serve.folder)")
    @Nullable
    Path ca;

    @Option(
            names = "--account",
            paramLabel = "USER",
            description = "the user that the service runs as (default: you; for root, the owner of its folder)")
    @Nullable
    String account;

    ClientKmip(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (pinned != null && (request != null || days != null)) {
            throw new CliException(ExitCode.USAGE, "--pin-certificate goes with neither --request nor --days");
        }
        if (days != null && (days < 1 || days > MAX_DAYS)) {
            throw new CliException(ExitCode.USAGE, "--days must be between 1 and " + MAX_DAYS);
        }
        List<X509Certificate> roots = ca != null
                ? ServiceTrust.certificates(ca)
                : List.of(ServiceTrust.root(Path.of(invocation.config().value(ConfigKey.SERVE_FOLDER))));
        Path target = out != null ? out : Path.of(client);
        KmipFolder folder = new KmipFolder(target);
        try (Hsm hsm = invocation.open()) {
            long session = login(hsm);
            folder.trust(roots.stream()
                    .map(root -> PemText.write("CERTIFICATE", X509Text.encoded(root)))
                    .collect(Collectors.joining()));
            enrol(hsm, session, certificate(folder), target);
        } catch (HsmException | CliException e) {
            // An open request is for the certificate in the folder.
            if (!(e instanceof HsmException refusal && refusal.request() != null)) {
                folder.discard();
            }
            throw e;
        }
        if (roots.stream().allMatch(root -> root.getBasicConstraints() < 0)) {
            invocation.remark(
                    "Warning: " + KmipFolder.CA + " is the service's self-signed certificate, which expires at "
                            + roots.get(0).getNotAfter().toInstant()
                            + ". When you replace it, every client needs the new one. A certificate from a CA avoids that.");
        }
        return ExitCode.OK;
    }

    private X509Certificate certificate(KmipFolder folder) {
        if (pinned != null) {
            return KmipFile.leaf(ServiceTrust.certificates(pinned), pinned.toString());
        }
        String subject = "CN=" + client;
        Optional<Owner> requester = Optional.ofNullable(request)
                .map(file -> CertificateRequest.read(TextFile.bytes(file), file.toString())
                        .owner());
        Optional<X509Certificate> earlier = folder.earlier(requester, subject);
        if (earlier.isPresent()) {
            invocation.remark(
                    "Using the certificate that the folder already has. For a new one, name another with --out.");
            return earlier.get();
        }
        Instant now = Machine.clock().instant();
        Duration life = Duration.ofDays(Objects.requireNonNullElse(days, DEFAULT_DAYS));
        return requester
                .map(owner -> owner.hasSubject() ? owner : owner.withSubject(subject))
                .map(owner -> KmipFile.leaf(List.of(folder.certify(owner, now, life)), String.valueOf(request)))
                .orElseGet(() -> folder.certifyNewKey(subject, now, life));
    }

    private void enrol(Hsm hsm, long session, X509Certificate certificate, Path target) {
        String fingerprint = KmipFile.fingerprint(certificate);
        Path file = ServiceFolders.clients(invocation.config()::value).resolve(KmipFile.name(fingerprint));
        ServiceFolder files = new ServiceFolder(invocation.config());
        String service = account == null ? files.defaultAccount() : Account.of(account);
        // Checked first, so that no approval is spent on a credential that cannot be saved.
        files.requireWritable(service);
        NewCredential made = hsm.admin()
                .clients()
                .createKmipCredential(
                        session,
                        client,
                        fingerprint,
                        certificate.getNotAfter().toInstant().toEpochMilli(),
                        service);
        String wrote = files.put(new ServiceFile(KmipFile.name(fingerprint), service, KmipFile.text(made.secret())));
        String expires = Table.time(made.info().expires());
        invocation
                .output()
                .statement(
                        "Enrolled the certificate with the SHA-256 " + fingerprint + ", valid until " + expires
                                + ". Give the files in " + target + " to the client. " + wrote
                                + " Every node that has serve.listen-kmip needs that file.",
                        Map.of(
                                "id", made.info().id(),
                                "expires", expires,
                                "sha256", fingerprint,
                                "folder", target.toString(),
                                "file", file.toString()));
    }
}
