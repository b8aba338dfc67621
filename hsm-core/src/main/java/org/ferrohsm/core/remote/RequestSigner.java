// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.crypto.primitive.HostJce;

/** AWS signature version 4. A query must be in canonical form: encoded, and sorted by name. */
public final class RequestSigner {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final String keyId;
    private final SecretBytes secret;
    private final String region;
    private final String service;

    /** {@code secret} is the secret access key after the four characters {@code AWS4}; takes it over. */
    public RequestSigner(String keyId, SecretBytes secret, String region, String service) {
        this.keyId = keyId;
        this.secret = secret;
        this.region = region;
        this.service = service;
    }

    /** All headers that the request is to have, names in lower case. */
    public Map<String, String> sign(
            String method, URI uri, SortedMap<String, String> headers, byte[] body, Instant now) {
        String time = TIME.format(now);
        String date = time.substring(0, 8);
        String bodyHash = hash(body);
        TreeMap<String, String> all = new TreeMap<>(headers);
        all.put("host", host(uri));
        all.put("x-amz-content-sha256", bodyHash);
        all.put("x-amz-date", time);
        String names = String.join(";", all.keySet());
        String canonical = method + "\n" + encode(uri.getPath()) + "\n" + Objects.toString(uri.getRawQuery(), "") + "\n"
                + all.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                        .collect(Collectors.joining())
                + "\n" + names + "\n" + bodyHash;
        String scope = date + "/" + region + "/" + service + "/aws4_request";
        String toSign = ALGORITHM + "\n" + time + "\n" + scope + "\n" + hash(canonical.getBytes(UTF_8));
        byte[] key = HmacSha256.of(secret, date.getBytes(UTF_8));
        for (String part : new String[] {region, service, "aws4_request", toSign}) {
            try (SecretBytes step = SecretBytes.adopt(key)) {
                key = HmacSha256.of(step, part.getBytes(UTF_8));
            }
        }
        all.put(
                "authorization",
                ALGORITHM + " Credential=" + keyId + "/" + scope + ", SignedHeaders=" + names + ", Signature="
                        + HexFormat.of().formatHex(key));
        return all;
    }

    /** As the HTTP client sends it: without the scheme's default port. */
    private static String host(URI uri) {
        return uri.getAuthority().replaceFirst(uri.getScheme().equals("https") ? ":443$" : ":80$", "");
    }

    /** AWS's UriEncode for a path: every byte except unreserved characters and slashes. */
    public static String encode(String path) {
        return URLEncoder.encode(path, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~")
                .replace("%2F", "/");
    }

    private static String hash(byte[] content) {
        return HexFormat.of().formatHex(HostJce.sha256().digest(content));
    }
}
