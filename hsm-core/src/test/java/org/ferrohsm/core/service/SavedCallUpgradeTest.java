// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An asynchronous C_Decrypt that release 1.1.0 has saved, and whose request was approved there. */
class SavedCallUpgradeTest {
    private static final UUID REQUEST = UUID.fromString("614b74fb-0c38-4a08-95cf-4fb0ad1f61de");
    private static final Instant THEN = Instant.parse("2027-01-01T21:00:00Z");

    @TempDir
    Path folder;

    @Test
    void the_migration_ends_it_with_its_request() throws IOException {
        unpack();
        try (HsmFixture fixture =
                new HsmFixture(folder, Map.of(), Clock.fixed(THEN, ZoneOffset.UTC), System::nanoTime)) {
            HsmRuntime hsm = fixture.hsm;
            Session session = hsm.sessions()
                    .open(
                            hsm.newApplication("test", "uid:1000", ""),
                            0,
                            Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION | Ckf.CKF_ASYNC_SESSION);
            hsm.awaited().prepare(session);
            hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));

            assertThrows(
                    HsmException.class,
                    () -> hsm.saved().join(session, "C_Decrypt", REQUEST.getMostSignificantBits(), 16));

            assertEquals(
                    RequestState.SUPERSEDED,
                    hsm.governance().standing(session.access().token(), REQUEST));
            assertEquals(List.of(), hsm.governance().requests(session.access().token()));
        }
    }

    private void unpack() throws IOException {
        Path home = Files.createDirectories(folder.resolve(".config/ferrohsm"));
        for (String key : List.of("seal.key", "audit-dbb3f9c0-3ae2-a134-2209-5d80ae937241.key")) {
            try (InputStream content = resource(key)) {
                Files.copy(content, home.resolve(key));
            }
            Files.setPosixFilePermissions(home.resolve(key), PosixFilePermissions.fromString("rw-------"));
        }
        try (InputStream store = new GZIPInputStream(resource("store.db.gz"))) {
            Files.copy(store, folder.resolve("store.db"));
        }
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(SavedCallUpgradeTest.class.getResourceAsStream("saved-call-1/" + name));
    }
}
