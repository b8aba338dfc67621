// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.boot.SteppedNode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.entry.EntryKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever writes to the store cannot keep checkpoints from an anchor unnoticed. */
class ForgedSpoolTest {
    @TempDir
    Path folder;

    private final SteppedTime time = new SteppedTime();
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

    @ParameterizedTest
    @ValueSource(strings = {"audit.checkpoint", "audit.first", "audit.anchor.NAME"})
    void a_damaged_entry_does_not_keep_the_newest_checkpoint_from_the_anchor(String entry) throws IOException {
        log.store.write(tx -> {
            tx.putEntry(Scopes.STORE, entry.replace("NAME", name), new byte[] {0, 0, 0, 1, 0, 0, 0, 0});
            return true;
        });

        SignedNote newest = log.grow(3);
        log.deliver();

        assertTrue(Files.readString(file).contains(newest.format()));
    }

    @Test
    void a_node_that_can_make_no_checkpoints_stops_after_a_minute_until_it_can() {
        try (SteppedNode node = anchoredNode()) {
            node.addCheckpoint();
            byte[] tree = node.replaceEntry("audit.tree", new byte[1]);
            node.stepAudit();
            time.passes(Duration.ofSeconds(59));
            node.stepAudit();
            node.addUse();

            time.passes(Duration.ofSeconds(1));
            node.stepAudit();
            assertFault(Fault.DEVICE_ERROR, node::addUse, "anchors get no checkpoints");

            node.replaceEntry("audit.tree", tree);
            node.stepAudit();
            node.addUse();
        }
    }

    @Test
    void a_full_disk_does_not_stop_a_node_whose_remedy_needs_records() {
        try (SteppedNode node = anchoredNode()) {
            node.anchoring().checkpointFailed(Fault.DEVICE_MEMORY.because("the disk is full"));
            time.passes(Duration.ofHours(1));
            node.anchoring().checkpointFailed(Fault.DEVICE_MEMORY.because("the disk is full"));

            assertDoesNotThrow(node::addUse);
        }
    }

    @Test
    void a_newer_record_in_place_of_the_first_does_not_put_checkpoints_off() throws SQLException {
        try (SteppedNode node = anchoredNode();
                Connection database = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("node/store.db"));
                Statement sql = database.createStatement()) {
            for (int round = 0; round < 5; round++) {
                node.addRecord();
                sql.execute(
                        "UPDATE audit SET record = (SELECT record FROM audit ORDER BY seq DESC LIMIT 1) WHERE seq = 0");
                node.stepAudit();
                time.passes(Duration.ofSeconds(40));
            }

            assertFault(Fault.DEVICE_ERROR, node::addUse, "anchors get no checkpoints");
        }
    }

    @Test
    void one_damaged_signature_does_not_hide_a_contradiction() throws IOException {
        StringBuilder note = new StringBuilder(log.checkpointOfAnotherBranch().format());
        int at = note.length() - 500;
        note.setCharAt(at, note.charAt(at) == 'A' ? 'B' : 'A');
        Files.writeString(file, note);

        log.fail();

        assertFalse(log.isRunning());
    }

    @Test
    void an_anchor_that_gets_no_checkpoints_is_not_compared_again_and_again() {
        Instant before = Instant.now();
        log.log.append(AuditEvent.of(AuditAction.LOGIN).build());
        log.daysAhead = 4;

        log.deliver();

        assertTrue(log.anchoring.lastCompared(name).orElseThrow().isBefore(before.plus(Duration.ofDays(1))));
    }

    private SteppedNode anchoredNode() {
        return new SteppedNode(
                folder.resolve("node"), Map.of("audit.anchors", "file:" + folder.resolve("other")), time);
    }
}
