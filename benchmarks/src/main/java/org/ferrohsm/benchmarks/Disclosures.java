// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.disclosure.Disclosure;
import org.ferrohsm.audit.disclosure.ProofReader;
import org.ferrohsm.audit.disclosure.Summarizer;
import org.ferrohsm.audit.disclosure.Summary;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.KeyDetails;
import org.ferrohsm.audit.tally.Column;
import org.ferrohsm.audit.tally.Counter;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.crypto.engine.Engines;

/** The sizes and times of disclosures and summaries, for a long log and a short one of as many days. */
public final class Disclosures {
    private static final int DAYS = 90;
    private static final int BATCH = 500;
    private static final Counter APPROVED =
            Counter.parse("SIGN/release:approved").orElseThrow();
    private static final Counter FAILED = Counter.parse("LOGIN:failed").orElseThrow();

    private Disclosures() {}

    /** Takes a scratch folder and the number of records. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        int records = Integer.parseInt(arguments[1]);
        long small = summary(write(folder.resolve("short"), 1000), folder.resolve("short.summary"));
        HsmConfig config = write(folder.resolve("long"), records);
        long start = System.nanoTime();
        long large = summary(config, folder.resolve("long.summary"));
        double summarizing = secondsSince(start);
        System.out.println("| | measured |\n|---|---|");
        print("| size of the summary, to that of 1,000 records | %.2f (%d KB) |", (double) large / small, large / 1000);
        try (HsmAudit audit = HsmAudit.open(config)) {
            Path export = folder.resolve("export");
            Path disclosure = folder.resolve("disclosure");
            try (Writer out = Files.newBufferedWriter(export)) {
                audit.service().export(out);
            }
            start = System.nanoTime();
            try (Writer out = Files.newBufferedWriter(disclosure)) {
                Disclosure.write(
                        audit.service().readingAfter(List.of()),
                        Optional.empty(),
                        Optional.empty(),
                        Set.of(Column.WHAT),
                        List.of(),
                        out);
            }
            double disclosing = secondsSince(start);
            print(
                    "| size of a disclosure of `what`, to the export | %.2f |",
                    (double) Files.size(disclosure) / Files.size(export));
            List<NoteKey> keys = AuditEvidence.keys(folder.resolve("long/keys"));
            print(
                    "| making and checking the summary | %.1f s, %.1f s |",
                    summarizing, checking(folder.resolve("long.summary"), keys, Summary::check));
            print(
                    "| making and checking the disclosure | %.1f s, %.1f s |",
                    disclosing,
                    checking(disclosure, keys, in -> Disclosure.check(in, List.of(), 25, new SecureRandom())));
        }
    }

    private static HsmConfig write(Path home, int records) throws IOException {
        HsmConfig config =
                HsmConfig.load(Map.of("HOME", home.toString(), "FERROHSM_STORE", "sqlite:" + home.resolve("store.db")));
        AuditEvent signature = AuditEvent.of(AuditAction.SIGN)
                .actor(new Actor("uid:1000", 4711, "alice", "pkcs11 pkcs11-tool"))
                .session(20_015_998_343_868L)
                .token(UUID.randomUUID())
                .object(UUID.randomUUID(), 1)
                .mechanism(Ckm.CKM_ECDSA)
                .key(new KeyDetails("web", "servers"))
                .build();
        for (int day = DAYS; day > 0; day--) {
            try (HsmRuntime hsm = HsmRuntime.open(config, Clock.offset(Clock.systemUTC(), Duration.ofDays(-day)))) {
                for (int left = records / DAYS; left > 0; left -= BATCH) {
                    hsm.auditLog().append(Collections.nCopies(Math.min(left, BATCH), signature));
                }
                if (day == 1) {
                    hsm.checkpoints().tally();
                    Files.write(
                            home.resolve("keys"),
                            hsm.checkpoints().publicKeys().stream()
                                    .map(NoteKey::text)
                                    .toList());
                }
                hsm.checkpoints().make();
            }
        }
        return config;
    }

    private static long summary(HsmConfig config, Path file) throws IOException {
        try (HsmAudit audit = HsmAudit.open(config);
                Writer out = Files.newBufferedWriter(file)) {
            new Summarizer(
                            audit.service().readingAfter(List.of()),
                            Optional.empty(),
                            Optional.empty(),
                            List.of(),
                            new SecureRandom())
                    .write(List.of(APPROVED), Map.of(FAILED, 100L), out);
        }
        return Files.size(file);
    }

    private static double checking(Path file, List<NoteKey> keys, Consumer<ProofReader> check) throws IOException {
        long start = System.nanoTime();
        try (InputStream in = Files.newInputStream(file)) {
            check.accept(new ProofReader(file.toString(), in, new NoteVerifier(new Engines()), keys));
        }
        return secondsSince(start);
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
