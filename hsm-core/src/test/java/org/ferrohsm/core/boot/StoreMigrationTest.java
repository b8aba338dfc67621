// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.RecordingFailureLog;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.store.Stores;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store of format 1 whose policy asks for more administrators than the token has. */
class StoreMigrationTest {
    private static final Path FILES = Path.of("src/test/resources/open-requests");
    private static final Clock CLOCK = Clock.systemUTC();

    private final List<String> told = new ArrayList<>();
    private HsmConfig config;

    @BeforeEach
    void loseTheQuorum(@TempDir Path folder) throws Exception {
        try (InputStream store = new GZIPInputStream(Files.newInputStream(FILES.resolve("store.db.gz")))) {
            Files.copy(store, folder.resolve("store.db"));
        }
        Path sealKey = Files.setPosixFilePermissions(
                Files.copy(FILES.resolve("seal.key"), folder.resolve("seal.key")),
                PosixFilePermissions.fromString("rw-------"));
        config = HsmConfig.load(
                        Map.of("HOME", folder.toString()),
                        Map.of("store", "sqlite:" + folder.resolve("store.db"), "seal.key.file", sealKey.toString()))
                .withFailureLog(new RecordingFailureLog(told));

        // Only a store with today's number can be written to. Its token stays unmigrated.
        Stores.migrate(config.store(), List.of(), tx -> true);
        putPolicy(Files.readString(FILES.resolve("policy-1.json")).replace("\"count\": 1", "\"count\": 3"));
        try (Connection database = DriverManager.getConnection("jdbc:" + config.store());
                Statement statement = database.createStatement()) {
            statement.execute("PRAGMA user_version = 1");
        }
    }

    private void putPolicy(String text) {
        SecureRandom random = new SecureRandom();
        try (LayeredStore store =
                        StoreOpener.unseal(config, Stores.open(config.store()), config.unsealer(), System::nanoTime);
                AuditLog audit =
                        AuditLog.open(store, config.auditSettings(store.innerKey(), CLOCK, System::nanoTime, random))) {
            RootKey root = store.innerKey();
            store.write(tx -> {
                MigratedPolicy.put(tx, tx.tokens().get(0).id(), root, audit, CLOCK, text);
                return true;
            });
        }
    }

    private StoreMaintenance.Formats migrate(boolean isDryRun, boolean despiteLostQuorum) {
        return new StoreMaintenance(config, CLOCK)
                .migrate(new StoreMaintenance.Options(List.of(), Optional.empty(), isDryRun, despiteLostQuorum));
    }

    @Test
    void a_lost_quorum_stops_the_migration_before_it_begins() {
        assertFault(Fault.ARGUMENTS_BAD, () -> HsmRuntime.open(config), "is LOST", "--despite-lost-quorum");
        assertFault(Fault.ARGUMENTS_BAD, () -> migrate(false, false), "is LOST");

        assertEquals(new StoreMaintenance.Formats(1, 1), migrate(true, false));
    }

    @Test
    void the_owner_can_migrate_despite_it() {
        assertEquals(new StoreMaintenance.Formats(1, 2), migrate(false, true));

        try (HsmRuntime runtime = HsmRuntime.open(config)) {
            runtime.requireMigrated();
        }
    }

    /** The command shows equal sentences only once. */
    @Test
    void each_sentence_of_the_report_names_its_token() {
        migrate(true, false);

        assertFalse(told.isEmpty());
        told.forEach(sentence -> assertTrue(sentence.contains(" in slot 0"), sentence));
    }
}
