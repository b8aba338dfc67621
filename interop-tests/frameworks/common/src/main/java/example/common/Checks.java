// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.common;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** What the applications check. The token has the keys "web" (EC) and "office" (RSA), with certificates. */
public final class Checks {
    private Checks() {}

    public static KeyStore token(Provider provider) throws GeneralSecurityException, IOException {
        KeyStore token = KeyStore.getInstance("FERROHSM", provider);
        token.load(null, System.getenv("PIN").toCharArray());
        return token;
    }

    /** Fetches a page, trusting only the certificate of "web". */
    public static String fetch(int port) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "web", token(Security.getProvider("FerroHSM")).getCertificate("web"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create("https://127.0.0.1:" + port + "/").toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(tls.getSocketFactory());
        connection.setRequestProperty("Connection", "close");
        connection.setReadTimeout(120_000);
        try (InputStream page = connection.getInputStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Signs with "web" and verifies with {@code verifier}; then with ML-DSA, for which the token needs its own Bouncy Castle. */
    public static void sign(Provider provider, Provider verifier) throws GeneralSecurityException, IOException {
        KeyStore token = token(provider);
        KeyPair web = new KeyPair(token.getCertificate("web").getPublicKey(), (PrivateKey) token.getKey("web", null));
        sign("SHA256withECDSA", web, provider, verifier);
        sign("ML-DSA", KeyPairGenerator.getInstance("ML-DSA", provider).generateKeyPair(), provider, provider);
    }

    private static void sign(String algorithm, KeyPair pair, Provider signer, Provider verifier)
            throws GeneralSecurityException {
        Signature signing = Signature.getInstance(algorithm, signer);
        signing.initSign(pair.getPrivate());
        signing.update((byte) 1);
        Signature verifying = Signature.getInstance(algorithm, verifier);
        verifying.initVerify(pair.getPublic());
        verifying.update((byte) 1);
        expect(true, verifying.verify(signing.sign()));
    }

    /** The version of the SQLite that the application sees. */
    public static String sqliteVersion() throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            return database.getMetaData().getDatabaseProductVersion();
        }
    }

    public static Provider provider(String className) throws ReflectiveOperationException {
        return (Provider) Class.forName(className).getConstructor().newInstance();
    }

    public static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException("expected " + expected + ", got " + actual);
        }
    }
}
