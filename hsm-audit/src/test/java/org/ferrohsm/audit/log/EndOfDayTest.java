// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static org.ferrohsm.audit.log.AuditFixture.leaseKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What ends with a day or a tally, although the settings allow a lease of a year. */
class EndOfDayTest {
    private TalliedLog log;
    private UsageLeases leases;

    @BeforeEach
    void open(@TempDir Path folder) {
        log = new TalliedLog(folder);
        leases = new UsageLeases(
                log.logs.get(0), new LeaseTerms(1000, Duration.ofDays(365).toSeconds()), log.time.nanos());
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void a_lease_ends_at_midnight() {
        leases.acquire(leaseKey(1)).used();
        log.jump(Duration.ofHours(16).minusMillis(1));
        leases.acquire(leaseKey(1)).used();
        log.jump(Duration.ofMillis(1));
        leases.acquire(leaseKey(1)).used();
        leases.closeAll();
        assertEquals(List.of(2L, 1L), closedUses());
    }

    @Test
    void a_use_that_goes_on_for_days_has_a_lease_on_each_and_counts_once() {
        Lease use = leases.acquire(leaseKey(1));
        log.days(1);
        use.goOn();
        use.goOn();
        log.days(1);
        use.used();
        leases.closeAll();
        assertEquals(List.of(1L, 0L, 0L), closedUses());
    }

    @Test
    void a_tally_of_another_node_ends_a_lease() {
        leases.acquire(leaseKey(1)).used();
        log.checkpoint();
        leases.closeTallied(log.nodes.get(0)::untallied);
        assertEquals(List.of(), closedUses());

        log.nodes.get(1).tally();
        leases.closeTallied(log.nodes.get(0)::untallied);
        assertEquals(List.of(1L), closedUses());
    }

    @Test
    void an_idle_log_is_due_for_one_checkpoint_after_midnight() {
        log.checkpoint();
        log.jump(Duration.ofHours(15));
        assertFalse(log.nodes.get(0).isDue());
        log.jump(Duration.ofHours(1));
        assertTrue(log.nodes.get(0).isDue());
        log.checkpoint();
        log.jump(Duration.ofHours(1));
        assertFalse(log.nodes.get(0).isDue());
    }

    @Test
    void a_tally_vouches_for_leases_only_if_no_earlier_release_has_run_since_it_began() {
        for (int day = 0; day < 6; day++) {
            log.checkpoint();
            if (day == 2) {
                saveTreeAsAnEarlierRelease();
            }
            log.days(1);
        }
        assertEquals(
                List.of(1L, 2L, 1L, 1L, 2L),
                records(AuditAction.TALLY).stream()
                        .map(record -> record.event().number(Tally.VERSION).orElse(1))
                        .toList());
    }

    private void saveTreeAsAnEarlierRelease() {
        StoreEntry<RecordFields> entry = LogSealer.withFields(EntryKind.LOG_TREE.inStore());
        AuditSettings settings = AuditFixture.settings(Path.of(""));
        var id = log.logs.get(0).id();
        log.store.write(tx -> {
            RecordFields saved = entry.get(tx, settings.sealer(id)).orElseThrow();
            RecordFields older = new RecordFields();
            IntStream.of(1, 2, 5, 6, 7, 8).forEach(field -> older.put(field, saved.number(field)));
            IntStream.of(3, 4).forEach(field -> older.put(field, saved.anyBytes(field)));
            entry.put(tx, settings.sealer(id), older);
            return true;
        });
    }

    private List<Long> closedUses() {
        return records(AuditAction.KEY_USE_CLOSE).stream()
                .map(record -> record.event().number("uses").orElseThrow())
                .toList();
    }

    private List<AuditRecord> records(AuditAction action) {
        return AuditFixture.records(log.store).stream()
                .filter(record -> record.event().is(action))
                .toList();
    }
}
