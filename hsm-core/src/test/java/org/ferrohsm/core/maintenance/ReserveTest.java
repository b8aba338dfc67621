// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store whose volume something fills again as soon as there is room. */
@Tag("slow")
@Tag("one-jdk")
class ReserveTest {
    @TempDir
    Path folder;

    private Path volume;
    private boolean isMounted;

    @BeforeEach
    void mount() throws Exception {
        volume = Files.createDirectory(folder.resolve("volume"));
        isMounted = succeeds("mount", "-t", "tmpfs", "-o", "size=80m,mode=700", "tmpfs", volume.toString());
        assumeTrue(isMounted, "only root can mount a small volume");
    }

    @AfterEach
    void unmount() throws Exception {
        // Lazily, because the store's files stay mapped until the garbage is collected.
        assertTrue(!isMounted || succeeds("umount", "--lazy", volume.toString()));
    }

    @Test
    void a_backup_a_vote_and_the_pruning_work_and_the_space_comes_back() throws IOException {
        Path file = volume.resolve("store.db");
        Map<String, String> settings = Map.of(
                "store", "sqlite:" + file, "backup.to", folder.resolve("place").toString(), "backup.wait", "0");
        try (GovernedToken governed = new GovernedToken(folder, settings)) {
            HsmFixture fixture = governed.fixture;
            Session officer = governed.officer();
            governed.apply(officer, GovernedToken.NEXT, governed.olga);
            fixture.hsm.sessions().close(officer);
            StoreOperations store = new LocalAdministration(fixture.hsm, fixture.application)
                    .operations()
                    .store();
            AuditEvent padding = AuditEvent.of(AuditAction.CHECKPOINT)
                    .failed(Fault.GENERAL_ERROR)
                    .detail("reason", "x".repeat(400))
                    .build();
            fixture.hsm.store().write(tx -> fixture.hsm.auditLog().append(tx, Collections.nCopies(5000, padding)));
            fixture.hsm.servedBy(fixture.hsm.config()::daemon);
            BackedUpStore.save(fixture);

            fill(fixture, padding);
            assertTrue(store.createBackup() > 0);
            fill(fixture, padding);
            UUID request = refused(store::archiveLog);
            fill(fixture, padding);
            governed.approve(request, governed.olga);
            fill(fixture, padding);
            long full = Files.size(file);
            store.archiveLog();

            assertTrue(Files.size(file) < full / 2, Files.size(file) + " of " + full);
            Session user = governed.user();
            governed.sign(user, governed.key(user, "after", ""), "data");
        }
    }

    /** Until not even a record fits. */
    private void fill(HsmFixture fixture, AuditEvent padding) throws IOException {
        fixture.hsm.store().raw().discardOldRows();
        try (OutputStream out = Files.newOutputStream(Files.createTempFile(volume, "filling", ""))) {
            assertThrows(IOException.class, () -> {
                for (int block = 0; block < 30_000; block++) {
                    out.write(new byte[4096]);
                }
            });
        }
        assertFault(Fault.DEVICE_MEMORY, () -> {
            for (int record = 0; record < 10_000; record++) {
                fixture.hsm.auditLog().append(padding);
            }
        });
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
