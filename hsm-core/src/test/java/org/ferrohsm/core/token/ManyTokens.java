// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeyFile;

/** Adds tokens without PINs, which would take minutes to hash. */
public final class ManyTokens {
    private ManyTokens() {}

    public static void add(HsmRuntime hsm, int count) {
        SecureRandom random = hsm.engines().random();
        try (RootKey root =
                RootKey.open(hsm.store().raw(), new SealKeyFile(hsm.config().sealKeyFile()), random)) {
            Slots slots = new Slots(new Transactions(hsm.store().raw()), hsm.store(), root, random);
            long free = slots.contents().lastKey();
            hsm.store().write(tx -> {
                for (int i = 0; i < count; i++) {
                    TokenDescription token = slots.prepare(free + i, "token " + i, Profile.DEFAULT);
                    slots.take(tx, token);
                    hsm.stateRoot().start(tx, token.id());
                    hsm.auditLog()
                            .append(
                                    tx,
                                    AuditEvent.of(AuditAction.TOKEN_INIT)
                                            .token(token.id())
                                            .stateRoot(hsm.stateRoot().current(tx, token.id()))
                                            .build());
                }
                return true;
            });
        }
    }
}
