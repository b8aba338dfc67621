// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** A discovery document or a key set. {@code maxAge} is how many seconds it may be cached, if the server says so. */
public record WebDocument(String text, Optional<Long> maxAge) {
    private static final Pattern SAFE =
            Pattern.compile("(https://[^/?#@\\s]+|http://(localhost|127\\.0\\.0\\.1)(:[0-9]+)?)(/\\S*)?");
    private static final Pattern MAX_AGE = Pattern.compile("(?:max-age|s-maxage)=([0-9]{1,18})");
    private static final int MAX_BYTES = 1 << 20;
    private static final int TIMEOUT_MILLIS = 10_000;

    /** Whether an address uses HTTPS or stays on this machine. */
    public static boolean isSafe(String url) {
        return SAFE.matcher(url).matches();
    }

    /** Where OpenID Connect puts an issuer's discovery document. */
    public static String discoveryOf(String issuer) {
        return issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration";
    }

    /**
     * Fetches a document, without following redirects.
     *
     * @param authorities the trusted certificates in PEM; empty for those that Java trusts
     */
    public static WebDocument fetch(String url, String authorities) throws IOException {
        if (!isSafe(url)) {
            throw new IOException("\"" + url + "\" is not an https:// address");
        }
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            if (connection instanceof HttpsURLConnection secure && !authorities.isEmpty()) {
                secure.setSSLSocketFactory(trusting(authorities).getSocketFactory());
            }
            try {
                return read(connection);
            } finally {
                connection.disconnect();
            }
        } catch (UnknownHostException e) {
            throw new IOException("cannot fetch " + url + ": the host is unknown", e);
        } catch (SSLException | GeneralSecurityException e) {
            throw new IOException(
                    "cannot fetch " + url + ": TLS failed. If the server has a private CA, name it with --ca", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("cannot fetch " + url + ": " + e.getMessage(), e);
        }
    }

    private static WebDocument read(HttpURLConnection connection) throws IOException {
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Accept", "application/json, application/jwk-set+json");
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("the server answered " + connection.getResponseCode());
        }
        byte[] body = connection.getInputStream().readNBytes(MAX_BYTES + 1);
        if (body.length > MAX_BYTES) {
            throw new IOException("it is larger than 1 MiB");
        }
        String caching = Objects.toString(connection.getHeaderField("Cache-Control"), "")
                .replaceAll("no-(store|cache)", "max-age=0");
        return new WebDocument(
                new String(body, StandardCharsets.UTF_8),
                MAX_AGE.matcher(caching)
                        .results()
                        .map(age -> Long.valueOf(age.group(1)))
                        .max(Long::compare));
    }

    /** A context that trusts exactly these PEM certificates. */
    public static SSLContext trusting(String authorities) throws GeneralSecurityException, IOException {
        KeyStore anchors = KeyStore.getInstance("JKS");
        anchors.load(null, null);
        for (Certificate each : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(authorities.getBytes(StandardCharsets.UTF_8)))) {
            anchors.setCertificateEntry("ca" + anchors.size(), each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(anchors);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
