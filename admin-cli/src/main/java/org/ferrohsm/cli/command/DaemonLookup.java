// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.client.daemon.ServiceDaemonFolders;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Accounts;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;

/** Decides whether the command works through a daemon or opens the store itself (docs/reference/daemon.md). */
final class DaemonLookup {
    private final HsmConfig config;
    private final Consumer<String> remarks;

    DaemonLookup(HsmConfig config, Consumer<String> remarks) {
        this.config = config;
        this.remarks = remarks;
    }

    /**
     * The machine's daemon or a service's, if the command is to use one.
     *
     * @throws HsmException as {@link #ofMachine}
     */
    Optional<Hsm> find() {
        return ofMachine().or(this::ofSealedStore);
    }

    /** A daemon that {@code ferrohsm serve} has started, but only for a store that does not open here. */
    Optional<Hsm> ofSealedStore() {
        List<Path> sockets = serviceSockets();
        return !sockets.isEmpty() && new HsmSeals(config).isSealed()
                ? sockets.stream().flatMap(socket -> ofService(socket).stream()).findFirst()
                : Optional.empty();
    }

    /** The machine's daemon and those of services, each of which is unsealed separately. */
    List<Hsm> findAll() {
        Optional<Hsm> machine = ofMachine();
        List<Hsm> all = new ArrayList<>(machine.stream().toList());
        if (machine.isEmpty()
                || isNamedStore(machine.get().admin().store().location().store())) {
            serviceSockets().forEach(socket -> ofService(socket).ifPresent(all::add));
        }
        return all;
    }

    private List<Path> serviceSockets() {
        if (!Host.has(Feature.SERVICE)) {
            return List.of();
        }
        try {
            return new ServiceDaemonFolders(config.store())
                    .list().stream()
                            .filter(this::isTrusted)
                            .map(ServiceDaemonFolders::socketIn)
                            .toList();
        } catch (IOException e) {
            // Without a folder for temporary files, no service can have started a daemon.
            return List.of();
        }
    }

    /** Shares and PINs go to its socket, so the folder must belong to this user or to the store's owner. */
    private boolean isTrusted(Path folder) {
        try {
            String owner = Accounts.owning(folder, LinkOption.NOFOLLOW_LINKS);
            Optional<Path> store = config.storeFile();
            return Accounts.current().equals(owner)
                    || (store.isPresent() && owner.equals(Accounts.owning(store.get())));
        } catch (IOException e) {
            return false;
        }
    }

    private Optional<Hsm> ofService(Path socket) {
        Hsm daemon = new Hsm(new DaemonCryptoki(List.of(socket), "cli", config.purpose()));
        try {
            if (isNamedStore(daemon.admin().store().location().store())) {
                return Optional.of(daemon);
            }
        } catch (HsmException e) {
            // A service that was killed leaves its folder behind.
        }
        daemon.close();
        return Optional.empty();
    }

    /**
     * The machine's daemon, if it serves this user and this store.
     *
     * @throws HsmException if a daemon is expected, none can be used, and opening the store would create an empty one
     */
    Optional<Hsm> ofMachine() {
        String mode = config.value(ConfigKey.MODE);
        boolean expected = mode.equals("daemon") || config.isSet(ConfigKey.DAEMON_SOCKET);
        if (mode.equals("embedded")
                || (!expected
                        && (!Host.has(Feature.DAEMON)
                                || config.daemonSockets().stream().noneMatch(Files::exists)))) {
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
            if (e.fault() == Fault.FUNCTION_NOT_SUPPORTED && (expected || !config.isSet(ConfigKey.STORE))) {
                // The daemon is too old. Another store must not take its place.
                throw e;
            }
            if (!config.isSet(ConfigKey.STORE) && (expected || !isForOthers(e))) {
                requireExistingStore(e);
            }
        }
        return Optional.empty();
    }

    private void requireExistingStore(HsmException failure) {
        if (config.storeFile().filter(Files::exists).isEmpty()) {
            throw failure;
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
