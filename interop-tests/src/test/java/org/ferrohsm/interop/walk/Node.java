// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.ferrohsm.bridge.server.DaemonInThisJvm;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.Terminal;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.store.WriteCheck;
import org.ferrohsm.store.api.StoreLayer;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** A machine with a home folder and a configuration of its own. Its daemon and its command run in this JVM. */
public final class Node implements AutoCloseable {
    public static final String PIN = "24681357";
    public static final String SO_PIN = "97531864";

    private final Path home;
    private final Map<String, String> environment = new HashMap<>();
    private final AtomicReference<Runnable> beforeAnswering = new AtomicReference<>();
    private String store = "";
    private @Nullable DaemonInThisJvm daemon;
    private @Nullable HsmHost host;

    public Node(Path home, String store) {
        this.home = unchecked(() -> Files.createDirectories(home));
        environment.put("HOME", home.toString());
        environment.put("FERROHSM_CONF", file("ferrohsm.conf").toString());
        environment.put("PIN", PIN);
        environment.put("SO_PIN", SO_PIN);
        useStore(store);
    }

    /** For what fails only if the test itself is broken. */
    public static <T> T unchecked(Callable<T> work) {
        try {
            return work.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    public void useStore(String url) {
        store = url;
        write("ferrohsm.conf", """
                store = %s
                node = %s
                mode = daemon
                daemon.socket = %s
                pin.argon2.memory-kib = 19456
                pin.argon2.passes = 2
                pin.argon2.lanes = 1
                """.formatted(url, home.getFileName(), socket()).getBytes(UTF_8));
    }

    public String store() {
        return store;
    }

    public Path socket() {
        return file("run/daemon.sock");
    }

    public Path file(String name) {
        return home.resolve(name);
    }

    /** Writes a file that only its owner can read. */
    public Path write(String name, byte[] content) {
        return unchecked(() -> {
            Files.createDirectories(
                    file(name).getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            return Files.setPosixFilePermissions(
                    Files.write(file(name), content), PosixFilePermissions.fromString("rw-------"));
        });
    }

    /** The command's environment, which can be changed. */
    public Map<String, String> environment() {
        return environment;
    }

    /** Starts the daemon, which may be sealed. */
    public void start() {
        serve(HsmHost.start(config(), line -> {}, System::nanoTime));
    }

    /** Starts the daemon with another clock, and with something between the core and its store. */
    public void start(Clock clock, UnaryOperator<TokenStore> between) {
        Instant started = clock.instant();
        start(clock, () -> Duration.between(started, clock.instant()).toNanos(), between);
    }

    /** The same with a monotonic count that does not follow the clock. */
    public void start(Clock clock, LongSupplier nanos, UnaryOperator<TokenStore> between) {
        // HsmHost.open would write records with the machine's time.
        HsmHost host = unchecked(() -> {
            Constructor<HsmHost> unopened =
                    HsmHost.class.getDeclaredConstructor(HsmConfig.class, Consumer.class, LongSupplier.class);
            unopened.setAccessible(true);
            return unopened.newInstance(config(), (Consumer<String>) line -> {}, (LongSupplier) System::nanoTime);
        });
        HsmRuntime runtime = HsmRuntime.open(config(), clock, nanos);
        replace(StoreLayer.class, runtime.store().raw(), "raw", raw -> {
            TokenStore wrapped = between.apply((TokenStore) raw);
            replace(WriteCheck.class, runtime.writeCheck(), "store", same -> wrapped);
            return wrapped;
        });
        replace(HsmHost.class, host, "runtime", none -> runtime);
        serve(host);
    }

    /** No setting leads to another clock or to a store that fails, and the product should not have one. */
    private static void replace(Class<?> type, Object owner, String name, UnaryOperator<Object> change) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            field.set(owner, change.apply(field.get(owner)));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type + " has no field " + name, e);
        }
    }

    private HsmConfig config() {
        return TestTokens.withCheapPins(HsmConfig.load(environment));
    }

    /** Has the running daemon take itself for the machine's, under an account that a test cannot have. */
    public void pretendAccount(String account) {
        runtime().servedBy(runtime().config()::daemon);
        replace(HsmRuntime.class, runtime(), "protection", parts -> {
            replace(parts.getClass(), parts, "account", own -> account);
            return parts;
        });
    }

    public HsmRuntime runtime() {
        return Objects.requireNonNull(host).runtime();
    }

    /** Does to the running daemon what a wrong answer does. */
    public void failSelfTest() {
        runtime().engines().errorState().enter("ECDSA");
    }

    private void serve(HsmHost host) {
        this.host = host;
        daemon = unchecked(() -> DaemonInThisJvm.serve(host));
    }

    public boolean isRunning() {
        return daemon != null;
    }

    /** A new application of the daemon, for the caller to close. */
    public Cryptoki connect() {
        return new DaemonCryptoki(List.of(socket()), "test", "");
    }

    /** Runs {@code ferrohsm LINE}, in which each {@code {}} stands for a value. Every question is answered with yes. */
    public Answer run(String line, Object... values) {
        return watch(remark -> {}, line, values);
    }

    /** The same, and tells {@code reader} each of the command's remarks at the moment when it is printed. */
    public Answer watch(Consumer<String> reader, String line, Object... values) {
        String[] words = line.strip().split(" +");
        int next = 0;
        for (int i = 0; i < words.length; i++) {
            if (words[i].contains("{}")) {
                words[i] = words[i].replace("{}", values[next++].toString());
            }
        }
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter() {
            private int read;

            @Override
            public void flush() {
                String fresh = toString().substring(read);
                read += fresh.length();
                reader.accept(fresh);
            }
        };
        int code = Main.run(
                words, environment, new PrintWriter(out), new PrintWriter(err), new Agreeing(err, beforeAnswering));
        return new Answer(code == 0, code, out.toString(), err.toString() + out);
    }

    /** Has something else happen while the command's next question is on the screen. */
    public void duringNextQuestion(Runnable meanwhile) {
        beforeAnswering.set(meanwhile);
    }

    /** Runs the command with the user's PIN. */
    public Answer asUser(String line, Object... values) {
        return run(line + " --pin env:PIN", values);
    }

    public Answer asOfficer(String line, Object... values) {
        return run(line + " --so-pin env:SO_PIN", values);
    }

    /** Votes for every open request of the first token. */
    public void approveAll(ApproverKey key) {
        try (Cryptoki daemon = connect()) {
            GovernanceOperations governance = daemon.administration().governance();
            long session = daemon.open(0).handle();
            governance.requests(session).stream()
                    .map(RequestRecord::decode)
                    .map(RequestRecord::request)
                    .forEach(request -> governance.vote(
                            session,
                            request.id(),
                            Vote.cast(request.digest(), Verdict.APPROVE, key, request.decideBy() - 1)
                                    .encode()));
        }
    }

    /** Stops the daemon, if it runs. */
    public void stop() {
        DaemonInThisJvm running = daemon;
        daemon = null;
        try {
            if (running != null) {
                running.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        stop();
    }

    private record Agreeing(StringWriter screen, AtomicReference<Runnable> beforeAnswering) implements Terminal {
        @Override
        public Optional<char[]> secret(String prompt) {
            return Optional.empty();
        }

        @Override
        public Optional<String> line(String prompt) {
            screen.append(prompt).append('\n');
            Optional.ofNullable(beforeAnswering.getAndSet(null)).ifPresent(Runnable::run);
            return Optional.of("yes");
        }

        @Override
        public boolean isWatched() {
            return false;
        }
    }
}
