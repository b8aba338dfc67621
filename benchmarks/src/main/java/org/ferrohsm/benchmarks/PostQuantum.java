// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;

/** Post-quantum operations in a session against {@code openssl speed}, in turns and by processor time. Prints a Markdown table. */
final class PostQuantum {
    private static final int TURNS = 5;
    private static final long SECOND = 1_000_000_000;
    private static final int ROOM = 1 << 16;
    private static final byte[] DATA = new byte[32];

    /** {@code column} counts OpenSSL's figures: key pairs, then signing or encapsulation, then its reverse. */
    private record Operation(String name, int column, Runnable ours) {}

    private final String openssl;
    private final OpenToken token;

    private PostQuantum(String openssl, OpenToken token) {
        this.openssl = openssl;
        this.token = token;
    }

    /** The path of OpenSSL 3.5 or later. */
    public static void main(String[] arguments) throws IOException {
        try (OpenToken token = new OpenToken()) {
            PostQuantum bench = new PostQuantum(arguments[0], token);
            System.out.println("| operation | FerroHSM, a second | OpenSSL, a second | ratio |\n|---|---|---|---|");
            bench.compare("ML-KEM-768", bench.kem());
            bench.compare(
                    "ML-DSA-65", bench.signatures(Ckm.CKM_ML_DSA_KEY_PAIR_GEN, Ckp.CKP_ML_DSA_65, Ckm.CKM_ML_DSA));
            bench.compare(
                    "SLH-DSA-SHA2-128f",
                    bench.signatures(Ckm.CKM_SLH_DSA_KEY_PAIR_GEN, Ckp.CKP_SLH_DSA_SHA2_128F, Ckm.CKM_SLH_DSA));
        }
    }

    private KeyPairHandles pair(long generation, long parameterSet, long publicUse) {
        Template wanted = Template.builder()
                .put(Cka.CKA_PARAMETER_SET, parameterSet)
                .put(publicUse, true)
                .build();
        return token.hsm.keys().generatePair(token.session, MechanismCall.of(generation), wanted, Template.EMPTY);
    }

    private List<Operation> kem() {
        Template secret = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .build();
        Supplier<KeyPairHandles> generate =
                () -> pair(Ckm.CKM_ML_KEM_KEY_PAIR_GEN, Ckp.CKP_ML_KEM_768, Cka.CKA_ENCAPSULATE);
        KeyPairHandles recipient = generate.get();
        MechanismCall call = MechanismCall.of(Ckm.CKM_ML_KEM);
        byte[] ciphertext = Objects.requireNonNull(token.hsm
                .keys()
                .encapsulate(token.session, call, recipient.publicKey(), secret, ROOM)
                .ciphertext()
                .bytes());
        return List.of(
                new Operation("key pairs", 0, () -> {
                    KeyPairHandles made = generate.get();
                    destroy(made.publicKey());
                    destroy(made.privateKey());
                }),
                new Operation(
                        "encapsulations",
                        1,
                        () -> destroy(token.hsm
                                .keys()
                                .encapsulate(token.session, call, recipient.publicKey(), secret, ROOM)
                                .key())),
                new Operation(
                        "decapsulations",
                        2,
                        () -> destroy(token.hsm
                                .keys()
                                .decapsulate(token.session, call, recipient.privateKey(), secret, ciphertext))));
    }

    private void destroy(long object) {
        token.hsm.objects().destroy(token.session, object);
    }

    private List<Operation> signatures(long generation, long parameterSet, long mechanism) {
        KeyPairHandles keys = pair(generation, parameterSet, Cka.CKA_VERIFY);
        MechanismCall call = MechanismCall.of(mechanism);
        byte[] signature = sign(call, keys.privateKey());
        return List.of(
                new Operation("signatures", 1, () -> sign(call, keys.privateKey())),
                new Operation("verifications", 2, () -> {
                    token.hsm.crypto().verifyInit(token.session, call, keys.publicKey());
                    token.hsm.crypto().verify(token.session, DATA, signature);
                }));
    }

    private byte[] sign(MechanismCall call, long key) {
        token.hsm.crypto().signInit(token.session, call, key);
        return Objects.requireNonNull(
                token.hsm.crypto().sign(token.session, DATA, ROOM).bytes());
    }

    private void compare(String algorithm, List<Operation> operations) throws IOException {
        operations.forEach(warmUp -> rate(warmUp.ours, 4 * SECOND));
        double[][] ours = new double[operations.size()][TURNS];
        double[][] theirs = new double[operations.size()][TURNS];
        for (int turn = 0; turn < TURNS; turn++) {
            double[] figures = speed(algorithm);
            for (int i = 0; i < operations.size(); i++) {
                ours[i][turn] = rate(operations.get(i).ours, SECOND / 2);
                theirs[i][turn] = figures[operations.get(i).column];
            }
        }
        for (int i = 0; i < operations.size(); i++) {
            System.out.printf(
                    Locale.ROOT,
                    "| %s %s | %,.0f | %,.0f | %.2f |%n",
                    algorithm,
                    operations.get(i).name,
                    median(ours[i]),
                    median(theirs[i]),
                    median(ours[i]) / median(theirs[i]));
        }
    }

    private static double rate(Runnable operation, long nanos) {
        long begun = now();
        long done = 0;
        // Reading this clock is a system call, which would count against the fast operations.
        for (long batch = 1; now() - begun < nanos; done += batch, batch = 1 + done / 8) {
            for (long i = 0; i < batch; i++) {
                operation.run();
            }
        }
        return (double) done * SECOND / (now() - begun);
    }

    private static long now() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** Its last line is like "+F8:13:16570.0:28287.0:18200.0". */
    private double[] speed(String algorithm) throws IOException {
        Process process = new ProcessBuilder(openssl, "speed", "-seconds", "1", "-mr", algorithm)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return said.lines()
                .filter(line -> line.startsWith("+F"))
                .findFirst()
                .map(line -> Arrays.stream(line.split(":", -1))
                        .skip(2)
                        .mapToDouble(Double::parseDouble)
                        .toArray())
                .orElseThrow(() -> new IOException(openssl + " did not measure " + algorithm + ": " + said));
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
