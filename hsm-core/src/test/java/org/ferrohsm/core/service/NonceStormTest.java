// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.service.ProtectedText.Way;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes that are killed, ended and started again use one key at once, and go on with it in a copy of the store and in a
 * restored backup. {@code make nonces} has 8 of them protect 10,000 texts each.
 */
@Tag("one-jdk")
@Tag("slow")
class NonceStormTest {
    /** How many texts each process protects in the long form; 0 for the short one, in which one alone is a real process. */
    private static final int LONG = Integer.getInteger("ferrohsm.nonces", 0);

    private static final int TEXTS = LONG == 0 ? 600 : LONG;
    private static final int PROCESSES = LONG == 0 ? 3 : 8;

    /** How often each process is begun in the first store: the first time and every second one after that it is killed. */
    private static final int STARTS = LONG == 0 ? 2 : 6;

    @TempDir
    Path folder;

    /** A process that is begun again and again. */
    private record Worker(Path store, Path records, int number) {}

    @Test
    @SuppressWarnings("SystemOut")
    void no_nonce_protects_two_texts_under_one_key_whatever_happens_to_processes_and_stores() throws Exception {
        Path first = Files.createDirectory(folder.resolve("first"));
        Path copy = folder.resolve("copy");
        Path restored = Files.createDirectory(folder.resolve("restored"));
        Path backup = folder.resolve("all.backup");
        try (HsmFixture fixture = NonceChild.open(first)) {
            NonceChild.makeTokenAndKeys(fixture, Profile.DEFAULT);
            fixture.hsm.backups().create(fixture.application, backup, (done, total) -> {});
        }
        List<Worker> workers = new ArrayList<>();
        for (int i = 0; i < PROCESSES; i++) {
            workers.add(new Worker(first, folder.resolve("records-" + i), i));
        }
        int refused = together(workers, NonceStormTest::storm);
        Path old = folder.resolve("old");
        for (Worker worker : workers) {
            Files.write(
                    old, Files.readAllBytes(worker.records()), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        copyAll(first, copy);
        restore(backup, first, restored);
        int replayed = together(workers, worker -> goOn(worker, copy, restored, old));

        List<ProtectedText> texts = new ArrayList<>();
        for (Worker worker : workers) {
            texts.addAll(ProtectedText.of(worker.records()));
        }
        System.out.printf("nonces: %d texts, %d and %d refused%n", texts.size(), refused, replayed);
        assertNoneTwice(texts);
        assertEquals(PROCESSES * TEXTS, texts.size());
        assertNotEquals(0, refused, "the programs brought no nonce twice");
        assertNotEquals(0, replayed, "the programs brought no older nonce");
    }

    private static void assertNoneTwice(List<ProtectedText> texts) {
        Set<ByteBuffer> nonces = new HashSet<>();
        Set<ByteBuffer> beginnings = new HashSet<>();
        for (ProtectedText text : texts) {
            byte key = (byte) (text.way() == Way.CHACHA ? 1 : 0);
            assertTrue(nonces.add(joined(key, text.nonce())), () -> text + " is not the first");
            assertTrue(
                    beginnings.add(joined(text.way().code, text.beginning())),
                    () -> text + " begins as another text does");
        }
    }

    private static ByteBuffer joined(byte first, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put(first).put(rest).flip();
    }

    private interface Course {
        int run(Worker worker) throws Exception;
    }

    /** Gives how often the token refused a nonce, as far as those told it that were not killed. */
    private static int together(List<Worker> workers, Course course) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(workers.size());
        try {
            List<Callable<Integer>> courses = new ArrayList<>();
            workers.forEach(worker -> courses.add(() -> course.run(worker)));
            int refused = 0;
            for (Future<Integer> each : pool.invokeAll(courses)) {
                refused += each.get();
            }
            return refused;
        } finally {
            pool.shutdownNow();
        }
    }

    /** Half of the texts, in the first store. */
    private static int storm(Worker worker) throws IOException, InterruptedException {
        Random random = new Random(worker.number());
        int refused = 0;
        int before = 0;
        for (int start = 1; start <= STARTS; start++) {
            int wanted = TEXTS / 2 * start / STARTS;
            boolean killed = start % 2 == 1 && (LONG != 0 || worker.number() == 0);
            refused += killed
                    ? killed(worker, wanted, before + 1 + random.nextInt(wanted - before - 1))
                    : run(worker, worker.store(), wanted, null);
            before = wanted;
        }
        return refused;
    }

    /**
     * The other half. The first process goes on in the copy and brings the nonces of before, the second in the restored store,
     * which knows none that programs have brought, and all others where they were.
     */
    private static int goOn(Worker worker, Path copy, Path restored, Path old)
            throws IOException, InterruptedException {
        return switch (worker.number()) {
            case 0 -> run(worker, copy, TEXTS, old);
            case 1 -> run(worker, restored, TEXTS, Path.of("none"));
            default -> run(worker, worker.store(), TEXTS, null);
        };
    }

    /** Lets it work until there are so many records; gives what was refused. */
    private static int run(Worker worker, Path store, int wanted, @Nullable Path old)
            throws IOException, InterruptedException {
        if (LONG == 0) {
            return NonceChild.protect(store, worker.records(), wanted, worker.number(), old, got -> {});
        }
        Process child = start(worker, store, wanted, old);
        int refused = listen(child, Integer.MAX_VALUE);
        assertEquals(0, child.waitFor());
        return refused;
    }

    /** Kills it at a record. */
    private static int killed(Worker worker, int wanted, int at) throws IOException, InterruptedException {
        Process child = start(worker, worker.store(), wanted, null);
        int refused = listen(child, at);
        child.waitFor();
        return refused;
    }

    private static Process start(Worker worker, Path store, int wanted, @Nullable Path old) throws IOException {
        List<String> line = new ArrayList<>(List.of(
                store.toString(),
                worker.records().toString(),
                Integer.toString(wanted),
                Integer.toString(worker.number())));
        if (old != null) {
            line.add(old.toString());
        }
        return ChildJvm.start(NonceChild.class, line.toArray(String[]::new));
    }

    private static int listen(Process child, int killedAt) throws IOException {
        int refused = 0;
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(child.getInputStream(), US_ASCII))) {
            for (String said = lines.readLine(); said != null; said = lines.readLine()) {
                int number = Integer.parseInt(said.substring(said.indexOf(' ') + 1));
                if (said.startsWith("refused")) {
                    refused = number;
                } else if (number >= killedAt) {
                    child.toHandle().destroyForcibly();
                }
            }
        }
        return refused;
    }

    private static void copyAll(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static HsmConfig config(Path home) {
        return HsmConfig.load(Map.of("HOME", home.toString(), "FERROHSM_STORE", "sqlite:" + home.resolve("store.db")));
    }

    private static void restore(Path backup, Path from, Path to) throws IOException {
        Path seal = config(to).sealKeyFile();
        Files.createDirectories(Objects.requireNonNull(seal.getParent()));
        Files.copy(config(from).sealKeyFile(), seal, StandardCopyOption.COPY_ATTRIBUTES);
        new HsmRestore(config(to), "test").restore(backup, (done, total) -> {});
    }
}
