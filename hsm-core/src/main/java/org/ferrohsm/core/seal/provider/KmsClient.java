// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Authorities;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.remote.ForeignError;
import org.ferrohsm.core.text.Printable;

/** Sends requests to a key service or an identity service, repeats those that fail in passing, and reads the answers. */
final class KmsClient {
    /** Where the services put the reason for a refusal. */
    private static final List<String> REASONS = List.of(
            "/__type",
            "/Code",
            "/code",
            "/message",
            "/Message",
            "/errors/0",
            "/error/message",
            "/error",
            "/error_description",
            "/detail");

    /** AWS's token service answers in XML, of which only elements with plain text are needed. */
    private static final Pattern XML_ELEMENT = Pattern.compile("<(\\w{1,64})>([^<]*+)</\\1>");

    private static final int LONGEST_REASON = 300;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Map<String, HttpSender> senders;
    private final HttpSender sender;
    private final Retries retries;
    private final Predicate<HttpAnswer> isTransient;
    private final boolean followsStandby;

    /** How long to wait while the server answers 410. */
    private final Duration longestUpdate;

    /** {@code senders} has one for each set of trusted certificates, since Java 17 cannot close an HTTP client. */
    KmsClient(SealConfig config, Map<String, HttpSender> senders, SealSettings settings) {
        this(
                senders,
                sender(config, senders, settings.proxies()),
                settings.retries(),
                HttpAnswer::isTransient,
                false,
                Duration.ZERO);
    }

    private KmsClient(
            Map<String, HttpSender> senders,
            HttpSender sender,
            Retries retries,
            Predicate<HttpAnswer> isTransient,
            boolean followsStandby,
            Duration longestUpdate) {
        this.senders = senders;
        this.sender = sender;
        this.retries = retries;
        this.isTransient = isTransient;
        this.followsStandby = followsStandby;
        this.longestUpdate = longestUpdate;
    }

    private static HttpSender sender(SealConfig config, Map<String, HttpSender> senders, Proxies proxies) {
        if (!config.has("ca-file")) {
            return senders.computeIfAbsent("system trust store", key -> new HttpSender(LIMIT, null, proxies));
        }
        byte[] certificates = config.content("ca-file");
        return senders.computeIfAbsent(base64(certificates), key -> {
            try {
                return new HttpSender(LIMIT, Authorities.trusting(certificates), proxies);
            } catch (GeneralSecurityException | IOException e) {
                throw config.wrong("has a ca-file that is not a list of PEM certificates");
            }
        });
    }

    /** For a metadata service. A proxy would see the credentials, or answer with its own. */
    KmsClient withoutProxy() {
        HttpSender direct = senders.computeIfAbsent("no proxy", key -> new HttpSender(LIMIT, null, Proxies.NONE));
        return new KmsClient(senders, direct, retries, isTransient, followsStandby, longestUpdate);
    }

    /** For a service that has more ways to say "try again" than HTTP's. */
    KmsClient alsoRetrying(Predicate<HttpAnswer> answers) {
        return new KmsClient(senders, sender, retries, isTransient.or(answers), followsStandby, longestUpdate);
    }

    /** For a service that answers 410 while it is being updated. */
    KmsClient outlastingUpdates(Duration longest) {
        return new KmsClient(senders, sender, retries, isTransient, followsStandby, longest);
    }

    /** For Vault, whose standbys redirect to the active node. */
    KmsClient followingStandby() {
        return new KmsClient(senders, sender, retries, isTransient, true, longestUpdate);
    }

    /** A successful answer, or another document with credentials. {@code server} names it in messages. */
    record Reply(String server, Map<String, String> values) {
        String text(String pointer) {
            String value = values.get(pointer);
            if (value == null) {
                throw invalid(pointer);
            }
            return value;
        }

        /** Decodes either alphabet of base64. */
        byte[] bytes(String pointer) {
            try {
                return Base64.getDecoder()
                        .decode(text(pointer).replace('-', '+').replace('_', '/'));
            } catch (IllegalArgumentException e) {
                throw invalid(pointer);
            }
        }

