// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static org.ferrohsm.core.fixture.BackedUpStore.key;
import static org.ferrohsm.core.fixture.BackedUpStore.login;
import static org.ferrohsm.core.fixture.BackedUpStore.objects;
import static org.ferrohsm.core.fixture.BackedUpStore.records;
import static org.ferrohsm.core.fixture.BackedUpStore.save;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.OtherHistory;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContinuousBackupsTest {
    @TempDir
    Path folder;

    private BackedUpStore store;

    @BeforeEach
    void makeStore() throws IOException {
        store = new BackedUpStore(folder);
    }

    @Test
    void one_chain_has_every_new_and_destroyed_key_in_order() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            Session session = login(fixture);
            key(fixture, session, "first");
            long second = key(fixture, session, "second");
            fixture.ecPair(session, "pair", true);
            save(fixture);
            fixture.hsm.objects().destroy(session, second);
            save(fixture);
            assertEquals(3, objects(fixture.hsm).size());
            assertEquals(objects(fixture.hsm), store.restoredObjects());
            assertEquals(1, store.chains().size());
        }
    }

    @Test
    void a_process_that_ends_has_sent_everything_and_the_next_continues_its_chain() throws IOException {
        store.openWithToken().close();
        store.addKey("first");
        store.addKey("second");
        assertEquals(2, store.restoredObjects().size());
        assertEquals(1, store.chains().size());
    }

    @Test
    void the_use_of_a_key_writes_no_note_and_a_store_without_the_setting_has_none() {
        store.settings.put("audit.mode", "per-use");
        try (HsmFixture fixture = store.openWithToken()) {
            Session session = login(fixture);
            long key = fixture.ecPair(session, "pair", true).privateKey();
            GovernedToken.sign(fixture, session, key, "first");
            fixture.hsm.continuousBackups().flush();
            byte[] journal = journal(fixture).orElseThrow();
            GovernedToken.sign(fixture, session, key, "second");
            assertArrayEquals(journal, journal(fixture).orElseThrow());
        }
        try (HsmFixture plain = new HsmFixture(folder)) {
            plain.newToken("token");
            assertEquals(List.of(), stateEntries(plain));
        }
    }

    private static Optional<byte[]> journal(HsmFixture fixture) {
        return fixture.hsm.store().read(tx -> tx.entry(Scopes.STORE, "audit.backup.journal"));
    }

    private static List<String> stateEntries(HsmFixture fixture) {
        return fixture.hsm.store().read(tx -> tx.entryNames(Scopes.STORE)).stream()
                .filter(name -> name.startsWith("audit.backup."))
                .toList();
    }

    @Test
    void a_process_without_the_setting_leaves_notes_and_only_a_daemon_removes_the_place() throws IOException {
        try (HsmFixture sender = store.openWithToken();
                HsmFixture other = new HsmFixture(store.home)) {
            key(other, login(other), "elsewhere");
            save(sender);
            assertEquals(1, store.restoredObjects().size());
            assertEquals(1, store.chains().size());
        }
        try (HsmFixture daemon = new HsmFixture(store.home)) {
            daemon.hsm.servedBy(daemon.hsm.config()::daemon);
            assertEquals(
                    List.of("added", "removed"),
                    records(daemon, AuditAction.BACKUP_PLACE).stream()
                            .map(event -> event.text("change").orElseThrow())
                            .toList());
        }
    }

    @Test
    void the_record_of_a_change_that_alters_no_row_needs_no_full_backup() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            key(fixture, login(fixture), "first");
            // The front of a shared key writes such a record for each dealing.
            fixture.hsm
                    .auditLog()
                    .append(AuditEvent.of(AuditAction.KEY_SHARE)
                            .object(objects(fixture.hsm).get(0), 1)
                            .build());
            save(fixture);
            assertEquals(1, store.chains().size());
        }
    }

    @Test
    void a_writer_that_leaves_no_notes_causes_a_full_backup() throws IOException {
        try (HsmFixture older = new HsmFixture(store.home);
                HsmFixture fixture = store.openWithToken()) {
            key(older, login(older), "unnoted");
            key(fixture, login(fixture), "noted");
            save(fixture);
            assertEquals(objects(fixture.hsm), store.restoredObjects());
            assertEquals(2, store.chains().size());
        }
    }

    @Test
    void an_empty_mount_point_gets_nothing_and_the_disk_gets_what_it_missed() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            ContinuousBackups backups = fixture.hsm.continuousBackups();
            store.unmount(fixture);
            key(fixture, login(fixture), "meanwhile");
            backups.flush();
            assertTrue(backups.hasUnsent());
            assertFalse(backups.isSaved(backups.position()));
            assertTrue(backups.whyUnsaved().contains("mount its disk"), backups.whyUnsaved());
            store.mount();
            save(fixture);
            backups.flush();
            assertEquals(Optional.empty(), backups.places().get(0).problem());
            assertEquals(1, failures(fixture).size());
            assertEquals(objects(fixture.hsm), store.restoredObjects());
            assertEquals(1, store.chains().size());
        }
    }

    @Test
    void any_one_place_saves_a_change() {
        store.settings.put("backup.to", folder.resolve("no/such/disk") + " " + store.place);
        try (HsmFixture fixture = store.openWithToken()) {
            fixture.hsm.continuousBackups().flush();
            assertFalse(fixture.hsm.continuousBackups().hasUnsent());
            assertEquals(
                    List.of(true, false),
                    fixture.hsm.continuousBackups().places().stream()
                            .map(place -> place.problem().isPresent())
                            .toList());
        }
    }

    private static List<String> failures(HsmFixture fixture) {
        return records(fixture, AuditAction.BACKUP_PLACE).stream()
                .flatMap(event -> event.text("reason").stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove the first", "change the last", "replay one"})
    void a_chain_that_somebody_has_touched_is_replaced(String move) throws IOException {
        store.openWithToken().close();
        store.addKey("first");
        List<ChainFile> files = store.files();
        ChainFile last = files.get(files.size() - 1);
        Path lastFile = store.place.resolve(last.name());
        switch (move) {
            case "remove the first" ->
                Files.delete(store.place.resolve(last.at(1).name()));
            case "change the last" -> Files.write(lastFile, new byte[(int) Files.size(lastFile)]);
            default ->
                Files.copy(
                        lastFile, store.place.resolve(last.at(last.number() + 1).name()));
        }
        try (HsmFixture fixture = store.open()) {
            key(fixture, login(fixture), "second");
            // Until the new chain has its first increment, a restore cannot know that the damaged one has nothing more.
            fixture.hsm.continuousBackups().flush();
            assertEquals(1, failures(fixture).size());
            assertEquals(objects(fixture.hsm), store.restoredObjects());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove the notes", "put the journal back", "remove the journal"})
    void the_administrator_of_the_database_cannot_keep_a_key_out_of_the_backup(String move) throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            Session session = login(fixture);
            store.unmount(fixture);
            byte[] journal = journal(fixture).orElseThrow();
            key(fixture, session, "hidden");
            fixture.hsm.continuousBackups().flush();
            List<String> notes = stateEntries(fixture).stream()
                    .filter(name -> name.contains(".note."))
                    .toList();
            store.tamper(tx -> {
                switch (move) {
                    case "remove the notes" -> notes.forEach(name -> tx.removeEntry(Scopes.STORE, name));
                    case "put the journal back" -> tx.putEntry(Scopes.STORE, "audit.backup.journal", journal);
                    default -> tx.removeEntry(Scopes.STORE, "audit.backup.journal");
                }
            });
            store.mount();
            save(fixture);
            assertEquals(objects(fixture.hsm), store.restoredObjects());
        }
    }

    @Test
    void the_administrator_of_the_database_cannot_hide_that_a_changed_pin_is_in_no_backup() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            ContinuousBackups backups = fixture.hsm.continuousBackups();
            Session session = login(fixture);
            save(fixture);
            store.unmount(fixture);
            byte[] journal = journal(fixture).orElseThrow();
            fixture.hsm.sessions().setPin(session, HsmFixture.pin(HsmFixture.PIN), HsmFixture.pin("another PIN"));
            backups.flush();
            store.tamper(tx -> tx.putEntry(Scopes.STORE, "audit.backup.journal", journal));
            assertTrue(backups.hasUnsent());
            store.mount();
            save(fixture);
            assertFalse(backups.hasUnsent());
            assertEquals(2, store.chains().size(), "only a full backup can have the PIN");
        }
    }

    @Test
    void a_key_whose_row_is_changed_before_it_is_sent_never_counts_as_saved() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            ContinuousBackups backups = fixture.hsm.continuousBackups();
            store.unmount(fixture);
            key(fixture, login(fixture), "spoilt");
            // Waits for the first attempt to fail, so that it cannot send the intact row after the mount.
            backups.flush();
            long position = backups.position();
            UUID id = objects(fixture.hsm).get(0);
            store.tamper(tx -> {
                ObjectRow row = tx.object(tx.tokens().get(0).id(), id).orElseThrow();
                tx.rewriteObject(
                        new ObjectRow(row.token(), id, row.version(), row.isPrivate(), new byte[99], row.indexes()));
            });
            store.mount();
            backups.flush();
            assertFalse(backups.isSaved(position));
            assertTrue(backups.whyUnsaved().contains("do not match"), backups.whyUnsaved());
            assertEquals(List.of(), store.restoredObjects());
        }
    }

    @Test
    void a_copy_of_the_store_begins_its_own_chain_and_never_deletes_the_other() throws IOException {
        store.settings.put("backup.days", "0");
        store.openWithToken().close();
        Path file = store.home.resolve("store.db");
        Path copy = Files.copy(file, folder.resolve("copy.db"));
        store.addKey("of the original");
        List<ChainFile> original = store.files();
        store.settings.put("store", "sqlite:" + copy);
        try (HsmFixture fixture = store.open()) {
            OtherHistory other = fixture.hsm.resuming().describe().orElseThrow();
            fixture.hsm
                    .resuming()
                    .resume(
                            Gate.requester(fixture.hsm.newApplication("test")),
                            other.id(),
                            OtherHistory.Choice.SET_ASIDE,
                            List.of());
            key(fixture, login(fixture), "of the copy");
            save(fixture);
            fixture.hsm.continuousBackups().flush();
            assertEquals(2, store.chains().size());
            assertTrue(store.files().containsAll(original));
            assertEquals(
                    List.of(original.get(0).log() + "/" + original.get(0).chain()),
                    fixture.hsm.histories().keptChains());
        }
    }

    private static String notices(HsmFixture fixture) {
        return fixture.hsm.continuousBackups().places().get(0).notices().toString();
    }

    @Test
    void a_chain_begins_each_day_of_changes_and_stays_for_the_days_of_retention() throws IOException {
        store.settings.put("backup.days", "2");
        store.openWithToken().close();
        store.addKey("first");
        Set<String> first = store.chains();
        store.later = Duration.ofDays(1);
        store.open().close();
        assertEquals(2, store.chains().size());
        store.later = Duration.ofDays(2);
        store.open().close();
        assertEquals(2, store.chains().size());
        store.later = Duration.ofDays(3);
        store.open().close();
        assertEquals(1, store.chains().size());
        assertNotEquals(first, store.chains());
        assertEquals(1, store.restoredObjects().size());
    }

    @Test
    void an_old_chain_stays_while_the_current_one_cannot_be_restored() throws IOException {
        store.openWithToken().close();
        store.addKey("first");
        List<ChainFile> old = store.files();
        store.later = Duration.ofDays(1);
        try (HsmFixture fixture = store.open()) {
            fixture.hsm.continuousBackups().flush();
            // The second chain gets a deletion that the log does not have.
            UUID key = objects(fixture.hsm).get(0);
            fixture.hsm.store().write(tx -> tx.deleteObject(tx.tokens().get(0).id(), key));
        }
        store.settings.put("backup.days", "0");
        store.later = Duration.ofHours(47);
        try (HsmFixture fixture = store.open()) {
            fixture.hsm.continuousBackups().flush();
            assertTrue(store.files().containsAll(old));
            // The notice has the whole cause, which is longer than a detail of an audit record, and the next step.
            assertTrue(
                    notices(fixture)
                            .matches(".*because a trial restore.*`ferrohsm key recover`.*`ferrohsm maintain`.*"),
                    notices(fixture));
        }
    }

    @Test
    void a_clock_that_is_years_ahead_and_then_corrected_costs_no_chain() throws IOException {
        store.settings.put("backup.days", "2");
        store.openWithToken().close();
        store.addKey("first");
        store.later = Duration.ofDays(1);
        store.open().close();
        Set<String> history = store.chains();
        assertEquals(2, history.size());
        for (int days : new int[] {4000, 1, 4000, 1}) {
            store.later = Duration.ofDays(days);
            store.open().close();
            assertTrue(store.chains().containsAll(history), "at day " + days);
        }
    }

    @Test
    void a_new_root_key_begins_a_chain_and_the_last_of_the_earlier_seals_stays() throws IOException {
        store.settings.put("backup.days", "0");
        store.openWithToken().close();
        Set<String> first = store.chains();
        try (HsmFixture fixture = store.open()) {
            fixture.hsm.seals().rotation().start(fixture.application, HsmFixture.pin(""));
            assertFalse(fixture.hsm.seals().rotation().step(fixture.application).rotating());
        }
        store.addKey("afterwards");
        assertEquals(2, store.chains().size());
        assertTrue(store.chains().containsAll(first));
        assertEquals(1, store.restoredObjects().size());
        try (HsmFixture fixture = store.open()) {
            assertTrue(notices(fixture).contains("earlier seals"), notices(fixture));
        }
    }

    @Test
    @Tag("slow")
    void nodes_of_a_cluster_write_one_chain_and_one_sends_what_another_has_left() throws IOException {
        store.settings.put("store", PostgresServer.shared().newStore());
        try (HsmFixture first = store.openWithToken()) {
            Session here = login(first);
            try (HsmFixture second = store.open()) {
                Session there = login(second);
                for (int i = 0; i < 10; i++) {
                    key(first, here, "here " + i);
                    key(second, there, "there " + i);
                }
                store.unmount(first, second);
                key(second, there, "left");
            }
            store.mount();
            save(first);
            assertEquals(21, objects(first.hsm).size());
            assertEquals(objects(first.hsm), store.restoredObjects());
            assertEquals(1, store.chains().size());
        }
    }
}
