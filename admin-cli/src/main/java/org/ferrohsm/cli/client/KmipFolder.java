// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.Owner;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.ServerAuthority;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.platform.PrivateFiles;

/** The files that go to a KMIP client. They are written before its credential is asked for, since approvers approve one certificate. */
final class KmipFolder {
    static final String CA = "ca.pem";

    private static final String CERTIFICATE = "client.pem";
    private static final int RSA_BITS = 3072;
    private static final int PASSWORD_BYTES = 16;

    private final Path folder;
    private final List<Path> written = new ArrayList<>();

    KmipFolder(Path folder) {
        this.folder = folder;
    }

    /** The certificate of an earlier run, which must be for this key or, without one, for this subject. */
    Optional<X509Certificate> earlier(Optional<Owner> requester, String subject) {
        Path file = folder.resolve(CERTIFICATE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        X509Certificate found = ServiceTrust.certificates(file).get(0);
        if (!requester
                .map(owner -> owner.hasKeyOf(found))
                .orElseGet(() -> found.getSubjectX500Principal().getName().equals(subject))) {
            throw new CliException(
                    ExitCode.USAGE, file + " is for another key or client: name a new folder with --out");
        }
        return Optional.of(found);
    }

    void trust(String authorities) {
        Path file = folder.resolve(CA);
        byte[] content = authorities.getBytes(UTF_8);
        if (!Files.exists(file) || !Arrays.equals(TextFile.bytes(file), content)) {
            write(CA, false, content);
        }
    }

    /** The service knows a certificate by its fingerprint, so the CA's key is used once and then forgotten. */
    X509Certificate certify(Owner owner, Instant now, Duration life) {
        ServerAuthority issuer = ServerAuthority.create(now, life);
        byte[] certificate = issuer.issueToClient(owner, now, life);
        write("issuer.pem", false, issuer.certificate());
        write(CERTIFICATE, false, certificate);
        return X509Text.read(certificate);
    }

    /** RSA, because some appliances take nothing else. */
    X509Certificate certifyNewKey(String subject, Instant now, Duration life) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(RSA_BITS);
            KeyPair pair = generator.generateKeyPair();
            String key = PemText.write("PRIVATE KEY", pair.getPrivate().getEncoded());
            write("client-key.pem", true, key.getBytes(UTF_8));
            X509Certificate certificate =
                    certify(Owner.of(pair.getPublic().getEncoded()).withSubject(subject), now, life);
            String both = PemText.write("CERTIFICATE", certificate.getEncoded()) + key;
            write("client-and-key.pem", true, both.getBytes(UTF_8));
            writePkcs12(pair, certificate);
            return certificate;
        } catch (GeneralSecurityException | IOException e) {
            throw new CliException(ExitCode.UNSUPPORTED, "cannot make the client's key: " + e.getMessage());
        }
    }

    private void writePkcs12(KeyPair pair, X509Certificate certificate) throws GeneralSecurityException, IOException {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("client", pair.getPrivate(), password.toCharArray(), new X509Certificate[] {certificate});
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        store.store(content, password.toCharArray());
        write("client.p12.password", true, (password + "\n").getBytes(UTF_8));
        write("client.p12", true, content.toByteArray());
    }

    private void write(String name, boolean secret, byte[] content) {
        try {
            PrivateFiles.createFolders(folder);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot create " + folder + ": name another folder with --out");
        }
        NewFile.writeBytes(folder.resolve(name), secret, out -> out.write(content));
        written.add(folder.resolve(name));
    }

    /** Removes what this run has written. */
    void discard() {
        written.forEach(file -> file.toFile().delete());
    }
}
