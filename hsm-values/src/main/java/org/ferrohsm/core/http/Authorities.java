// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.ferrohsm.core.text.PemBlock;

/** The certificates that are trusted for a server with a private CA. */
public final class Authorities {
    private Authorities() {}

    /** A context that trusts exactly these PEM certificates, of which there must be at least one. */
    public static SSLContext trusting(String pem) throws GeneralSecurityException, IOException {
        return trusting(pem.getBytes(UTF_8));
    }

    /** The same for the bytes of a file, which may also be DER. */
    public static SSLContext trusting(byte[] certificates) throws GeneralSecurityException, IOException {
        return trusting(PemBlock.certificates(certificates));
    }

    static SSLContext trusting(List<X509Certificate> certificates) throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers(certificates), null);
        return context;
    }

    /** For a context that also has a key of its own. */
    public static TrustManager[] managers(byte[] certificates) throws GeneralSecurityException, IOException {
        return managers(PemBlock.certificates(certificates));
    }

    public static TrustManager[] managers(List<X509Certificate> certificates)
            throws GeneralSecurityException, IOException {
        KeyStore anchors = KeyStore.getInstance("JKS");
        anchors.load(null, null);
        for (Certificate each : certificates) {
            anchors.setCertificateEntry("ca" + anchors.size(), each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(anchors);
        return trust.getTrustManagers();
    }
}
