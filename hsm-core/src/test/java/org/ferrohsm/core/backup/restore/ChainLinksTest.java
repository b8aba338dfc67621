// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.seal.RootKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainLinksTest {
    @Test
    void an_authentic_increment_in_the_place_of_another_breaks_the_chain(@TempDir Path folder) throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        HsmConfig config;
        try (HsmFixture fixture = store.openWithToken()) {
            config = fixture.hsm.config();
        }
        store.addKey("first");
        store.addKey("second");
        assertEquals(2, store.restoredObjects().size());

        // Sealing the same content again gives it another salt, so only the next file's hash of it is wrong.
        ChainFile chain = store.files().get(0);
        Path file = store.place.resolve(chain.at(1).name());
        try (BackupFile full = BackupFile.open(store.place.resolve(chain.at(0).name()), config.unsealer());
                RootKeys keys = full.keys()) {
            Increment increment = Increment.open(Files.readAllBytes(file), "increment", keys.current());
            Files.write(file, increment.seal(keys.current(), new SecureRandom()));
        }

        assertFault(Fault.DATA_INVALID, store::restoredObjects, "does not follow the file before it");
    }
}
