// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborReader;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GovernanceStateTest {
    @Test
    void a_book_with_all_the_requests_that_may_be_open_can_be_read(@TempDir Path folder) {
        SecureRandom random = new SecureRandom();
        GovernanceTime time = new GovernanceTime(Clock.systemUTC(), () -> 0, "boot");
        try (TokenStore store = Stores.open("memory:");
                RootKey root = RootKey.open(store, new SealKeyFile(folder.resolve("seal.key")), random)) {
            UUID token = new UUID(1, 1);
            RowSealer sealer = new RowSealer(root, random);
            GovernanceState state = GovernanceState.empty(token, sealer, time);
            byte[] encoded = store.write(tx -> {
                tx.insertToken(new TokenRow(token, 0, new byte[1]));
                for (int i = 0; i < 350; i++) {
                    state.put(tx, state.entry(EntryKind.PERSON_ROW, new UUID(0, i)), new byte[1], new byte[16]);
                }
                return state.encode();
            });
            assertTrue(encoded.length > CborReader.MAX_LENGTH);
            assertTrue(GovernanceState.decode(token, sealer, encoded)
                    .hint(state.entry(EntryKind.PERSON_ROW, new UUID(0, 349)))
                    .isPresent());
        }
    }
}
