// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import static org.ferrohsm.crypto.engine.Calls.bytes;
import static org.ferrohsm.crypto.engine.Calls.check;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** What the library must not do to its process: leave a secret in memory, or need more stack than the JVM guarantees. */
final class Traces {
    private static final int PIECE = 16;
    private static final MlKemEngine.Parameters KEM = MlKemEngine.Parameters.ML_KEM_1024;
    private static final MlDsaEngine.Parameters DSA = MlDsaEngine.Parameters.ML_DSA_87;
    private static final SlhDsaEngine.Parameters SLH = SlhDsaEngine.Parameters.SHA2_256F;

    private Traces() {}

    public static void main(String[] arguments) throws Exception {
        NativeEngine engine = NativeEngine.load();
        EncodedPair kem = engine.generate(KEM, bytes(64));
        byte[] ciphertext = bytes(KEM.ciphertextLength);
        byte[] mu = bytes(64);
        List<Supplier<byte[]>> uses = List.of(
                () -> inverted(engine.decapsulate(KEM, kem.privateKey(), ciphertext), 0),
                () -> inverted(
                        engine.encapsulate(KEM, kem.publicKey(), new byte[32]).secret(), 0),
                () -> {
                    byte[] key = engine.generate(DSA, new byte[32]).privateKey();
                    engine.sign(DSA, key, mu, new byte[32]);
                    // K, which seeds the nonces.
                    return inverted(key, 48);
                },
                () -> {
                    byte[] key = bytes(4 * SLH.n);
                    engine.sign(SLH, key, mu, mu, new byte[SLH.n]);
                    return inverted(key, 16);
                });
        // Each in a thread of its own, whose stack the search does not overwrite.
        for (Supplier<byte[]> use : uses) {
            check(!isInMemory(inThread(use)), "a secret stays in memory after use " + uses.indexOf(use));
        }
        for (Supplier<byte[]> use : uses) {
            inThread(() -> atEndOfStack(use));
        }
        byte[] kept = bytes(PIECE);
        check(isInMemory(inverted(kept.clone(), 0)) && kept.length > 0, "the search finds nothing");
    }

    private static byte[] inThread(Supplier<byte[]> use) throws Exception {
        FutureTask<byte[]> task = new FutureTask<>(use::get);
        new Thread(null, task, "use", 256 << 10).start();
        return task.get();
    }

    /** Runs at the greatest depth at which the JVM lets it. Native code that overflows the stack ends the process. */
    private static byte[] atEndOfStack(Supplier<byte[]> use) {
        try {
            return atEndOfStack(use);
        } catch (StackOverflowError e) {
            return use.get();
        }
    }

    /** A piece of the secret with its bits inverted, so that it is no copy. Wipes the secret. */
    private static byte[] inverted(byte[] secret, int from) {
        byte[] piece = new byte[PIECE];
        for (int i = 0; i < PIECE; i++) {
            piece[i] = (byte) ~secret[from + i];
        }
        Arrays.fill(secret, (byte) 0);
        return piece;
    }

    private static boolean isInMemory(byte[] inverted) throws IOException {
        byte[] part = new byte[1 << 18];
        try (RandomAccessFile memory = new RandomAccessFile("/proc/self/mem", "r")) {
            for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"))) {
                String[] fields = mapping.split("[- ]", 3);
                long end = fields[2].startsWith("rw-p") ? Long.parseLong(fields[1], 16) : 0;
                for (long at = end == 0 ? 0 : Long.parseLong(fields[0], 16);
                        at + PIECE < end;
                        at += part.length - PIECE) {
                    if (contains(part, read(memory, at, part, (int) Math.min(part.length, end - at)), inverted)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static int read(RandomAccessFile memory, long at, byte[] part, int length) {
        try {
            memory.seek(at);
            return memory.read(part, 0, length);
        } catch (IOException unmappedSince) {
            return 0;
        }
    }

    private static boolean contains(byte[] part, int length, byte[] inverted) {
        for (int at = 0; at + PIECE <= length; at++) {
            int same = 0;
            while (same < PIECE && part[at + same] == ~inverted[same]) {
                same++;
            }
            if (same == PIECE) {
                return true;
            }
        }
        return false;
    }
}
