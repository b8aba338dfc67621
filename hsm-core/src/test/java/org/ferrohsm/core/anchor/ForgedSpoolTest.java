// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.entry.EntryKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever writes to the store cannot keep checkpoints from an anchor unnoticed. */
class ForgedSpoolTest {
    @TempDir
    Path folder;

    private AnchoredLog log;
    private Path file;
    private String name;

    @BeforeEach
    void open() {
        file = folder.resolve("anchor");
        log = new AnchoredLog(folder, "file:" + file);
        log.grow(3);
        log.deliver();
        name = log.anchoring.statuses().get(0).name();
    }

    @AfterEach
    void close() {
        log.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # first, next, size of the checkpoint that the anchor is said to have
            4294967296, 0, 4294967296
            0, 4294967296, 0
            0, 5, 0
            7, 7, 4294967296
            """)
    void a_forged_state_does_not_keep_the_newest_checkpoint_from_the_anchor(long first, long next, long kept)
            throws IOException {
        SignedNote newest = log.grow(3);
        RecordFields state = new RecordFields();
        state.put(1, first);
        state.put(2, next);
        state.put(3, 0);
        state.put(4, kept);
        state.put(5, new byte[kept == 0 ? 0 : 32]);
        state.put(6, 0);
        log.store.write(tx -> {
            tx.putEntry(Scopes.STORE, EntryKind.ANCHOR_STATE.entryName(name), state.encode());
            return true;
        });

        try (Anchoring restarted = log.again()) {
            restarted.deliver();
        }

        assertTrue(Files.readString(file).contains(newest.format()));
    }

    @Test
    void an_anchor_that_gets_no_checkpoints_is_not_compared_again_and_again() {
        Instant before = Instant.now();
        log.log.append(AuditEvent.of(AuditAction.LOGIN).build());
        log.daysAhead = 4;

        log.deliver();

        assertTrue(log.anchoring.lastCompared(name).orElseThrow().isBefore(before.plus(Duration.ofDays(1))));
    }
}
