// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.HsmFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MisdatedKeyTest {
    @Test
    void a_key_from_a_clock_that_was_ahead_counts_as_being_in_a_later_backup(@TempDir Path folder) throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        store.settings.clear();
        try (HsmFixture fixture = store.open()) {
            fixture.newToken("token");
        }
        store.later = Duration.ofDays(365);
        store.addKey("early");
        store.later = Duration.ZERO;
        store.settings.put("backup.to", store.place.toString());

        try (HsmFixture fixture = store.open()) {
            BackedUpStore.login(fixture);
            BackedUpStore.save(fixture);
            UUID key = BackedUpStore.objects(fixture.hsm).get(0);
            AuditEvent destruction = fixture.hsm.store().read(tx -> {
                AuditEvent.Builder event = AuditEvent.of(AuditAction.OBJECT_DESTROY);
                BackupHistory.addOldest(tx, key, event);
                return event.build();
            });
            assertTrue(destruction.text("oldest-backup").isPresent());
        }
    }
}
