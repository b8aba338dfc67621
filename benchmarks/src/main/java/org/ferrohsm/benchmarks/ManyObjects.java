// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * A token with very many objects: {@code fill FOLDER COUNT} makes one, {@code ask FOLDER COUNT} measures in a process of its
 * own how long it takes to open, to find an object and to read it, and what memory that takes.
 */
public final class ManyObjects {
    private static final int BATCH = 1000;
    private static final int QUESTIONS = 20_000;
    private static final int WARM_UP_PASSES = 5;
    private static final int PASSES = 9;
    private static final double MICROS = 1e3;
    private static final double MILLIS = 1e6;

    private ManyObjects() {}

    /** The part, the store's folder, the number of objects, and optionally another store's URL. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[1]);
        int count = Integer.parseInt(arguments[2]);
        Map<String, String> settings = arguments.length > 3 ? Map.of("store", arguments[3]) : Map.of();
        if (arguments[0].equals("fill")) {
            fill(folder, settings, count);
        } else {
            ask(folder, settings, count);
        }
    }

    private static byte[] id(int number) {
        return ("object-" + Integer.toString(100_000_000 + number).substring(1)).getBytes(StandardCharsets.US_ASCII);
    }

    private static Template byId(int number) {
        return Template.builder().put(Cka.CKA_ID, id(number)).build();
    }

    /** Private secret keys in transactions of a thousand, as an import would make them. */
    static void fill(Path folder, Map<String, String> settings, int count) {
        try (OpenToken token = new OpenToken(folder, settings, true)) {
            Template template = Template.builder()
                    .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                    .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                    .put(Cka.CKA_TOKEN, true)
                    .put(Cka.CKA_PRIVATE, true)
                    .put(Cka.CKA_VALUE, new byte[32])
                    .build();
            TokenAccess access = token.session.access();
            long handle = token.hsm.objects().create(token.session, template);
            AttributeSet like = access.open(handle, Fault.OBJECT_HANDLE_INVALID).attributes();
            HsmObject[] batch = new HsmObject[Math.min(BATCH, count)];
            for (int made = 0; made < count; made += BATCH) {
                for (int i = 0; i < batch.length; i++) {
                    batch[i] = object(like, made + i);
                }
                AuditEvent.Builder event = AuditEvent.of(AuditAction.OBJECT_CREATE)
                        .actor("benchmark")
                        .session(token.session.handle())
                        .object(batch[batch.length - 1].id(), 1);
                access.writer().insert(access.keys(), event, batch);
                Arrays.stream(batch).forEach(HsmObject::close);
            }
        }
    }

    private static HsmObject object(AttributeSet like, int number) {
        UUID identity = new UUID(0x4000L, 0x8000000000000000L | number);
        AttributeSet attributes = like.toBuilder()
                .put(Cka.CKA_ID, id(number))
                .put(Cka.CKA_LABEL, id(number))
                .put(Cka.CKA_UNIQUE_ID, identity.toString().getBytes(StandardCharsets.US_ASCII))
                .build();
        return new HsmObject(
                identity, 1, attributes, SecretAttributes.of(Cka.CKA_VALUE, SecretBytes.adopt(new byte[32])));
    }

    private static void ask(Path folder, Map<String, String> settings, int count) throws IOException {
        long start = System.nanoTime();
        try (OpenToken token = new OpenToken(folder, settings, false)) {
            print("open the store and log in", System.nanoTime() - start, MILLIS, "ms");
            start = System.nanoTime();
            find(token, count / 2);
            print("the first search after the login", System.nanoTime() - start, MILLIS, "ms");
            Random random = new Random(1);
            each(token.hsm, "a search by CKA_ID", () -> find(token, random.nextInt(count)));
            Runnable read =
                    () -> token.hsm.objects().read(token.session, find(token, random.nextInt(count)), Cka.CKA_LABEL);
            print("a search and an attribute of what it finds", meanNanos(token.hsm, read), MICROS, "us");
            memory("memory of the process at most");
            start = System.nanoTime();
            int listed = token.hsm.objects().search(token.session, Template.EMPTY).length;
            print("a search for all", System.nanoTime() - start, MILLIS, "ms");

            start = System.nanoTime();
            long verified = token.hsm.health().tokens().get(0).objects();
            if (verified != count + 1) {
                throw new IllegalStateException("Verified " + verified + " objects, and found " + listed);
            }
            print("verifying all", System.nanoTime() - start, MILLIS, "ms");
            start = System.nanoTime();
            UUID id = token.session.access().token();
            token.hsm.store().read(tx -> {
                tx.findObjects(id, Map.of(), 0, BATCH).forEach(found -> tx.object(id, found.id()));
                return true;
            });
            print("    with a query for each, estimated", (System.nanoTime() - start) / BATCH * verified, MILLIS, "ms");
            memory("memory of the process at most, then");
        }
    }

    /** Prints the median pass, because a virtual machine's speed changes from one second to the next. */
    private static void each(HsmRuntime hsm, String what, Runnable question) {
        long[] means = new long[WARM_UP_PASSES + PASSES];
        Arrays.setAll(means, pass -> meanNanos(hsm, question));
        long[] warm = Arrays.stream(means).skip(WARM_UP_PASSES).sorted().toArray();
        print(what, warm[PASSES / 2], MICROS, "us");
        print("    in the fastest pass", warm[0], MICROS, "us");
        print("    in the slowest pass", warm[PASSES - 1], MICROS, "us");
    }

    private static long meanNanos(HsmRuntime hsm, Runnable question) {
        long start = System.nanoTime();
        for (int i = 0; i < QUESTIONS; i++) {
            hsm.beginCall();
            question.run();
            hsm.endCall();
        }
        return (System.nanoTime() - start) / QUESTIONS;
    }

    private static long find(OpenToken token, int number) {
        return token.hsm.objects().search(token.session, byId(number))[0];
    }

    private static void print(String what, long value, double unit, String name) {
        System.out.printf(Locale.ROOT, "%-48s %,12.2f %s%n", what, value / unit, name);
    }

    private static void memory(String what) throws IOException {
        String line = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(text -> text.startsWith("VmHWM:"))
                .findFirst()
                .orElseThrow();
        print(what, Long.parseLong(line.replaceAll("\\D", "")), 1024, "MiB");
    }
}
