// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;

/** The settings that put the service at an address, and the configuration {@code file} that they belong in. */
record ServiceSettings(URI url, HsmConfig config, Path file) {
    private static final Path MACHINE = Path.of("/etc/ferrohsm/ferrohsm.conf");
    private static final int FIRST_UNPRIVILEGED = 1024;
    private static final int USUAL_PORT = 8443;

    /** All of them, as lines of a configuration. */
    String text() {
        return lines(values());
    }

    /** What is left to do before the address works, if anything. */
    Optional<String> advice() {
        return url.getPort() < FIRST_UNPRIVILEGED && !config.isSet(ConfigKey.SERVE_LISTEN)
                ? Optional.of("The service listens on port " + USUAL_PORT + ", since it does not run as root. Forward "
                        + url + " to that port.")
                : Optional.empty();
    }

    boolean isLocal() {
        return ServiceAddress.isLocal(url);
    }

    /** Whether the configuration already has the address. */
    boolean areInForce() {
        return config.value(ConfigKey.SERVE_URL).replaceFirst("/+$", "").equals(url.toString());
    }

    /** Why {@link #add} would not work. */
    Optional<String> obstacle() {
        if (config.isSet(ConfigKey.SERVE_URL)) {
            return Optional.of(file + " already has another serve.url");
        }
        return Files.exists(file) && !(Files.isRegularFile(file) && Files.isWritable(file))
                ? Optional.of("you cannot write to " + file)
                : Optional.empty();
    }

    /** Appends those that the configuration does not set yet. */
    void add() {
        Map<ConfigKey, String> missing = values();
        missing.keySet().removeIf(config::isSet);
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            Files.writeString(file, "\n" + lines(missing), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE, "cannot add the service's settings to " + file + ": " + e.getMessage());
        }
    }

    private Map<ConfigKey, String> values() {
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        int port = url.getPort() < FIRST_UNPRIVILEGED ? USUAL_PORT : url.getPort();
        values.put(ConfigKey.SERVE_LISTEN, ServiceAddress.listener(url, port));
        values.put(ConfigKey.SERVE_URL, url.toString());
        if (file.equals(MACHINE)) {
            // The folder that the systemd unit gives the service.
            values.put(ConfigKey.SERVE_FOLDER, "/var/lib/ferrohsm-serve");
        }
        return values;
    }

    private static String lines(Map<ConfigKey, String> values) {
        return values.entrySet().stream()
                .map(each -> each.getKey().key() + " = " + each.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
