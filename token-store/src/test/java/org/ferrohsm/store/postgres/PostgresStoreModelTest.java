// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.nio.file.Path;
import java.time.Clock;
import net.jqwik.api.PropertyDefaults;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.ModelProperties;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.Tag;

@PropertyDefaults(tries = 12)
@Tag("slow")
class PostgresStoreModelTest extends ModelProperties {
    @Override
    protected TokenStore open() {
        return PostgresStore.open(
                PostgresServer.shared().newStore(),
                new Node("model", Clock.systemUTC(), System::nanoTime, () -> Path.of("unused")));
    }
}
