// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.failure.BoundedFailureLog;
import org.ferrohsm.bridge.DebugLog;
import org.ferrohsm.bridge.limit.Users;
import org.ferrohsm.bridge.platform.Accounts;
import org.ferrohsm.bridge.platform.ClientStream;
import org.ferrohsm.bridge.platform.Hardening;
import org.ferrohsm.bridge.platform.LibC;
import org.ferrohsm.bridge.platform.Listener;
import org.ferrohsm.bridge.platform.ServiceManager;
import org.ferrohsm.bridge.platform.SubordinateIds;
import org.ferrohsm.bridge.platform.UnixListener;
import org.ferrohsm.core.boot.DaemonSettings;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.JarDigests;
import org.ferrohsm.core.boot.SealMonitor;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RememberedPins;
import org.ferrohsm.crypto.engine.FipsModule;
import org.ferrohsm.crypto.engine.Preload;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;
import org.jspecify.annotations.Nullable;

/** {@code ferrohsm daemon}: holds a store open and serves it over a Unix socket until SIGTERM or SIGINT. */
public final class Daemon {
    /** Tells the library that Java could start (pkcs11-native/src/daemonlog.c). */
    static final String CANNOT_SERVE = "cannot serve: ";

    private static final int USAGE = 2;
    private static final int FAILED = 1;
    private static final int INHERITED = 3;

    private static final String HELP = """
            Usage: ferrohsm daemon [--config FILE] [--store URL] [--socket PATH] [--status | --stop]
            Serves the tokens of a store to programs with libferrohsm-pkcs11.so or p11-kit-client.so over a Unix socket.
            Runs in the foreground until SIGTERM; SIGHUP makes it read its configuration again. See docs/operate/daemon.md.
            --status shows where this user's programs find the tokens, and which private daemon serves them.
            --stop stops the private daemons that this user's programs have started for the store.
            """;
    private static final Map<String, String> OPTIONS = Map.of(
            "--config", "FERROHSM_CONF",
            "--store", "FERROHSM_STORE",
            "--socket", "FERROHSM_SOCKET");

    private final Map<String, String> environment;
    private final ServerLog log;
    private final BoundedFailureLog failures;
    private final DebugLog debug;
    /** The socket of a private daemon, null for any other. */
    private final @Nullable Path privateSocket;

    /** On Windows and macOS, a private daemon has this in place of {@link #libc}. */
    private final @Nullable PrivateStart start;

    private final @Nullable LibC libc;
    private final ServiceManager manager;

    Daemon(
            Map<String, String> environment,
            @Nullable Path privateSocket,
            @Nullable PrivateStart start,
            PrintStream log) {
        this.environment = environment;
        this.privateSocket = privateSocket;
        this.start = start;
        this.libc = start == null ? LibC.load() : null;
        this.log = new ServerLog(environment, log, privateSocket == null ? Long.MAX_VALUE : ServerLog.PRIVATE_BYTES);
        this.failures = new BoundedFailureLog(this.log, System::nanoTime);
        this.debug = DebugLog.ofDaemon(environment, this.log::say, failures);
        this.manager = new ServiceManager(libc, environment);
    }

