// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.ferrohsm.interop.fixture.Programs;
import org.ferrohsm.store.fixture.PostgresServer;
import org.jspecify.annotations.Nullable;

/** What the scenarios of a run share: faults.c, a SoftHSM2 token to import, a worker that is not killed, and a PostgreSQL server if wanted. */
final class Testbed {
    /** The files are renamed because an import follows their order. */
    private static final String SETUP = """
        cc -std=c23 -D_GNU_SOURCE -Wall -Wextra -Werror -shared -fPIC -I"$2/include" -I"$2/include/linux" "$1" -o faults.so -largon2 -ldl
        chmod a+rx . faults.so
        mkdir softhsm
        echo "directories.tokendir = $PWD/softhsm" >softhsm.conf
        export SOFTHSM2_CONF=softhsm.conf
        softhsm2-util --init-token --free --label crash --so-pin $3 --pin $3
        for i in $(seq $4); do
            pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin $3 --keygen --key-type AES:32 --private --label aes$i
            (cd softhsm/* && mv ./*-*.object $i.object)
        done
        """;

    final WorkerProcess checker;

    private final Path folder;
    private final Trigger serverDisk;
    private final @Nullable PostgresServer server;
    private int scenarios;

    Testbed(Path temporary, boolean onPostgres) throws IOException {
        folder = temporary.toRealPath();
        Programs.run(
                        folder,
                        System.getenv(),
                        List.of(
                                "sh",
                                "-ec",
                                SETUP,
                                "sh",
                                Path.of("src/test/c/faults.c").toAbsolutePath().toString(),
                                System.getProperty("java.home"),
                                Operations.OLD_PIN,
                                Integer.toString(Step.IMPORTED)))
                .succeeded();
        serverDisk = new Trigger(folder.resolve("trigger"), Path.of("/"));
        Files.setPosixFilePermissions(folder.resolve("trigger"), PosixFilePermissions.fromString("rw-rw-rw-"));
        server = onPostgres ? PostgresServer.shared().copy("""
            printf '%%s\\n' max_connections=800 autovacuum=off recovery_init_sync_method=syncfs >>data/postgresql.conf
            export LD_PRELOAD='%1$s/faults.so' FAULTS_TRIGGER='%1$s/trigger'
            """.formatted(folder)) : null;
        checker = newWorker();
    }

    WorkerProcess newWorker() throws IOException {
        return new WorkerProcess(folder.resolve("faults.so"), folder);
    }

    /** A PostgreSQL store is copied to SQLite and back. */
    Scenario newScenario() throws IOException {
        Path home = folder.resolve("home" + ++scenarios);
        List<String> stores = Stream.of("first", "copy", "back", "restored")
                .map(name -> server == null || name.equals("copy")
                        ? "sqlite:" + home.resolve(name + ".db")
                        : server.newStore())
                .toList();
        return new Scenario(home, scenarios % 2 == 0 ? "lease" : "per-use", stores);
    }

    /** The trigger for the disk that holds a scenario's store. */
    Trigger disk(Scenario scenario) {
        return server == null ? scenario.trigger : serverDisk;
    }

    /** PostgreSQL restarts if it cannot write its log. */
    void awaitServer() {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (server != null) {
            try {
                server.sql("SELECT pg_sleep(0.2)");
                return;
            } catch (IllegalStateException e) {
                assertTrue(System.nanoTime() < deadline, e.getMessage());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }

    void close() throws InterruptedException {
        checker.kill();
        if (server != null) {
            server.close();
        }
    }
}
