// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.ferrohsm.bridge.DebugLog;
import org.ferrohsm.bridge.limit.Users;
import org.ferrohsm.bridge.platform.Accounts;
import org.ferrohsm.bridge.platform.LibC;
import org.ferrohsm.bridge.platform.UnixListener;
import org.ferrohsm.core.boot.HsmHost;

/** The daemon's server on its real socket, without a process of its own. */
public final class DaemonInThisJvm implements AutoCloseable {
    private final HsmHost host;
    private final UnixListener listener;
    private final Thread thread;

    /** Serves the host, and takes it over even if that fails. */
    public static DaemonInThisJvm serve(HsmHost host) throws IOException {
        try {
            return new DaemonInThisJvm(host);
        } catch (IOException | RuntimeException | LinkageError e) {
            // Its threads would go on writing to the folder that JUnit is deleting.
            host.close();
            throw e;
        }
    }

    private DaemonInThisJvm(HsmHost host) throws IOException {
        this.host = host;
        LibC libc = LibC.load();
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        listener = UnixListener.bind(libc, host.config().daemon().socket());
        Connection.Surroundings around = Connection.Surroundings.of(
                host,
                ApplicationListener.NONE,
                new Users(host.config().daemon(), uid -> uid, System::nanoTime),
                new DebugLog(Map.of(), nowhere),
                new ServerLog(Map.of(), nowhere),
                System::nanoTime);
        thread = new Thread(
                new Server(listener, new Accounts(libc), host.config().daemon(), around)::run, "daemon");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.stop();
        try (host;
                listener) {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
