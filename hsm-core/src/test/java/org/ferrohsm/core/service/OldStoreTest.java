// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldStoreTest {
    @TempDir
    Path folder;

    @Test
    void an_old_copy_of_the_store_with_a_key_that_has_been_destroyed_since_is_refused_where_an_anchor_knows_better()
            throws IOException {
        Map<String, String> settings = Map.of("audit.anchors", "file:" + folder.resolve("anchor"));
        Path store = folder.resolve("store.db");
        Path copy = folder.resolve("copy");
        long slot;
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            slot = fixture.newToken("token");
            fixture.ecPair(fixture.login(slot), "key", true);
        }
        Files.copy(store, copy);
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            Session session = fixture.login(slot);
            fixture.hsm.objects().destroy(session, fixture.only(session, Cko.CKO_PRIVATE_KEY, "key"));
            fixture.hsm.checkpoints().make();
            List<Anchoring.Status> anchors = fixture.hsm.anchoring().deliver();
            assertEquals(0, anchors.get(0).pending());
        }
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            fixture.login(slot);
        }
        Files.copy(copy, store, StandardCopyOption.REPLACE_EXISTING);
        HsmException e = assertThrows(HsmException.class, () -> new HsmFixture(folder, settings).close());
        assertEquals(Fault.DEVICE_ERROR, e.fault());
        assertTrue(
                String.valueOf(e.getMessage()).contains("an older copy of the store has been put back"), e::getMessage);
    }
}
