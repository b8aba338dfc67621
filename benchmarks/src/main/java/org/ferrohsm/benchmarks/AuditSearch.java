// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditSettings;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.log.LogKey;
import org.ferrohsm.audit.log.StoreSource;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditOrigin;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;

/**
 * Fills a log with a year of records, and compares the processor time of a search by key and month with that of a full scan.
 * Arguments: a folder that is empty or from an earlier run, and the number of records. Fails if the results differ, or
 * a search with empty caches costs more than a hundredth.
 */
public final class AuditSearch {
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long MARCH = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
    private static final long APRIL = Instant.parse("2026-04-01T00:00:00Z").toEpochMilli();
    private static final UUID TOKEN = new UUID(1, 1);
    private static final int KEYS = 1000;
    private static final int LEASES_PER_COMMIT = 2048;
    private static final int REQUIRED_FACTOR = 100;
    private static final String LABEL = "key-7";

    private final TokenStore store;
    private final AuditSettings settings;
    private final AtomicLong written = new AtomicLong();

    private AuditSearch(TokenStore store, Path folder, long records) {
        this.store = store;
        long step = Duration.ofDays(365).toMillis() / records;
        Clock clock =
                ((InstantSource) () -> Instant.ofEpochMilli(START + written.get() * step)).withZone(ZoneOffset.UTC);
        SecureRandom random = new SecureRandom();
        settings = new AuditSettings(
                new LogKey(SecretBytes.adopt(new byte[32])),
                new AuditOrigin("node-1", new UUID(2, 2), "bench"),
                clock,
                System::nanoTime,
                random,
                folder,
                FailureLog.NONE);
    }

    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]).toAbsolutePath();
        long records = Long.parseLong(arguments[1]);
        boolean passed;
        try (TokenStore store = Stores.open("sqlite:" + folder.resolve("store.db"))) {
            passed = new AuditSearch(store, folder, records).run(records);
        }
        System.exit(passed ? 0 : 1);
    }

    private boolean run(long records) {
        if (store.read(StoreReader::lastAudit).isEmpty()) {
            measure("filling", () -> fill(records));
        }
        measure("indexing", this::index);
        Measured scan = measure("full scan", this::scan);
        // The first also pays for loading and compiling the code, which a daemon does once.
        Measured first = measure("first search", () -> search(open()));
        EventLog events = open();
        Measured uncached = measure("empty caches", () -> search(events));
        Measured again = measure("full caches", () -> search(events));

        boolean same = Stream.of(first, uncached, again).allMatch(search -> search.records.equals(scan.records));
        System.out.printf(
                "%,d records found, %s; the scan costs %d, %d and %d times as much%n",
                scan.records.size(),
                same ? "the same each time" : "NOT THE SAME",
                scan.nanos / first.nanos,
                scan.nanos / uncached.nanos,
                scan.nanos / again.nanos);
        return same && !scan.records.isEmpty() && uncached.nanos * REQUIRED_FACTOR <= scan.nanos;
    }

    private record Measured(Set<Long> records, long nanos) {}

    private static Measured measure(String name, Supplier<Set<Long>> work) {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Set<Long> records = work.get();
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
        System.out.printf("%-14s %8.3f s of processor time%n", name, nanos / 1e9);
        return new Measured(records, nanos);
    }

    /** Has nothing in its caches. */
    private EventLog open() {
        return EventLog.of(store, new LogEntries(settings.key(), settings.random()));
    }

    /** Leases of 20 clients on keys that are chosen at random, so that nearly every block has the wanted key. */
    private Set<Long> fill(long records) {
        SplittableRandom random = new SplittableRandom(1);
        try (AuditLog log = AuditLog.open(store, settings)) {
            log.onRecord(event -> written.incrementAndGet());
            long next = KEYS
                    + log.append(IntStream.range(0, KEYS)
                            .mapToObj(key -> event(AuditAction.KEY_GENERATE, key, 0)
                                    .label("key-" + key)
                                    .build())
                            .toList());
            while (next < records) {
                List<AuditEvent> batch = new ArrayList<>();
                for (int lease = 0; lease < LEASES_PER_COMMIT && next < records; lease++, next += 2) {
                    int key = random.nextInt(KEYS);
                    int client = random.nextInt(20);
                    // Without a label, which is the harder case.
                    batch.add(event(AuditAction.KEY_USE_OPEN, key, client)
                            .detail("operation", "SIGN")
                            .detail("uses", 100_000)
                            .detail("seconds", 60)
                            .build());
                    batch.add(event(AuditAction.KEY_USE_CLOSE, key, client)
                            .detail("operation", "SIGN")
                            .detail("lease", next)
                            .detail("uses", 1 + random.nextInt(500))
                            .detail("failures", 0)
                            .build());
                }
                log.append(batch);
            }
        }
        return Set.of();
    }

    private static AuditEvent.Builder event(AuditAction action, int key, int client) {
        return AuditEvent.of(action)
                .actor(new Actor("uid:990", 812, "client:app-" + client, "serve"))
                .session(client)
                .token(TOKEN)
                .object(new UUID(3, key), 1)
                .mechanism(Ckm.CKM_ECDSA);
    }

    private Set<Long> index() {
        EventLog events = open();
        long blocks = 0;
        while (events.indexMore()) {
            blocks++;
        }
        System.out.printf("%,d blocks%n", blocks);
        return Set.of();
    }

    /** Reads every record once, without any of the search's code. */
    private Set<Long> scan() {
        Set<UUID> keys = new HashSet<>();
        Set<Long> found = new HashSet<>();
        try (StoreSource source = new StoreSource(store, null)) {
            for (AuditRow row = source.next(); row != null; row = source.next()) {
                AuditRecord record = AuditRecord.parse(row.record());
                AuditEvent event = record.event();
                if (LABEL.equals(event.detail().get("label"))) {
                    keys.add(event.object());
                }
                boolean matches = event.is(AuditAction.KEY_USE_CLOSE)
                        ? found.contains(event.number("lease").orElseThrow())
                        : keys.contains(event.object()) && record.wallMillis() >= MARCH && record.wallMillis() < APRIL;
                if (matches) {
                    found.add(row.seq());
                }
            }
        }
        return found;
    }

    private static Set<Long> search(EventLog events) {
        EventFilter filter = EventFilter.ALL.withToken(TOKEN).withKey(LABEL).withPeriod(MARCH, APRIL);
        Set<Long> found = new HashSet<>();
        Optional<Long> cursor = Optional.of(0L);
        while (cursor.isPresent()) {
            EventPage page = events.search(filter, cursor.get(), 1000, false);
            page.events()
                    .forEach(event -> event.records()
                            .forEach(record -> found.add(record.info().seq())));
            cursor = page.next();
        }
        return found;
    }
}
