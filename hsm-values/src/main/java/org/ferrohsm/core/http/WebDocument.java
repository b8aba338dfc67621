// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** A discovery document or a key set. {@code maxAge} is how many seconds it may be cached, if the server says so. */
public record WebDocument(String text, Optional<Long> maxAge) {
    private static final Pattern SAFE =
            Pattern.compile("(https://[^/?#@\\s]+|http://(localhost|127\\.0\\.0\\.1)(:[0-9]+)?)(/\\S*)?");
    private static final Pattern MAX_AGE = Pattern.compile("(?:max-age|s-maxage)=([0-9]{1,18})");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Whether an address uses HTTPS or stays on this machine. */
    public static boolean isSafe(String url) {
        return SAFE.matcher(url).matches();
    }

    /** Where OpenID Connect puts an issuer's discovery document. */
    public static String discoveryOf(String issuer) {
        return issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration";
    }

    /** A sender for {@link #fetch}. {@code authorities} are the trusted certificates in PEM; empty for those that Java trusts. */
    public static HttpSender sender(String authorities, Proxies proxies) throws IOException {
        try {
            return new HttpSender(LIMIT, authorities.isEmpty() ? null : Authorities.trusting(authorities), proxies);
        } catch (GeneralSecurityException e) {
            throw new IOException("the file given with --ca is not a list of PEM certificates", e);
        }
    }

    /** Fetches a document, without following redirects. {@code token} is sent as a bearer token, unless it is empty. */
    public static WebDocument fetch(HttpSender sender, String url, String token) throws IOException {
        return fetch(sender, url, token, true);
    }

    /** Internal. Fetches a document for a command that has no options for a token or a CA, so a failure advises none. */
    public static WebDocument fetchWithoutAdvice(HttpSender sender, String url) throws IOException {
        return fetch(sender, url, "", false);
    }

    private static WebDocument fetch(HttpSender sender, String url, String token, boolean advises) throws IOException {
        if (!isSafe(url)) {
            throw new IOException("\"" + url + "\" is not an https:// address");
        }
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json, application/jwk-set+json"));
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        }
        try {
            return read(new Retries().send(() -> sender.send("GET", URI.create(url), headers, new byte[0])), advises);
        } catch (SSLException e) {
            throw new IOException(
                    "cannot fetch " + url + ": TLS failed"
                            + (advises ? ". If the server has a private CA, name it with --ca" : ""),
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("cannot fetch " + url + ": " + e.getMessage(), e);
        }
    }

    private static WebDocument read(HttpAnswer answer, boolean advises) throws IOException {
        if (answer.status() != 200) {
            throw new IOException("the server answered with " + answer.describe()
                    + (advises && (answer.status() == 401 || answer.status() == 403)
                            ? ". If it wants a token, as Kubernetes does, check --jwks-token-file of `ferrohsm client jwt`"
                            : ""));
        }
        String caching = String.join(",", answer.headers().allValues("Cache-Control"))
                .replaceAll("no-(store|cache)", "max-age=0");
        return new WebDocument(
                new String(answer.body(), StandardCharsets.UTF_8),
                MAX_AGE.matcher(caching)
                        .results()
                        .map(age -> Long.valueOf(age.group(1)))
                        .max(Long::compare));
    }
}
