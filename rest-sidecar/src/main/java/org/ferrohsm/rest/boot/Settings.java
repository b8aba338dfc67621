// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.ServiceFolders;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.rest.tls.AcmeServer;
import org.ferrohsm.rest.watch.Collector;

/** The {@code serve.*} settings, checked. */
record Settings(
        URI listen,
        Optional<URI> listenMtls,
        Optional<InetSocketAddress> listenRemote,
        Optional<InetSocketAddress> listenKmip,
        boolean kmipForwardSecrecy,
        Optional<Path> listenSocket,
        Optional<URI> url,
        Path folder,
        Path clientsFolder,
        int rate,
        int connections,
        int concurrency,
        Duration timeout,
        Proxies proxies,
        Optional<Collector> collector,
        Optional<Path> kmsSocket,
        String kmsKey,
        Optional<AcmeServer> acme) {
    static Settings of(ConfigValues config) {
        config.checkServiceSettings();
        Optional<URI> mtls = listener(config, ConfigKey.SERVE_LISTEN_MTLS);
        if (mtls.isPresent() && !isSecure(mtls.get())) {
            throw config.wrong(ConfigKey.SERVE_LISTEN_MTLS, "must begin with https://");
        }
        return new Settings(
                listener(config, ConfigKey.SERVE_LISTEN).orElseThrow(() -> malformed(config, ConfigKey.SERVE_LISTEN)),
                mtls,
                hostAndPort(config, ConfigKey.SERVE_LISTEN_REMOTE, 8445),
                hostAndPort(config, ConfigKey.SERVE_LISTEN_KMIP, 5696),
                config.flag(ConfigKey.SERVE_KMIP_FORWARD_SECRECY),
                path(config, ConfigKey.SERVE_LISTEN_SOCKET),
                address(config, ConfigKey.SERVE_URL),
                config.path(ConfigKey.SERVE_FOLDER),
                ServiceFolders.clients(config::value),
                config.number(ConfigKey.SERVE_RATE),
                config.number(ConfigKey.SERVE_CONNECTIONS),
                config.number(ConfigKey.SERVE_CONCURRENCY),
                Duration.ofSeconds(config.number(ConfigKey.SERVE_TIMEOUT)),
                config.proxies(),
                config.value(ConfigKey.SERVE_OTLP).isEmpty() ? Optional.empty() : Optional.of(collector(config)),
                path(config, ConfigKey.SERVE_KMS_SOCKET),
                config.value(ConfigKey.SERVE_KMS_KEY),
                config.value(ConfigKey.SERVE_ACME).isEmpty() ? Optional.empty() : Optional.of(acme(config)));
    }

    private static Optional<InetSocketAddress> hostAndPort(ConfigValues config, ConfigKey key, int usualPort) {
        String text = config.value(key);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher parts =
                Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+]):([0-9]{1,5})").matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65535) {
            throw config.wrong(key, "must look like HOST:PORT, such as 0.0.0.0:" + usualPort);
        }
        return Optional.of(new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2))));
    }

    /** Like OTEL_EXPORTER_OTLP_ENDPOINT, the setting is a base; but people also paste the whole address. */
    private static Collector collector(ConfigValues config) {
        String text = config.value(ConfigKey.SERVE_OTLP);
        Optional<Path> certificate = path(config, ConfigKey.SERVE_OTLP_CERTIFICATE);
        if (certificate.isPresent() != path(config, ConfigKey.SERVE_OTLP_KEY).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("set both serve.otlp.certificate and serve.otlp.key, or neither");
        }
        try {
            URI url = new URI(text.replaceFirst("(/v1/traces)?/*$", "/v1/traces"));
            if (url.getHost() != null && url.getPort() <= 65535 && text.matches("https?://[^?#@]+")) {
                return new Collector(
                        url,
                        path(config, ConfigKey.SERVE_OTLP_HEADERS_FILE),
                        path(config, ConfigKey.SERVE_OTLP_CA),
                        certificate.map(file -> new Collector.Identity(file, config.path(ConfigKey.SERVE_OTLP_KEY))),
                        config.proxies());
            }
        } catch (URISyntaxException e) {
            // Its message could quote a password.
        }
        throw Fault.ARGUMENTS_BAD.because(
                "the setting serve.otlp must look like https://HOST:PORT or https://HOST/PATH; credentials belong in serve.otlp.headers-file");
    }

    private static AcmeServer acme(ConfigValues config) {
        String directory = config.value(ConfigKey.SERVE_ACME);
        if (!directory.matches("https://[\\w.-]+(:[0-9]+)?/[\\w./~-]*")) {
            throw config.wrong(ConfigKey.SERVE_ACME, "must look like https://HOST/directory");
        }
        if (address(config, ConfigKey.SERVE_URL).isEmpty()
                || !config.value(ConfigKey.SERVE_LISTEN).startsWith("https:")) {
            throw config.wrong(
                    ConfigKey.SERVE_ACME,
                    "needs https:// in serve.listen, and the certificate's host name in serve.url");
        }
        return new AcmeServer(
                URI.create(directory),
                address(config, ConfigKey.SERVE_ACME_LISTEN)
                        .filter(listen -> !isSecure(listen) && listen.getPort() > 0)
                        .orElseThrow(
                                () -> config.wrong(ConfigKey.SERVE_ACME_LISTEN, "must look like http://HOST:PORT")),
                path(config, ConfigKey.SERVE_ACME_CA),
                config.value(ConfigKey.SERVE_ACME_PROFILE),
                config.proxies());
    }

    static boolean isSecure(URI address) {
        return address.getScheme().equals("https");
    }

    boolean usesTls() {
        return isSecure(listen) || listenMtls.isPresent() || listenRemote.isPresent() || listenKmip.isPresent();
    }

    /** The name by which the service is reached. Passkeys do not work on an IP address. */
    String host() {
        return url.map(URI::getHost)
                .orElse(
                        Set.of("127.0.0.1", "0.0.0.0", "[::]", "[::1]").contains(listen.getHost())
                                ? "localhost"
                                : listen.getHost());
    }

    /** The base of all links, which never comes from a request. */
    String publicUrl(int port) {
        return url.map(URI::toString).orElse(listen.getScheme() + "://" + host() + ":" + port);
    }

    private static Optional<URI> listener(ConfigValues config, ConfigKey key) {
        return address(config, key).map(address -> {
            if (address.getPort() < 0 || address.getPort() > 65535) {
                throw malformed(config, key);
            }
            if (!isSecure(address) && !address.getHost().matches("localhost|127(\\.[0-9]+){3}|\\[::1]")) {
                throw config.wrong(key, "would send credentials over the network unencrypted: use https://");
            }
            return address;
        });
    }

    private static Optional<URI> address(ConfigValues config, ConfigKey key) {
        String text = config.value(key).replaceFirst("/$", "");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            URI address = new URI(text);
            if (address.getHost() == null || !text.matches("https?://[^/?#@]+")) {
                throw malformed(config, key);
            }
            return Optional.of(address);
        } catch (URISyntaxException e) {
            throw malformed(config, key);
        }
    }

    private static Optional<Path> path(ConfigValues config, ConfigKey key) {
        return Optional.of(config.path(key)).filter(path -> !path.toString().isEmpty());
    }

    private static HsmException malformed(ConfigValues config, ConfigKey key) {
        return config.wrong(key, "must look like https://HOST:PORT");
    }
}
