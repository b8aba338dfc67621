// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditTailTest {
    @TempDir
    Path folder;

    private final TokenStore store = Stores.open("memory:");
    private AuditLog log;
    private Checkpoints checkpoints;

    @BeforeEach
    void open() {
        AuditSettings settings = AuditFixture.settings(folder);
        log = AuditLog.open(store, settings);
        checkpoints = new Checkpoints(store, log, settings, new Engines(), (tx, note) -> {});
    }

    @AfterEach
    void close() {
        log.close();
        store.close();
    }

    private static AuditEvent change(UUID token, long number) {
        return AuditEvent.of(AuditAction.POLICY_CHANGE)
                .token(token)
                .stateRoot(AuditFixture.hash(1))
                .detail(TokenSummary.CHANGE, number)
                .build();
    }

    private long lastChange(TokenStore from, AuditTail tail) {
        return from.read(tx -> tail.of(tx, AuditFixture.TOKEN)).change();
    }

    @Test
    void a_new_process_reads_no_record_that_a_checkpoint_covers_however_many_tokens_there_are() {
        log.append(change(AuditFixture.TOKEN, 1));
        log.append(IntStream.range(0, 1000)
                .mapToObj(i -> change(new UUID(1, i), 7))
                .toList());
        checkpoints.make();
        long uncovered = log.append(AuditFixture.login());
        ReadCountingStore counted = new ReadCountingStore(store);
        assertEquals(1, lastChange(counted, new AuditTail(log)));
        assertEquals(uncovered, counted.lowestRead());
    }

    @Test
    void an_old_or_damaged_summary_does_not_hide_a_change() {
        log.append(change(AuditFixture.TOKEN, 1));
        checkpoints.make();
        byte[] old = store.read(tx -> tx.entry(Scopes.STORE, "audit.summary")).orElseThrow();
        log.append(change(AuditFixture.TOKEN, 2));
        checkpoints.make();
        for (byte[] summary : List.of(old, new byte[40])) {
            store.write(tx -> {
                tx.putEntry(Scopes.STORE, "audit.summary", summary);
                return true;
            });
            assertEquals(2, lastChange(store, new AuditTail(log)));
        }
    }

    @Test
    void a_deleted_record_does_not_make_a_token_look_ungoverned() {
        log.append(change(AuditFixture.TOKEN, 1));
        long after = log.append(AuditFixture.login());
        store.write(tx -> {
            tx.dropAudit(after);
            Segments.setFirst(tx, after);
            return true;
        });
        assertEquals(
                Fault.DEVICE_ERROR,
                assertThrows(HsmException.class, () -> lastChange(store, new AuditTail(log)))
                        .fault());
    }

    @Test
    void a_change_that_was_rolled_back_is_forgotten() {
        AuditTail tail = new AuditTail(log);
        assertThrows(
                IllegalStateException.class,
                () -> store.write(tx -> {
                    log.append(tx, change(AuditFixture.TOKEN, 1));
                    assertEquals(1, lastChange(store, tail));
                    throw new IllegalStateException("roll back");
                }));
        log.append(List.of(AuditFixture.login(), AuditFixture.login()));
        assertEquals(0, lastChange(store, tail));
    }
}
