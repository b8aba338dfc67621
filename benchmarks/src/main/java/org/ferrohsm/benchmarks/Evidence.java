// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.embedded.LocalCryptoki;

/** Times {@code compliance collect} against the two commands that read the same: {@code audit verify} and {@code key list}. */
public final class Evidence {
    private static final int BATCH = 500;
    private static final int KEYS = 1000;
    private static final int ROUNDS = 2;
    private static final String PIN = "benchmark-1234";

    private final String command;
    private final Path folder;
    private final Map<String, String> environment;

    private Evidence(String command, Path folder) {
        this.command = command;
        this.folder = folder;
        this.environment = Map.of(
                "HOME",
                folder.toString(),
                "FERROHSM_STORE",
                "sqlite:" + folder.resolve("store.db"),
                "FERROHSM_MODE",
                "embedded",
                "FERROHSM_JAVA_OPTIONS",
                "-Xmx160m",
                "PIN",
                PIN);
    }

    /** Takes the command {@code ferrohsm}, a scratch folder and the number of records. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new Evidence(arguments[0], Path.of(arguments[1])).measure(Integer.parseInt(arguments[2]));
    }

    private void measure(int records) throws IOException, InterruptedException {
        seconds("token init --label bench --so-pin env:PIN --pin env:PIN");
        fill(records);
        double reading = Double.MAX_VALUE;
        double collecting = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            reading = Math.min(reading, seconds("audit verify") + seconds("key list --pin env:PIN"));
            collecting = Math.min(collecting, seconds("compliance collect --pin env:PIN --out " + round + ".zip"));
        }
        double checking = seconds("compliance check 0.zip --checkpoint-keys log.keys");
        System.out.printf(
                Locale.ROOT,
                """
                | %,d records and %,d keys, in a heap of 160 MiB | measured |
                |---|---|
                | `compliance collect`, to `audit verify` plus `key list` | %.2f (%.1f s to %.1f s) |
                | `compliance check`, for %.1f MB | %.1f s |
                """,
                records,
                KEYS,
                collecting / reading,
                collecting,
                reading,
                Files.size(folder.resolve("0.zip")) / 1e6,
                checking);
    }

    /** Signatures, and in each batch some failed logins, which the archive lists one by one. */
    private void fill(int records) throws IOException {
        HsmConfig config = HsmConfig.load(environment);
        UUID token;
        try (Cryptoki hsm = new LocalCryptoki(config, "benchmark");
                SecretBytes pin = SecretBytes.copyOf(PIN.getBytes(UTF_8))) {
            Session session = hsm.open(0);
            session.login(pin);
            token = hsm.administration().tokens().id(session.handle());
            for (int key = 0; key < KEYS; key++) {
                session.generate(
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_LABEL, "key-" + key)
                                .put(Cka.CKA_VALUE_LEN, 32)
                                .build());
            }
        }
        Actor actor = new Actor("uid:1000", 4711, "alice", "pkcs11 pkcs11-tool");
        List<AuditEvent> batch = new ArrayList<>(Collections.nCopies(
                BATCH / 100,
                AuditEvent.of(AuditAction.LOGIN)
                        .actor(actor)
                        .token(token)
                        .failed(Fault.PIN_INCORRECT)
                        .build()));
        batch.addAll(Collections.nCopies(
                BATCH - batch.size(),
                AuditEvent.of(AuditAction.SIGN)
                        .actor(actor)
                        .token(token)
                        .object(UUID.randomUUID(), 1)
                        .mechanism(Ckm.CKM_ECDSA)
                        .label("web")
                        .build()));
        try (HsmRuntime hsm = HsmRuntime.open(config)) {
            for (int written = 0; written < records; written += BATCH) {
                hsm.auditLog().append(batch);
            }
            hsm.checkpoints().make();
            Files.write(
                    folder.resolve("log.keys"),
                    hsm.checkpoints().publicKeys().stream().map(NoteKey::text).toList());
        }
    }

    private double seconds(String line) throws IOException, InterruptedException {
        ProcessBuilder process = new ProcessBuilder(
                        Stream.concat(Stream.of(command), Arrays.stream(line.split(" ", -1)))
                                .toList())
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        process.environment().keySet().removeIf(name -> name.startsWith("XDG_") || name.equals("FERROHSM_CONF"));
        process.environment().putAll(environment);
        long start = System.nanoTime();
        if (process.start().waitFor() != 0) {
            throw new IllegalStateException("ferrohsm " + line + " has failed");
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
