// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ferrohsm.core.Signals;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.RunningService;
import org.ferrohsm.store.fixture.PostgresServer;

/** A node whose daemon and relay are processes, with a cable to its database. */
final class RunningNode implements AutoCloseable {
    final Home home;
    final Cable database = new Cable(PostgresServer.shared()::port);
    private Daemon daemon;
    private RunningService service;
    private volatile int port;
    private boolean frozen;

    /** All nodes in {@code folder} have the same seal key and certificate. */
    RunningNode(Path folder, String name, String store) throws IOException {
        home = new Home(Files.createDirectory(folder.resolve(name)), """
                node = %s
                serve.listen-remote = 127.0.0.1:0
                serve.folder = %s
                seal.key.file = %s
                """.formatted(
                                name, folder.resolve("tls"), folder.resolve("seal.key")))
                .with("FERROHSM_STORE", PostgresServer.at(store, database.port()))
                .with("PIN", Home.PIN)
                .with("SO_PIN", Home.SO_PIN);
    }

    /** The relay's. */
    int port() {
        return port;
    }

    /** Mends whatever has been done to it. */
    void run() throws IOException {
        database.plugIn();
        if (frozen) {
            Signals.resume(daemon.pid());
            frozen = false;
        }
        if (daemon == null) {
            daemon = home.daemon();
        }
        if (service == null) {
            service = RunningService.start(home, "https://127.0.0.1:0");
            port = relayPortOf(service);
        }
    }

    static int relayPortOf(RunningService service) throws IOException {
        String line = service.process().inputReader(UTF_8).readLine();
        return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    }

    void freezeDaemon() {
        frozen = true;
        Signals.freeze(daemon.pid());
    }

    void killDaemon() {
        daemon.kill();
        daemon = null;
    }

    void stopDaemon() {
        daemon.terminate();
        daemon = null;
    }

    void killRelay() {
        service.process().destroyForcibly().onExit().join();
        service = null;
    }

    /** Sends SIGTERM, and waits until the relay has closed its port. */
    void beginToStopRelay() {
        service.process().toHandle().destroy();
        try {
            while (true) {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        } catch (IOException e) {
            // It is closed.
        }
    }

    void awaitEndOfRelay() {
        service.process().onExit().join();
        service = null;
    }

    @Override
    public void close() throws IOException {
        if (service != null) {
            killRelay();
        }
        if (daemon != null) {
            killDaemon();
        }
        database.close();
    }
}
