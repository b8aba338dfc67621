// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ferrohsm.bridge.DebugLog;
import org.ferrohsm.bridge.limit.Users;
import org.ferrohsm.bridge.platform.Accounts;
import org.ferrohsm.bridge.platform.ClientStream;
import org.ferrohsm.bridge.platform.LibC;
import org.ferrohsm.bridge.platform.Peer;
import org.ferrohsm.bridge.platform.UnixListener;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.secret.SecretBytes;

/** A daemon in this JVM, in a folder of a test. */
final class RunningServer implements AutoCloseable {
    final Path socket;
    final HsmHost host;
    final Connection.Surroundings around;
    private final Queue<Peer> nextPeers = new ConcurrentLinkedQueue<>();
    private final UnixListener listener;
    private final Server server;
    private final Thread thread;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    RunningServer(Path folder, String... settings) throws IOException {
        this(folder, System::nanoTime, settings);
    }

    /** The same with another clock for what clients may take. */
    RunningServer(Path folder, LongSupplier nanoTime, String... settings) throws IOException {
        this(folder, nanoTime, HsmHost::open, settings);
    }

    /** The same with another store, which may be sealed. */
    RunningServer(Path folder, LongSupplier nanoTime, Function<HsmConfig, HsmHost> opener, String... settings)
            throws IOException {
        socket = folder.resolve("run/daemon.sock");
        Path configuration = Files.writeString(
                folder.resolve("ferrohsm.conf"),
                "pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\npin.argon2.lanes = 1\n"
                        + String.join("\n", settings));
        Map<String, String> environment = Map.of(
                "HOME", folder.toString(),
                "FERROHSM_CONF", configuration.toString(),
                "FERROHSM_STORE", "memory:",
                "FERROHSM_SOCKET", socket.toString(),
                "FERROHSM_DEBUG", "1");
        HsmConfig config = HsmConfig.load(environment);
        LibC libc = LibC.load();
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        host = opener.apply(config);
        SecretBytes pin = SecretBytes.adopt("so-1234".getBytes(StandardCharsets.UTF_8));
        host.whenOpen(runtime -> runtime.slots().initToken(runtime.newApplication("the test"), 0, pin, "served"));
        listener = UnixListener.bind(libc, config.daemon().socket());
        Users users = new Users(config.daemon(), uid -> uid, nanoTime);
        around = Connection.Surroundings.of(
                host,
                ApplicationListener.NONE,
                users,
                new DebugLog(environment, stream),
                new ServerLog(environment, stream),
                nanoTime);
        server = new Server(listener, new Accounts(libc), config.daemon(), around, () -> true, this::peer);
        thread = new Thread(server::run, "server");
        thread.start();
    }

    Client connect() throws IOException {
        return new Client(socket);
    }

    /** Connects as another user, which a thread of this JVM cannot really be. */
    Client connectAs(long uid) throws IOException {
        nextPeers.add(new Peer(4711, uid, Set.of()));
        return connect();
    }

    private Peer peer(ClientStream stream) throws IOException {
        Peer next = nextPeers.poll();
        return next != null ? next : stream.peer();
    }

    /** What went to stderr so far. */
    String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    /** Ends it as SIGTERM does, and waits until it has. */
    void stop() {
        listener.stop();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        stop();
        listener.close();
        host.close();
    }
}