    /** Runs the daemon. Only the library uses {@code --private ADDRESS}, which serves until the daemon is idle. */
    public static void main(String[] arguments) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        String address = null;
        String action = "";
        for (int i = 0; i < arguments.length; i++) {
            String variable = OPTIONS.get(arguments[i]);
            if (arguments[i].equals("--help") || arguments[i].equals("-h")) {
                System.out.print(HELP);
                return;
            } else if (arguments[i].equals("--stop") || arguments[i].equals("--status")) {
                action = arguments[i];
            } else if (arguments[i].equals("--private") && i + 1 < arguments.length) {
                address = arguments[++i];
            } else if (variable != null && i + 1 < arguments.length) {
                environment.put(variable, arguments[++i]);
            } else {
                end(
                        USAGE,
                        System.err,
                        "unknown or incomplete option: " + arguments[i] + "; see `ferrohsm daemon --help`");
            }
        }
        if (action.isEmpty() && address == null) {
            Host.refusal(Feature.DAEMON).ifPresent(why -> end(USAGE, System.err, why));
        }
        try {
            switch (action) {
                case "--stop" -> {
                    int ended = new PrivateDaemons().stop(HsmConfig.load(environment));
                    System.out.println(
                            switch (ended) {
                                case 0 -> "No private daemon serves this store.";
                                case 1 -> "Stopped the private daemon.";
                                default -> "Stopped " + ended + " private daemons.";
                            });
                }
                case "--status" -> {
                    StatusReport report = new StatusReport(environment, new PrivateDaemons());
                    report.lines().forEach(System.out::println);
                    if (report.isBroken()) {
                        System.exit(FAILED);
                    }
                }
                default -> {
                    if (address == null || Host.isLinux()) {
                        new Daemon(environment, address == null ? null : Path.of(address), null, System.err).run();
                    } else {
                        new PrivateStart(address, environment).serve();
                    }
                }
            }
        } catch (IOException | HsmException e) {
            end(FAILED, System.err, (address == null ? "" : CANNOT_SERVE) + e.getMessage());
        }
    }

    private static void end(int code, PrintStream stream, String why) {
        stream.println("ferrohsm: " + why);
        System.exit(code);
    }

    /** Serves until it is stopped. Java itself prints no exception from here on, because it would include the message. */
    void run() throws IOException {
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> failures.unexpected("the thread " + thread.getName(), failure));
        try {
            serve();
        } catch (HsmException e) {
            throw debug.withErrorId("the daemon", e);
        } catch (RuntimeException | Error e) {
            log.say("the daemon has ended after " + failures.unexpected("the daemon", e));
            System.exit(FAILED);
        }
    }

    private void serve() throws IOException {
        Preload.start();
        List<String> refused = libc == null ? List.of() : new Hardening(libc).apply();
        HsmConfig config =
                (isForFolders() ? HsmConfig.ofFreeSlot() : HsmConfig.load(environment)).withFailureLog(failures);
        if (privateSocket == null) {
            requireIntactJars();
        } else {
            log.copyTracesTo(new TraceFiles(privateSocket, isForFolders() ? DropInStore.SCHEME : config.store()));
        }
        CountDownLatch closed = new CountDownLatch(1);
        PrivateDaemon privateDaemon = null;
        try (HsmHost host = privateSocket == null
                        ? HsmHost.start(config, log::say, System::nanoTime)
                        : HsmHost.open(config);
                Listener listener = listener(config)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> finish(listener, closed), "shutdown"));
            host.whenOpen(this::watchEngines);
            host.whenOpen(runtime -> runtime.auditLog().onStop(log::say));
            if (privateSocket != null) {
                String starter = environment.getOrDefault("FERROHSM_STARTED_BY", "its user");
                privateDaemon = new PrivateDaemon(privateSocket, config, isForFolders(), starter, log);
                servePrivately(privateDaemon, host, listener);
                return;
            }
            Connection.Surroundings around = surroundings(host, ApplicationListener.NONE, config.daemon());
            Server server = new Server(listener, new Accounts(libc), config.daemon(), around);
            host.whenOpen(runtime -> runtime.servedBy(server::settings));
            // Before announcing readiness, because an unhandled SIGHUP would end the process.
            boolean reloads = HangUp.on(() -> reload(server));
            refused.forEach(log::say);
            IneffectiveSetting.ofDaemon(config.values()).forEach(setting -> log.say(setting.toString()));
            log.say("serving " + config.store() + " at " + listener);
            if (!reloads) {
                log.say("this Java runtime cannot handle SIGHUP: restart the daemon to change its configuration");
            }
            manager.notify("READY=1");
            watchSeals(host);
            server.run();
        } catch (RuntimeException | Error e) {
            // The trace must be written before a private daemon removes its folder.
            debug.dropped("the daemon", e);
            throw e;
        } finally {
            failures.close();
            if (privateDaemon != null) {
                privateDaemon.leave();
            }
            closed.countDown();
        }
    }

    /** Whether the drop-in for SoftHSM2 has started it, for all token folders of its user. */
    private boolean isForFolders() {
        return privateSocket != null && DropInStore.SCHEME.equals(environment.get("FERROHSM_STORE"));
    }

    private Connection.Surroundings surroundings(HsmHost host, ApplicationListener listener, DaemonSettings settings) {
        Users users = new Users(
                settings, new SubordinateIds(Path.of("/etc/subuid"), new Accounts(libc))::owner, System::nanoTime);
        return Connection.Surroundings.of(host, listener, users, debug, log, System::nanoTime);
    }

    /** A private daemon skips this, because a program is waiting for it. */
    private static void requireIntactJars() throws IOException {
        Optional<String> problem = JarDigests.ofInstallation().flatMap(JarDigests::problem);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    /** The machine's daemon starts a FIPS module now, so that its first client neither waits for it nor finds it broken. */
    private void watchEngines(HsmRuntime runtime) {
        runtime.engines().errorState().reportTo(log::say);
        FipsModule module = runtime.engines().module();
        if (module != null && privateSocket == null) {
            module.provider();
            log.say("the engine is " + module.name()
                    + module.certificate()
                            .map(number -> ", which has CMVP certificate " + number)
                            .orElse(", which is not a validated version"));
        }
    }

    /** A daemon whose store is not open counts as started: systemd would otherwise kill it before people can unseal it. */
    private void watchSeals(HsmHost host) {
        if (host.isSealed()) {
            boolean isAway = host.awaitsStore();
            announce(isAway ? "waiting for its store to open" : "sealed");
            host.whenOpen(runtime -> announce(isAway ? "ready" : "unsealed"));
        }
        new SealMonitor(host, log::say).start();
    }

    private void announce(String state) {
        log.say("the daemon is " + state);
        try {
            manager.notify("STATUS=" + state);
        } catch (IOException e) {
            log.detail(String.valueOf(e.getMessage()));
        }
    }

    /** A private daemon serves only its user and root, regardless of daemon.allow. */
    private void servePrivately(PrivateDaemon privateDaemon, HsmHost host, Listener listener) {
        DaemonSettings settings = host.config().privateDaemon();
        Accounts accounts = new Accounts(libc);
        PrivateStore store = new PrivateStore(host, isForFolders() ? new FolderApplications() : null);
        Connection.Surroundings around = surroundings(host, store, settings);
        Server server = new Server(listener, accounts, settings, around, privateDaemon::isCurrent, ClientStream::peer);
        rememberPins(host, store);
        privateDaemon.watch(server, store, listener);
        WarmUp warmUp = new WarmUp(store, around, accounts.own());
        store.atFirstProgram(warmUp::start);
        server.run();
        warmUp.stop();
    }

    private void rememberPins(HsmHost host, PrivateStore store) {
        HsmConfig config = host.config();
        if (config.pinRemembering().isZero() || libc == null) {
            return;
        }
        ByteBuffer page = new Hardening(libc).lockedPage().orElse(null);
        if (page == null) {
            log.say("cannot lock a page of memory, so every login hashes its PIN: raise the limit of `ulimit -l`");
            return;
        }
        store.rememberPinsIn(new RememberedPins(
                page,
                config.pinRemembering(),
                libc::bootNanos,
                host.runtime().engines().random()));
    }

    private Listener listener(HsmConfig config) throws IOException {
        if (libc == null) {
            return Objects.requireNonNull(start).listen();
        }
        OptionalInt given = privateSocket != null ? OptionalInt.of(INHERITED) : manager.socket();
        return given.isPresent()
                ? UnixListener.inherited(libc, given.getAsInt())
                : UnixListener.bind(libc, config.daemon().socket());
    }

    private void reload(Server server) {
        try {
            manager.notify("RELOADING=1\nMONOTONIC_USEC=" + TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
            change(server);
            // Even after a failed reload: systemd blocks later ones until it gets this.
            manager.notify("READY=1");
        } catch (IOException e) {
            log.detail(String.valueOf(e.getMessage()));
        }
    }

    private void change(Server server) {
        try {
            server.change(HsmConfig.load(environment).daemon());
            log.say(
                    "reloaded the configuration; changes to the store, the socket or the limits for each user need a restart");
        } catch (HsmException e) {
            log.say("kept the old configuration: " + e.getMessage());
        }
    }

    /** On SIGTERM: the JVM waits for this thread, and this thread for the store to be closed. */
    private void finish(Listener listener, CountDownLatch closed) {
        try {
            manager.notify("STOPPING=1");
        } catch (IOException e) {
            log.detail(String.valueOf(e.getMessage()));
        }
        listener.stop();
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
