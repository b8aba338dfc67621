// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.ferrohsm.rest.http.Causes;

/** The files {@code tls.crt} and {@code tls.key}, which can be replaced while the service runs. */
public final class ServerCertificate {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");

    private final Path certificateFile;
    private final Path keyFile;
    private String loaded = "";
    private volatile Optional<Instant> expiry = Optional.empty();

    public ServerCertificate(Path folder) {
        certificateFile = folder.resolve("tls.crt");
        keyFile = folder.resolve("tls.key");
    }

    public Path file() {
        return certificateFile;
    }

    /** When the certificate in use expires. */
    public Optional<Instant> expiry() {
        return expiry;
    }

    /** Writes a self-signed certificate if there is neither a certificate nor a key. */
    public void createIfAbsent(String host, Instant now) throws IOException {
        if (Files.exists(certificateFile) || Files.exists(keyFile)) {
            return;
        }
        try {
            SelfSigned made = SelfSigned.create(host, now);
            Files.createDirectories(
                    keyFile.resolveSibling(""),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            writePrivately(keyFile, made.key());
            Files.writeString(certificateFile, made.certificate());
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException(
                    "cannot create " + certificateFile + " (" + Causes.of(e)
                            + "): set serve.folder to a folder that you can write to",
                    e);
        }
    }

    /** A new context, unless the certificate is the same as last time. */
    public Optional<SSLContext> loadIfChanged() throws IOException {
        try {
            String text = Files.readString(certificateFile);
            if (expiry.isPresent() && text.equals(loaded)) {
                return Optional.empty();
            }
            List<X509Certificate> chain = Pem.certificates(text);
            SSLContext context = context(chain, key(chain.get(0).getPublicKey()));
            loaded = text;
            expiry = Optional.of(chain.get(0).getNotAfter().toInstant());
            return Optional.of(context);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new IOException("cannot use " + certificateFile + " with tls.key: " + Causes.of(e), e);
        }
    }

    /** The first certificate in the file. */
    X509Certificate read() throws GeneralSecurityException, IOException {
        return Pem.certificates(Files.readString(certificateFile)).get(0);
    }

    KeyPair keyPair() throws GeneralSecurityException, IOException {
        PublicKey certified = read().getPublicKey();
        return new KeyPair(certified, key(certified));
    }

    /** Replaces a file in one step, with one that only this user can read. */
    static void writePrivately(Path file, String text) throws IOException {
        Path draft = Files.createTempFile(file.resolveSibling(""), ".", ".new");
        try {
            Files.move(Files.writeString(draft, text, StandardOpenOption.SYNC), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private PrivateKey key(PublicKey certified) throws GeneralSecurityException, IOException {
        Matcher pem = KEY.matcher(Files.readString(keyFile));
        if (!pem.find()) {
            throw new InvalidKeyException("the key must be PEM without a passphrase");
        }
        byte[] der = Base64.getMimeDecoder().decode(pem.group(2));
        byte[] pkcs8 = pem.group(1).isEmpty()
                ? der
                : new PrivateKeyInfo(
                                SubjectPublicKeyInfo.getInstance(certified.getEncoded())
                                        .getAlgorithm(),
                                ASN1Primitive.fromByteArray(der))
                        .getEncoded();
        String algorithm = certified.getAlgorithm();
        PrivateKey key = KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));

        // The two files are replaced one after the other.
        Signature probe = Signature.getInstance(
                Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA").getOrDefault(algorithm, algorithm));
        probe.initSign(key);
        probe.update((byte) 0);
        byte[] signature = probe.sign();
        probe.initVerify(certified);
        probe.update((byte) 0);
        if (!probe.verify(signature)) {
            throw new InvalidKeyException("the key does not belong to the certificate");
        }
        return key;
    }

    private static SSLContext context(List<X509Certificate> chain, PrivateKey key)
            throws GeneralSecurityException, IOException {
        char[] password = new char[0];
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("tls", key, password, chain.toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {new CheckedLater()}, null);
        return context;
    }

    /** The handshake only proves that a client holds its key. Its chain is validated at every request, against that client's CA. */
    private static final class CheckedLater implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("this context is for servers");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
