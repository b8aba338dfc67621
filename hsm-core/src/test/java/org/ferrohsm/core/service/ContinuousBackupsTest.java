// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.service.BackedUpStore.key;
import static org.ferrohsm.core.service.BackedUpStore.login;
import static org.ferrohsm.core.service.BackedUpStore.objects;
import static org.ferrohsm.core.service.BackedUpStore.save;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
