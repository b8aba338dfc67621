// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Decides whether the command works through a daemon or opens the store itself (docs/operate/daemon.md, "Administration"). */
final class DaemonLookup {
    private final HsmConfig config;
    private final Consumer<String> remarks;

    DaemonLookup(HsmConfig config, Consumer<String> remarks) {
        this.config = config;
        this.remarks = remarks;
    }

    /**
     * The daemon to use, if any.
     *
     * @throws HsmException if a daemon is expected, none can be used, and opening the store would create an empty one
     */
    Optional<Hsm> find() {
        String mode = config.value(ConfigKey.MODE);
        boolean expected = mode.equals("daemon") || config.isSet(ConfigKey.DAEMON_SOCKET);
        if (mode.equals("embedded")
                || (!expected && config.daemonSockets().stream().noneMatch(Files::exists))) {
            return Optional.empty();
        }
        Hsm daemon = new Hsm(new DaemonCryptoki(config.daemonSockets(), "cli", config.purpose()));
        try {
            String served = daemon.admin().store().location().store();
            if (!config.isSet(ConfigKey.STORE) || isNamedStore(served)) {
                return Optional.of(daemon);
            }
            daemon.close();
            if (expected) {
                remarks.accept("Using " + config.store() + " directly, because the daemon serves " + served + ".");
            }
        } catch (HsmException e) {
            daemon.close();
            if (!config.isSet(ConfigKey.STORE) && (expected || !isForOthers(e))) {
                requireExistingStore(e);
            }
        }
        return Optional.empty();
    }

    private void requireExistingStore(HsmException failure) {
        if (config.storeFile().filter(Files::exists).isEmpty()) {
            throw failure.fault() == Fault.FUNCTION_NOT_SUPPORTED
                    ? Fault.FUNCTION_NOT_SUPPORTED.because("the daemon is older than this command: restart it", failure)
                    : failure;
        }
        remarks.accept("Using " + config.store() + " directly, because the daemon is not available.");
    }

    private boolean isNamedStore(String served) {
        Optional<Path> file = config.storeFile();
        if (file.isEmpty() || !served.startsWith("sqlite:")) {
            return served.equals(config.store());
        }
        try {
            return Files.isSameFile(file.get().toAbsolutePath(), Path.of(served.substring("sqlite:".length())));
        } catch (IOException e) {
            // The paths differ, and this user cannot see one of them.
            return false;
        }
    }

    /** Whether the daemon turned this user away, as opposed to being stopped or stuck. */
    private static boolean isForOthers(HsmException failure) {
        Throwable[] attempts = failure.getSuppressed();
        return attempts.length > 0
                && Arrays.stream(attempts)
                        .noneMatch(
                                cause -> cause instanceof ConnectException || cause instanceof SocketTimeoutException);
    }
}
