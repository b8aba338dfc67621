// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.StoreWriter;

/** Gives a token a policy as a migration leaves it: in any format, and without a look at the token's keys or its profile. */
public final class MigratedPolicy {
    private MigratedPolicy() {}

    public static void put(HsmRuntime hsm, long slot, String text) {
        UUID token = Objects.requireNonNull(hsm.slots().identities().get(slot));
        RootKey root = ((LayeredStore) hsm.store().raw()).innerKey();
        hsm.transactions().write(tx -> {
            put(tx, token, root, hsm.auditLog(), hsm.clock(), text);
            return true;
        });
    }

    /** Stores the policy without a runtime, whose opening would migrate the token. */
    static void put(StoreWriter tx, UUID token, RootKey root, AuditLog audit, Clock clock, String text) {
        Ledger ledger =
                new Ledger(root, audit, new GovernanceTime(clock, System::nanoTime, Host.boot()), new SecureRandom());
        GovernanceState state = ledger.readOrBegin(tx, token);
        state.put(tx, state.policy(), text.getBytes(StandardCharsets.UTF_8), new byte[Long.BYTES]);
        ledger.save(tx, state, List.of(AuditEvent.of(AuditAction.TOKEN_CHANGE)));
    }
}
