// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.ferrohsm.core.http.Authorities;
import org.ferrohsm.core.http.DefaultTrust;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.rest.tls.PemKeys;

/**
 * How to reach an OpenTelemetry collector.
 *
 * @param url where spans are posted
 * @param identity the certificate and key of this service, if the collector asks for one
 */
public record Collector(
        URI url, Optional<Path> headersFile, Optional<Path> authorities, Optional<Identity> identity, Proxies proxies) {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Pattern HEADER = Pattern.compile("([\\w-]+)\\s*[:=]\\s*([ -~]+)");

    /** Two PEM files. */
    public record Identity(Path certificate, Path key) {}

    /** The headers of a request. The file is read every time, because keys get replaced. */
    Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>(Map.of("user-agent", "FerroHSM-OTLP-Exporter-Java/" + version()));
        List<String> lines = headersFile.isEmpty()
                ? List.of()
                : SmallText.read(headersFile.get()).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher header = HEADER.matcher(lines.get(i));
            if (header.matches() && !header.group(1).matches("(?i)host|connection|content-.*|expect|upgrade")) {
                headers.put(header.group(1).toLowerCase(Locale.ROOT), header.group(2));
            } else if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                throw new IOException(headersFile.orElseThrow() + " line " + (i + 1)
                        + " is not \"Name: value\" in ASCII, or sets a header that the exporter sets itself");
            }
        }
        headers.put("content-type", "application/json");
        return headers;
    }

    static String version() {
        return Objects.toString(Collector.class.getPackage().getImplementationVersion(), "unknown");
    }

    /** The content of the certificates' files, which tells when a new {@link #sender} is needed. */
    String certificates() throws IOException {
        StringBuilder content = new StringBuilder();
        for (Path file : Stream.concat(authorities.stream(), identity.stream().map(Identity::certificate))
                .toList()) {
            content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        return content.toString();
    }

    HttpSender sender() throws IOException {
        if (authorities.isEmpty() && identity.isEmpty()) {
            return new HttpSender(LIMIT, null, proxies);
        }
        try {
            KeyManager[] keys = identity.isEmpty()
                    ? null
                    : PemKeys.managers(
                            PemBlock.certificates(
                                    Files.readAllBytes(identity.get().certificate())),
                            identity.get().key());
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    keys,
                    authorities.isEmpty()
                            ? Authorities.managers(DefaultTrust.roots())
                            : Authorities.managers(SmallText.bytes(authorities.get())),
                    null);
            return new HttpSender(LIMIT, tls, proxies);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(
                    "cannot use the files in serve.otlp.ca, serve.otlp.certificate and serve.otlp.key: "
                            + e.getMessage(),
                    e);
        }
    }
}