        HsmException invalid(String pointer) {
            return Fault.DEVICE_ERROR.because("the answer from " + server + " has no valid " + pointer.substring(1)
                    + reasons(values) + ": check the seal's settings");
        }
    }

    Reply post(String url, Map<String, String> headers, Map<String, ?> body) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("content-type", "application/json");
        return post(url, all, FlatJson.write(body));
    }

    Reply post(String url, Map<String, String> headers, byte[] body) {
        return reply(url, send("POST", url, headers, body));
    }

    Reply postForm(String url, Map<String, String> fields) {
        return post(
                url,
                Map.of("content-type", "application/x-www-form-urlencoded"),
                form(fields).getBytes(UTF_8));
    }

    Reply get(String url, Map<String, String> headers) {
        return reply(url, send("GET", url, headers, new byte[0]));
    }

    /** An answer in plain text, to a request without a body. */
    String text(String method, String url, Map<String, String> headers) {
        return new String(send(method, url, headers, new byte[0]), UTF_8).strip();
    }

    private byte[] send(String method, String url, Map<String, String> headers, byte[] body) {
        URI uri = URI.create(url);
        HttpAnswer answer;
        try {
            answer = retries.outlast(
                    () -> retries.send(() -> attempt(method, uri, headers, body), isTransient),
                    last -> last.status() == 410,
                    longestUpdate);
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because(String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            // Its message would quote the header.
            throw Fault.ARGUMENTS_BAD.because(
                    "the credentials for " + uri.getAuthority() + " contain invalid characters");
        } finally {
            Arrays.fill(body, (byte) 0);
        }
        if (answer.status() != 200) {
            String later = answer.retryAfter()
                    .map(time -> "; it asks to try again in " + time.toSeconds() + " s")
                    .orElse("");
            String reasons = reasons(reply(url, answer.body()).values());
            throw Fault.DEVICE_ERROR.because(
                    uri.getAuthority() + " refused with " + quote(answer.describe()) + reasons + later,
                    new ForeignError(reasons));
        }
        return answer.body();
    }

    private HttpAnswer attempt(String method, URI uri, Map<String, String> headers, byte[] body) throws IOException {
        HttpAnswer answer = sender.send(method, uri, headers, body);
        Optional<URI> active = followsStandby && answer.status() == 307
                ? answer.header("location").filter(to -> isSameCall(uri, to)).map(URI::create)
                : Optional.empty();
        return active.isPresent() ? sender.send(method, active.get(), headers, body) : answer;
    }

    /** Only the server may change, and TLS may not be given up. */
    private static boolean isSameCall(URI from, String to) {
        return SealConfig.isSafe(to)
                && (to.startsWith("https:") || from.getScheme().equals("http"))
                && URI.create(to).getRawPath().equals(from.getRawPath());
    }

    private static Reply reply(String url, byte[] body) {
        Map<String, String> values = new HashMap<>(FlatJson.read(body));
        if (values.isEmpty()) {
            XML_ELEMENT
                    .matcher(new String(body, UTF_8))
                    .results()
                    .forEach(element -> values.putIfAbsent(
                            "/" + element.group(1), element.group(2).strip()));
        }
        Arrays.fill(body, (byte) 0);
        return new Reply(URI.create(url).getAuthority(), values);
    }

    private static String reasons(Map<String, String> values) {
        return quote(REASONS.stream()
                .filter(values::containsKey)
                .map(pointer -> ": " + values.get(pointer))
                .collect(Collectors.joining()));
    }

    /** Another program's words, short and harmless enough for a message. */
    static String quote(String text) {
        return Printable.line(text.substring(0, Math.min(text.length(), LONGEST_REASON))
                .replaceAll("\\s+", " ")
                .strip());
    }

    static String form(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                        .collect(Collectors.joining("&"));
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
