// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.Maintenance.Outcome;
import org.ferrohsm.core.admin.Maintenance.Step;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.backup.ArchiveFile;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.RecordingFailureLog;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** {@code ferrohsm maintain}, on a store whose place and anchor are on another file system. */
@Tag("slow")
@Tag("one-jdk")
class UpkeepTest {
    private static final Duration QUARTER = Duration.ofDays(91);

    @TempDir
    Path folder;

    @TempDir(factory = InMemory.class)
    Path elsewhere;

    private BackedUpStore store;
    private Path place;
    private Path anchor;

    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "upkeep")
                    : Files.createTempDirectory("upkeep");
        }
    }

    @BeforeEach
    void configure() throws IOException {
        assumeTrue(!Durable.isSameVolume(folder, elsewhere), "it needs a second file system");
        store = new BackedUpStore(folder);
        place = elsewhere.resolve("place");
        anchor = elsewhere.resolve("anchor");
        store.settings.put("backup.to", place.toString());
        store.settings.put("audit.anchors", "file:" + anchor);
    }

    @Test
    void an_old_log_moves_to_the_place_and_all_archives_verify_as_one() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            assertEquals("done done skipped done skipped", outcomes(fixture));
            assertEquals(List.of(), problems(fixture));
        }
        for (int quarter = 1; quarter <= 2; quarter++) {
            store.later = QUARTER.multipliedBy(quarter);
            try (HsmFixture fixture = store.open()) {
                assertTrue(problems(fixture).containsAll(List.of("anchor-check", "log-size")));
                assertEquals("done done done done done", outcomes(fixture));
                assertEquals(List.of(), problems(fixture));
                assertEquals("done done skipped done done", outcomes(fixture));
            }
        }
        FolderPlace kept = new FolderPlace(place);
        VerifyReport report = PlacedArchives.verify(kept, ArchiveFile.in(kept), List.of());
        assertEquals(List.of(), report.findings());
        assertEquals(0, report.first());
        try (HsmFixture fixture = store.open()) {
            assertEquals(report.count(), first(fixture));
        }
    }

    @Test
    void a_policy_that_governs_pruning_is_not_got_round_and_no_request_is_opened() {
        store.settings.put("audit.archive.records", "5");
        try (GovernedToken governed = new GovernedToken(store.open())) {
            HsmFixture fixture = governed.fixture;
            governed.apply(governed.officer(), GovernedToken.NEXT, governed.olga);
            Step archive = step(fixture, Upkeep.ARCHIVE);
            assertEquals(Outcome.DUE, archive.outcome());
            assertTrue(archive.text().contains("votes: run `ferrohsm audit prune`"), archive.text());
            assertEquals(List.of(), governed.governance().requests(governed.token));
            assertEquals(List.of("log-size"), problems(fixture));

            UUID request = refused(() -> admin(fixture).store().archiveLog());
            assertEquals(Outcome.DUE, step(fixture, Upkeep.ARCHIVE).outcome());
            assertEquals(0, first(fixture));
            governed.approve(request, governed.olga);
            assertEquals(admin(fixture).store().archiveLog().end(), first(fixture));
            assertEquals(Outcome.DUE, step(fixture, Upkeep.ARCHIVE).outcome());

            Application officer =
                    fixture.hsm.newApplication(new Caller("uid:7", 1, "test", Caller.Privilege.OFFICER), "");
            assertFault(
                    Fault.ACTION_PROHIBITED,
                    () -> new LocalAdministration(fixture.hsm, officer)
                            .operations()
                            .store()
                            .maintain());
        }
    }

    @Test
    void no_record_is_deleted_while_the_only_place_is_away_or_beside_the_store() throws IOException {
        store.settings.put("audit.archive.records", "1");
        try (HsmFixture fixture = store.openWithToken()) {
            fixture.hsm.continuousBackups().flush();
            Files.move(place, elsewhere.resolve("away"));
            assertEquals("done done failed failed skipped", outcomes(fixture));
            assertTrue(problems(fixture).containsAll(List.of("backup-trial", "log-size")));
            Files.move(elsewhere.resolve("away"), place);
        }
        store.settings.put("backup.to", store.place.toString());
        try (HsmFixture fixture = store.open()) {
            BackedUpStore.save(fixture);
            assertEquals("done done due done skipped", outcomes(fixture));
            assertEquals(0, first(fixture));
        }
    }

    @Test
    void a_failed_step_reaches_the_failure_log_although_the_call_succeeds() throws IOException {
        List<String> logged = new CopyOnWriteArrayList<>();
        store.failures = new RecordingFailureLog(logged);
        store.settings.put("audit.archive.records", "1");
        try (HsmFixture fixture = store.openWithToken()) {
            fixture.hsm.continuousBackups().flush();
            Files.move(place, elsewhere.resolve("away"));
            assertEquals(Outcome.FAILED, step(fixture, Upkeep.ARCHIVE).outcome());
            Files.move(elsewhere.resolve("away"), place);
        }
        try (HsmFixture fixture = store.open()) {
            BackedUpStore.save(fixture);
            assertEquals("done done done done done", outcomes(fixture));
        }
        assertEquals(
                List.of("maintenance failed", "maintenance works again"),
                logged.stream().filter(line -> line.startsWith("maintenance")).toList());
    }

    @Test
    void an_emptied_anchor_or_a_changed_record_stops_anchoring_and_archiving() throws IOException {
        try (HsmFixture fixture = store.openWithToken()) {
            outcomes(fixture);
            outcomes(fixture);
        }
        store.settings.put("audit.archive.records", "1");
        byte[] checkpoints = Files.readAllBytes(anchor);
        try (HsmFixture fixture = store.open()) {
            Files.write(anchor, new byte[0]);
            assertEquals("failed skipped skipped done skipped", outcomes(fixture));
            assertTrue(problems(fixture).contains("anchor-check"));
        }
        Files.write(anchor, checkpoints);
        try (Connection sql = DriverManager.getConnection("jdbc:sqlite:" + store.home.resolve("store.db"));
                Statement change = sql.createStatement()) {
            change.execute("UPDATE audit SET record = (SELECT record FROM audit WHERE seq = 2) WHERE seq = 1");
        } catch (SQLException e) {
            throw new IOException(e);
        }
        try (HsmFixture fixture = store.open()) {
            assertTrue(admin(fixture).store().maintain().damage() >= 40);
            assertEquals(0, first(fixture));
        }
    }

    @Test
    void a_damaged_archive_is_replaced_from_another_place_and_a_lost_one_is_recorded() throws IOException {
        store.settings.put("backup.to", store.place + " " + place);
        Path there;
        try (HsmFixture fixture = store.openWithToken()) {
            fixture.hsm.continuousBackups().flush();
            there = Path.of(admin(fixture).store().archiveLog().name());
            Path here = store.place.resolve(place.relativize(there));
            byte[] whole = Files.readAllBytes(here);
            Files.write(there, new byte[whole.length]);
            assertEquals(Outcome.DONE, step(fixture, Upkeep.COPIES).outcome());
            assertArrayEquals(whole, Files.readAllBytes(there));

            Files.delete(here);
            Files.delete(there);
            assertEquals(Outcome.FAILED, step(fixture, Upkeep.COPIES).outcome());
            assertTrue(BackedUpStore.records(fixture, AuditAction.BACKUP_PLACE).stream()
                    .anyMatch(event -> event.text("reason").orElse("").contains("missing or damaged in every place")));
        }
        store.later = Duration.ofDays(31);
        try (HsmFixture fixture = store.open()) {
            assertEquals(Outcome.SKIPPED, step(fixture, Upkeep.COPIES).outcome());
        }
    }

    @Test
    void the_votes_of_ended_requests_are_copied_and_watched_like_their_archive() throws IOException {
        store.settings.put("backup.to", store.place + " " + place);
        // Its first policy was voted on.
        new GovernedToken(store.open(), GovernedToken.excepting(GovernedToken.POLICY, "prune"), first -> {}).close();
        store.later = Duration.ofDays(1);
        try (HsmFixture fixture = store.open()) {
            fixture.hsm.continuousBackups().flush();
            Path there = Path.of(admin(fixture).store().archiveLog().name() + ".zip");
            Path here = store.place.resolve(place.relativize(there));
            Files.delete(there);
            assertEquals(Outcome.DONE, step(fixture, Upkeep.COPIES).outcome());
            assertArrayEquals(Files.readAllBytes(here), Files.readAllBytes(there));

            Files.delete(here);
            Files.delete(there);
            String said = step(fixture, Upkeep.COPIES).text();
            assertTrue(said.contains(".audit.zip is missing or damaged in every place"), said);
        }
    }

    @Test
    void archiving_waits_three_days_for_a_webhook_that_has_not_sent_its_events() {
        store.settings.put("audit.archive.records", "1");
        try (GovernedToken governed =
                new GovernedToken(store.open(), GovernedToken.excepting(GovernedToken.POLICY, "prune"), first -> {})) {
            Session officer = governed.officer();
            Runnable add = () -> governed.fixture
                    .hsm
                    .clientServices()
                    .webhooks()
                    .put(officer, new Webhook("team", "slack", "chat.example", "0".repeat(64)), new byte[32]);
            governed.approve(refused(add), governed.olga);
            add.run();
            refused(() -> governed.governance().remove(officer, "carol"));
            BackedUpStore.save(governed.fixture);
            Step archive = step(governed.fixture, Upkeep.ARCHIVE);
            assertTrue(archive.text().contains("a webhook has not sent"), archive.text());
        }
        store.later = Duration.ofDays(4);
        try (HsmFixture fixture = store.open()) {
            assertEquals(Outcome.DONE, step(fixture, Upkeep.ARCHIVE).outcome());
        }
    }

    @Test
    void a_node_of_a_cluster_only_says_that_archiving_is_due() {
        store.settings.put("store", PostgresServer.shared().newStore());
        store.settings.put("audit.archive.records", "1");
        try (HsmFixture fixture = store.openWithToken()) {
            assertEquals("done done due done skipped", outcomes(fixture));
            assertEquals(0, first(fixture));
            assertEquals(admin(fixture).store().archiveLog().end(), first(fixture));
        }
    }

    private static Administration admin(HsmFixture fixture) {
        return new LocalAdministration(fixture.hsm, fixture.application).operations();
    }

    /** Of the log, the anchors, the archive, the backups and the archives' copies. */
    private static String outcomes(HsmFixture fixture) {
        return admin(fixture).store().maintain().steps().stream()
                .map(step -> step.outcome().name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
    }

    private static Step step(HsmFixture fixture, String name) {
        return admin(fixture).store().maintain().steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> problems(HsmFixture fixture) {
        return admin(fixture).findings().examine(Optional.empty()).stream()
                .filter(Finding::isProblem)
                .map(Finding::kind)
                .filter(List.of("anchor-check", "backup-trial", "log-size")::contains)
                .toList();
    }

    private static long first(HsmFixture fixture) {
        return fixture.hsm.store().read(Segments::first);
    }
}
