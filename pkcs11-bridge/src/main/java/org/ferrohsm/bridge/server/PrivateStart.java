// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.bridge.platform.ChannelListener;
import org.ferrohsm.bridge.platform.Listener;
import org.ferrohsm.bridge.platform.PipeListener;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.Locations;
import org.ferrohsm.platform.PrivateFiles;

/** Starts a private daemon on Windows and macOS, where it creates its own log and listener (ADR 75). On Linux the library does. */
final class PrivateStart {
    private static final String PIPE = "\\\\.\\pipe\\ferrohsm-";

    private final String address;
    private final Map<String, String> environment;
    /** On Windows, an ordinary file that stands for the pipe. */
    private final Path socket;

    /** {@code address} is a pipe's name on Windows, and a socket's path elsewhere. */
    PrivateStart(String address, Map<String, String> environment) throws IOException {
        String prefix = Host.isWindows() ? PIPE : "/";
        if (!address.startsWith(prefix)
                || !address.substring(prefix.length()).matches(Host.isWindows() ? "[\\w-]+" : ".+/.+\\.sock")) {
            throw new IOException(
                    address + " is not an address of a private daemon: only the PKCS#11 library uses --private");
        }
        this.address = address;
        this.environment = environment;
        this.socket = Host.isWindows()
                ? Locations.of(environment).runtime().resolve(address.substring(PIPE.length()) + PrivateDaemon.SOCKET)
                : Path.of(address);
    }

    /** Serves until the daemon is idle. Returns at once if another one has the address. */
    void serve() throws IOException {
        String store = HsmConfig.load(environment).store();
        Optional<PrintStream> claimed = claim(store);
        if (claimed.isEmpty()) {
            return;
        }
        PrintStream log = claimed.get();
        try {
            new Daemon(environment, socket, this, log).run();
        } catch (IOException | HsmException e) {
            new ServerLog(environment, log).say(Daemon.CANNOT_SERVE + e.getMessage());
            throw e;
        } finally {
            log.close();
        }
    }

    /** Creates the log, which stays locked until it is closed. One process at a time does this in a folder. */
    private Optional<PrintStream> claim(String store) throws IOException {
        Path folder = PrivateFiles.createFolders(Objects.requireNonNull(socket.getParent()));
        if (!PrivateFiles.isOwn(folder)) {
            throw new IOException(folder + " is not this user's private folder: delete it, or ask an administrator to");
        }
        Path starting = PrivateDaemon.beside(socket, PrivateDaemon.STARTING);
        try (FileChannel turn =
                FileChannel.open(folder.resolve("start.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Durable.lock(turn);
            running(starting).ifPresent(PrivateDaemons::await);
            Optional<PrivateDaemons.Log> other = running(PrivateDaemon.beside(socket, PrivateDaemon.LOG));
            if (other.isPresent() && Files.exists(socket)) {
                return Optional.empty();
            }
            if (Host.isWindows()) {
                // It is exiting, and has the pipe's name until then.
                other.ifPresent(PrivateDaemons::await);
            }
            removeLeftovers(folder);
            TraceFiles.deleteOld(folder, Machine.clock().instant());
            Files.deleteIfExists(starting);
            FileChannel file = PrivateFiles.create(starting);
            Durable.lock(file);
            PrintStream log = new PrintStream(Channels.newOutputStream(file), true, StandardCharsets.UTF_8);
            log.println(ProcessHandle.current().pid() + " " + store);
            return Optional.of(log);
        }
    }

    private static Optional<PrivateDaemons.Log> running(Path log) {
        return PrivateDaemons.read(log).filter(daemon -> daemon.process() != 0);
    }

    /** Of daemons that failed or were killed. */
    private static void removeLeftovers(Path folder) throws IOException {
        for (PrivateDaemons.Log ended : PrivateDaemons.in(folder)) {
            if (ended.process() == 0) {
                for (String suffix : List.of(PrivateDaemon.SOCKET, PrivateDaemon.STATE, PrivateDaemon.STOP)) {
                    Files.deleteIfExists(ended.beside(suffix));
                }
                Files.deleteIfExists(ended.log());
            }
        }
    }

    Listener listen() throws IOException {
        if (!Host.isWindows()) {
            return new ChannelListener(socket);
        }
        Listener listener = new PipeListener(address);
        Files.writeString(socket, address);
        return listener;
    }
}
