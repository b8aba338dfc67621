// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.client.daemon.Program;
import org.ferrohsm.client.remote.RemoteTransport;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.fixture.ForwardingStore;

/** Two daemons on one store, each with a relay and a cable in front of it. The token has the keys web, web-aes and other. */
final class TwoNodes implements AutoCloseable {
    /** One node. */
    final class Member {
        final Node node;
        final Cable cable = new Cable(() -> service().relay().port());
        private volatile ServiceInThisJvm service;
        private volatile boolean cutOff;
        private final AtomicReference<Runnable> inNextCall = new AtomicReference<>();
        private volatile String frameOfCall = "";
        private volatile Duration skipped = Duration.ZERO;

        Member(String name) throws IOException {
            node = new Node(folder.resolve(name), "sqlite:" + folder.resolve("store/hsm.db"));
            Files.writeString(
                    node.file("ferrohsm.conf"),
                    """
                    serve.listen-remote = 127.0.0.1:0
                    serve.folder = %s
                    seal.key.file = %s
                    daemon.user.connections = 24
                    """.formatted(folder.resolve("tls"), folder.resolve("store/seal.key")),
                    StandardOpenOption.APPEND);
            node.start(Clock.systemUTC(), Unreliable::new);
            service = newService();
        }

        ServiceInThisJvm service() {
            return service;
        }

        void restartService() throws IOException {
            service.close();
            service = newService();
        }

        private ServiceInThisJvm newService() throws IOException {
            return new ServiceInThisJvm(
                    node.environment(), Clock.systemUTC(), () -> System.nanoTime() + skipped.toNanos());
        }

        /** Lets time pass for the service. */
        void skip(Duration time) {
            skipped = skipped.plus(time);
        }

        /** Restarts the daemon with one more setting, which lasts until the next restart. */
        void restartDaemon(String setting) throws IOException {
            Path file = node.file("ferrohsm.conf");
            String usual = Files.readString(file);
            node.close();
            Files.writeString(file, usual + setting);
            node.start(Clock.systemUTC(), Unreliable::new);
            Files.writeString(file, usual);
        }

        void loseDatabase(boolean lost) {
            cutOff = lost;
        }

        /** Runs this in the middle of a network client's next call, which waits for it. */
        void duringNextCall(Runnable work) {
            frameOfCall = "$Hold";
            inNextCall.set(work);
        }

        /** The same for the next use of a key by any program. */
        void duringNextUse(Runnable work) {
            frameOfCall = ".CryptoService";
            inNextCall.set(work);
        }

        private final class Unreliable extends ForwardingStore {
            Unreliable(TokenStore store) {
                super(store);
            }

            private void check() {
                Runnable work = inNextCall.get();
                if (work != null && isInCall() && inNextCall.compareAndSet(work, null)) {
                    work.run();
                }
                if (cutOff) {
                    throw new StoreException(StoreException.Kind.INACCESSIBLE, "the database is away", null);
                }
            }

            private boolean isInCall() {
                return StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getClassName().endsWith(frameOfCall)));
            }

            @Override
            public long revision() {
                check();
                return super.revision();
            }

            @Override
            public <T> T read(Function<? super StoreReader, T> work) {
                check();
                return super.read(work);
            }

            @Override
            public <T> T write(Function<? super StoreWriter, T> work) {
                check();
                return super.write(work);
            }
        }
    }

    private final Path folder;
    private final List<Cryptoki> clients = new ArrayList<>();
    final Member first;
    final Member second;

    TwoNodes(Path folder) throws IOException {
        this.folder = folder;
        first = new Member("n1");
        admin().run("token init --label acme --so-pin env:SO_PIN --pin env:PIN").succeeded();
        admin().asUser("key generate --type ec:P-256 --label web").succeeded();
        admin().asUser("key generate --type aes:256 --label web-aes").succeeded();
        admin().asUser("key generate --type ec:P-256 --label other").succeeded();
        second = new Member("n2");
    }

    Node admin() {
        return first.node;
    }

    Path certificate() {
        return folder.resolve("tls/tls.crt");
    }

    /** Adds a client of alice's for the keys web*, and gives its file. */
    Path enrol(String name, String rights) {
        admin().asOfficer("client add {} --owner alice --allow remote,{} --keys web*", name, rights)
                .succeeded();
        return newFile(name);
    }

    Path newFile(String name) {
        Path file =
                Node.unchecked(() -> Files.createTempDirectory(folder, name)).resolve(name + ".remote");
        admin().asOfficer(
                        "client remote {} --nodes {} --ca {} --out {}",
                        name,
                        "127.0.0.1:" + first.cable.port() + ",127.0.0.1:" + second.cable.port(),
                        certificate(),
                        file)
                .succeeded();
        return file;
    }

    Cryptoki client(Path file, Duration timeout) {
        Cryptoki client =
                new DaemonCryptoki(new RemoteTransport(file, timeout, new Program("test", ""), System::nanoTime));
        clients.add(client);
        return client;
    }

    /** Runs a program's first calls while only the first node can be reached. */
    <T> T onFirst(Callable<T> start) {
        first.cable.plugIn();
        second.cable.unplug();
        T started = Node.unchecked(start);
        second.cable.plugIn();
        return started;
    }

    /** Ends the clients and mends what a test has broken. */
    void reset() {
        clients.forEach(Cryptoki::close);
        clients.clear();
        for (Member member : List.of(first, second)) {
            member.cable.unplug();
            member.cable.plugIn();
            member.loseDatabase(false);
        }
    }

    @Override
    public void close() throws IOException {
        reset();
        for (Member member : List.of(first, second)) {
            member.cable.close();
            member.service.close();
            member.node.close();
        }
    }
}
