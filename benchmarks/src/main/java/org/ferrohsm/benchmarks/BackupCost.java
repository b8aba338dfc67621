// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;

/**
 * What continuous backups cost, in processor time of all threads. Two copies of one store take turns, and one of them has {@code
 * backup.to}. Each signature gets a record of its own, which is the worst case.
 */
public final class BackupCost {
    private static final int WARM_UP_TURNS = 5;
    private static final int TURNS = 11;
    private static final int SIGNATURES = 300;
    private static final int KEYS = 50;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private BackupCost() {}

    /** A folder, and the numbers of keys. */
    public static void main(String[] arguments) throws IOException {
        for (int i = 1; i < arguments.length; i++) {
            measure(Files.createDirectories(Path.of(arguments[0], arguments[i])), Integer.parseInt(arguments[i]));
        }
    }

    private static void measure(Path folder, int keys) throws IOException {
        ManyObjects.fill(folder, Map.of(), keys);
        Path copy = Files.copy(folder.resolve("store.db"), folder.resolve("copy.db"));
        Path place = folder.resolve("place");
        try (OpenToken without = new OpenToken(folder, Map.of("audit.mode", "per-use"), false);
                OpenToken with = new OpenToken(
                        folder,
                        Map.of("audit.mode", "per-use", "store", "sqlite:" + copy, "backup.to", place.toString()),
                        false)) {
            save(with);
            with.hsm.continuousBackups().flush();
            System.out.printf(Locale.ROOT, "%,d keys%n", keys);
            newKey(with);
            newKey(with);
            System.out.printf(Locale.ROOT, "  the increment of a new key has %,d bytes%n", lastIncrement(place));
            Map<OpenToken, Long> signers = Map.of(without, without.p256(), with, with.p256());
            compare("a signature", SIGNATURES, without, with, token -> sign(token, signers.getOrDefault(token, 0L)));
            compare("a new AES key", KEYS, without, with, BackupCost::newKey);
        }
    }

    private static void sign(OpenToken token, long key) {
        token.hsm.crypto().signInit(token.session, MechanismCall.of(Ckm.CKM_ECDSA), key);
        token.hsm.crypto().sign(token.session, new byte[32], Output.UNLIMITED);
    }

    private static void newKey(OpenToken token) {
        token.hsm
                .keys()
                .generate(
                        token.session,
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_VALUE_LEN, 32)
                                .build());
        save(token);
    }

    private static void save(OpenToken token) {
        ContinuousBackups backups = token.hsm.continuousBackups();
        if (backups.isOn() && !backups.await(backups.position(), PATIENCE)) {
            throw new IllegalStateException(backups.whyUnsaved());
        }
    }

    private static long lastIncrement(Path place) throws IOException {
        try (Stream<Path> files = Files.walk(place)) {
            return Files.size(files.filter(file -> file.toString().endsWith(".increment"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow());
        }
    }

    /** Prints the median turn, because a virtual machine's speed changes from one second to the next. */
    private static void compare(String what, int times, OpenToken without, OpenToken with, Consumer<OpenToken> work) {
        double[] ratios = new double[WARM_UP_TURNS + TURNS];
        Arrays.setAll(ratios, turn -> (double) nanos(with, times, work) / nanos(without, times, work));
        double[] warm = Arrays.stream(ratios).skip(WARM_UP_TURNS).sorted().toArray();
        System.out.printf(
                Locale.ROOT,
                "  %s costs %.2f times as much (%.2f to %.2f)%n",
                what,
                warm[TURNS / 2],
                warm[0],
                warm[TURNS - 1]);
    }

    private static long nanos(OpenToken token, int times, Consumer<OpenToken> work) {
        long start = processorTime();
        for (int i = 0; i < times; i++) {
            work.accept(token);
        }
        save(token);
        return processorTime() - start;
    }

    private static long processorTime() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds())
                .map(id -> Math.max(0, threads.getThreadCpuTime(id)))
                .sum();
    }
}
