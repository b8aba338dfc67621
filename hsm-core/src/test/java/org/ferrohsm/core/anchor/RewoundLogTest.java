// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stops a running process because its log has gone back, and what must not. */
class RewoundLogTest {
    private static final AuditEvent USE = AuditEvent.of(AuditAction.SIGN).build();

    @TempDir
    Path folder;

    @Test
    void a_process_that_has_only_read_the_log_refuses_one_that_lacks_a_change_and_says_why() throws Exception {
        try (HsmFixture reader = new HsmFixture(folder, Map.of());
                HsmFixture writer = new HsmFixture(folder, Map.of());
                Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("store.db"));
                Statement sql = connection.createStatement()) {
            List<String> reasons = new CopyOnWriteArrayList<>();
            reader.hsm.auditLog().onStop(reasons::add);
            sql.execute("CREATE TEMP TABLE old AS SELECT * FROM entry WHERE name = 'audit.head'");
            long seq = writer.hsm
                    .auditLog()
                    .append(AuditEvent.of(AuditAction.PIN_SET).build());
            reader.hsm.checkpoints().isDue();
            sql.execute("BEGIN IMMEDIATE");
            sql.execute("REPLACE INTO entry SELECT * FROM old");
            sql.execute("DELETE FROM audit WHERE seq >= " + (seq - 1));
            sql.execute("COMMIT");

            assertStopped(() -> reader.hsm.auditLog().append(USE), "older copy");
            reader.hsm.histories().look(true);
            assertStopped(() -> reader.hsm.auditLog().append(USE), "no key works");
            reader.hsm.histories().look(true);
            assertEquals(
                    1,
                    reasons.stream()
                            .filter(reason -> reason.contains("store resume"))
                            .count(),
                    reasons::toString);
        }
    }

    @Test
    void neither_a_write_that_was_undone_nor_an_earlier_snapshot_is_a_rewind() {
        try (HsmFixture fixture = new HsmFixture(folder, Map.of())) {
            AuditLog log = fixture.hsm.auditLog();
            assertThrows(
                    IllegalStateException.class,
                    () -> fixture.hsm.store().write(tx -> {
                        log.append(tx, List.of(USE, USE, USE));
                        fixture.hsm.checkpoints().isDue();
                        throw new IllegalStateException();
                    }));
            log.append(USE);
            fixture.hsm.store().read(tx -> {
                tx.lastAudit();
                CompletableFuture.runAsync(() -> log.append(USE)).join();
                return fixture.hsm.checkpoints().isDue();
            });
            log.append(USE);
        }
    }

    @Test
    void a_contradiction_ends_the_uses_under_an_open_lease() throws Exception {
        Path anchor = folder.resolve("anchor");
        Map<String, String> settings = Map.of("audit.anchors", "file:" + anchor);
        SignedNote other = checkpointOfAnotherBranch(settings);
        Files.writeString(anchor, "");
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            Session session = fixture.login(fixture.newToken("second"));
            long key = GovernedToken.key(fixture, session, "key", "");
            GovernedToken.sign(fixture, session, key, "before");
            Files.writeString(anchor, other.format());
            fixture.hsm.anchoring().deliver();
            assertStopped(() -> GovernedToken.sign(fixture, session, key, "after"), "does not match");
        }
        Files.writeString(anchor, "");
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            assertStopped(() -> fixture.hsm.auditLog().append(USE), "history.md");
        }
        new HsmFixture(folder, Map.of()).close();
    }

    @Test
    void without_the_keys_of_the_log_nobody_stops_it_through_the_anchor_or_the_store() throws Exception {
        Path anchor = folder.resolve("anchor");
        Map<String, String> settings = Map.of("audit.anchors", "file:" + anchor);
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            SignedNote note = fixture.hsm.checkpoints().make();
            String name = fixture.hsm.anchoring().deliver().get(0).name();
            assertTrue(fixture.hsm.anchoring().lastCompared(name).isPresent());
            assertEquals(List.of(), fixture.hsm.config().anchorsElsewhere());
            String forged = note.format().replaceFirst("\n[0-9]+\n", "\n999\n");
            Files.writeString(anchor, note.format() + "\n" + forged);
            fixture.hsm.store().write(tx -> {
                tx.putEntry(
                        Scopes.STORE,
                        "audit.anchor." + name + ".contradiction",
                        forged.getBytes(StandardCharsets.UTF_8));
                return true;
            });
            fixture.hsm.anchoring().deliverInBackground();
            fixture.hsm.anchoring().deliver();
            fixture.hsm.auditLog().append(USE);
        }
        new HsmFixture(folder, settings).close();
    }

    @Test
    void a_store_whose_checkpoint_keys_were_removed_gets_no_new_ones_beside_an_anchor() {
        Map<String, String> settings = Map.of("audit.anchors", "file:" + folder.resolve("anchor"));
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            fixture.hsm.store().write(tx -> {
                tx.removeEntry(Scopes.STORE, "audit.signer");
                return true;
            });
        }
        assertStopped(() -> new HsmFixture(folder, settings).close(), "have been removed");
    }

    private SignedNote checkpointOfAnotherBranch(Map<String, String> settings) throws Exception {
        new HsmFixture(folder, settings).close();
        Path copy = Files.copy(folder.resolve("store.db"), folder.resolve("copy"));
        SignedNote note;
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            fixture.hsm.auditLog().append(USE);
            note = fixture.hsm.checkpoints().make();
        }
        Files.copy(copy, folder.resolve("store.db"), StandardCopyOption.REPLACE_EXISTING);
        return note;
    }

    private static void assertStopped(Runnable call, String reason) {
        HsmException refusal = assertThrows(HsmException.class, call::run);
        assertEquals(Fault.DEVICE_ERROR, refusal.fault());
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal::getMessage);
    }
}
