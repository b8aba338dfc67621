// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.anchor.AnchorSettings;
import org.ferrohsm.core.backup.place.PlaceException.Kind;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Network;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.core.remote.AccessKey;
import org.ferrohsm.core.remote.RequestSigner;
import org.ferrohsm.core.remote.S3Requests;
import org.jspecify.annotations.Nullable;

/** The S3 client of a {@link BucketPlace}. It signs each request, limits its duration, and retries it a few times. */
final class Bucket {
    /** The size in bytes of the parts in which files are uploaded and downloaded. S3 allows 10,000 parts per file. */
    static final int PART = 8 << 20;

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int SLOWEST_BYTES_PER_SECOND = 64 << 10;

    private static final Pattern AWS_HOST = Pattern.compile(
            "(?:.*\\.)?s3[.-](?:.*\\.)?([a-z]{2}(?:-[a-z]+)+-\\d+)\\.(?:vpce\\.)?amazonaws\\.com(?:\\.cn)?");

    /** The S3 error codes that come with HTTP status 400 or 409, but after which a request should be retried. */
    private static final Set<String> TRANSIENT =
            Set.of("RequestTimeout", "ConditionalRequestConflict", "OperationAborted");

    final String name;

    /** The prefix of all object names in this backup place. It is empty or ends with a slash. */
    final String prefix;

    private final URI server;
    private final String bucket;
    private final AnchorSettings settings;
    private final Retries retries;
    private final HttpSender sender;
    private volatile @Nullable Supplier<AccessKey> keys;

    Bucket(URI url, AnchorSettings settings, Retries retries) {
        String[] parts = url.getPath().replaceAll("^/+|/+$", "").split("/", 2);
        if (parts[0].isEmpty()) {
            throw new IllegalArgumentException("the URL must name a bucket, as in https://HOST/BUCKET/PREFIX");
        }
        this.name = "s3:" + url.toString().replaceFirst("/+$", "");
        this.server = url;
        this.bucket = parts[0];
        this.prefix = parts.length == 1 ? "" : parts[1] + "/";
        this.settings = settings;
        this.retries = retries;
        this.sender = new HttpSender(LIMIT, null, settings.proxies(), PART);
    }

    /** Sends a GET request for the bucket itself, such as a listing. */
    HttpAnswer get(String query) throws PlaceException {
        return send("GET", url("", query), Map.of(), new byte[0], 0);
    }

    /** Sends a request for a file. {@code query} must be empty, or URL-encoded with its parameters sorted. */
    HttpAnswer send(String method, String file, String query, Map<String, String> headers, byte[] body)
            throws PlaceException {
        URI uri = url("/" + prefix + FileNames.checked(file), query);
        return send(method, uri, headers, body, method.equals("GET") ? PART : body.length);
    }

    private URI url(String key, String query) {
        return S3Requests.url(server, RequestSigner.encode("/" + bucket + key) + (query.isEmpty() ? "" : "?" + query));
    }

    private HttpAnswer send(String method, URI uri, Map<String, String> headers, byte[] body, int bytes)
            throws PlaceException {
        Duration limit = LIMIT.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
        try {
            TreeMap<String, String> all = new TreeMap<>(headers);
            if (method.equals("PUT")) {
                // A bucket with object lock requires the header Content-MD5.
                byte[] md5 = settings.engines().digest("MD5").digest(body);
                all.put("content-md5", Base64.getEncoder().encodeToString(md5));
            }
            return retries.send(
                    () -> sender.send(method, uri, sign(method, uri, all, body), body, limit), Bucket::isTransient);
        } catch (IOException | HsmException e) {
            if (e instanceof HsmException) {
                keys = null;
            }
            String advice = e instanceof IOException ? Network.advice() : "";
            throw new PlaceException(
                    Kind.UNAVAILABLE, "cannot use the place " + name + ": " + e.getMessage() + advice, e);
        }
    }

    private static boolean isTransient(HttpAnswer answer) {
        return answer.isTransient()
                || (answer.status() / 100 == 4
                        && text(body(answer), "Code")
                                .filter(TRANSIENT::contains)
                                .isPresent());
    }

    /** Returns the region in an AWS host name, or empty for other hosts. AWS rejects signatures for another region. */
    static Optional<String> region(URI server) {
        return Optional.of(AWS_HOST.matcher(String.valueOf(server.getHost())))
                .filter(Matcher::matches)
                .map(host -> host.group(1));
    }

    private Map<String, String> sign(String method, URI uri, SortedMap<String, String> headers, byte[] body) {
        Supplier<AccessKey> known = keys;
        if (known == null) {
            known = settings.s3Keys();
            keys = known;
        }
        return known.get()
                .sign(
                        region(server).orElseGet(settings::s3Region),
                        "s3",
                        method,
                        uri,
                        headers,
                        body,
                        settings.clock().instant());
    }

    /**
     * Returns the exception for a refused request, and drops the cached access key. The next request reads the key file
     * again, so a corrected key needs no restart.
     */
    PlaceException refused(String what, HttpAnswer answer) {
        keys = null;
        return new PlaceException(
                Kind.UNAVAILABLE, "cannot " + what + " in the place " + name + ": " + S3Requests.refusal(answer), null);
    }

    /** Returns the content of each XML element with this name, still escaped. S3's responses need no full parser. */
    static List<String> elements(String xml, String element) {
        return Pattern.compile("<" + element + ">(.*?)</" + element + ">", Pattern.DOTALL)
                .matcher(xml)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    static Optional<String> text(String xml, String element) {
        return elements(xml, element).stream()
                .findFirst()
                .map(text -> text.replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replaceAll("&quot;|&#34;", "\"")
                        .replaceAll("&apos;|&#39;", "'")
                        .replace("&amp;", "&"));
    }

    static String body(HttpAnswer answer) {
        return new String(answer.body(), UTF_8);
    }
}
