// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.named.CleanKeys;
import org.ferrohsm.core.named.NameGuard;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.StoreReader;

/** Checks the keys for a policy that comes alone, as {@link Steps} does for one that comes with a file. */
public record PolicyAdmission(SessionService sessions, NameGuard guard, SecureRandom random)
        implements GovernanceService.KeyAdmission {
    @Override
    public void admit(Session officer, PolicyDocument policy, Consumer<Consumer<StoreReader>> change) {
        if (!policy.protectsNames()) {
            change.accept(tx -> {});
            return;
        }
        try (UserView user = new UserView(officer, sessions, guard.gate(), random)) {
            NamedKeys.retrying(() -> {
                change.accept(CleanKeys.requiring(CleanKeys.admit(guard, user.session(), policy, List.of())));
                return true;
            });
        }
    }
}
