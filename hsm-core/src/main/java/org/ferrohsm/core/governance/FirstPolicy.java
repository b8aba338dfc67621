// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.store.api.StoreReader;

/** The notice to approvers that a token has no policy yet, so that its SO has set it up alone. */
final class FirstPolicy {
    private FirstPolicy() {}

    /** A request's description, with the token's profile if the request is for its first policy. */
    static String describe(String change, Slots slots, StoreReader tx, GovernanceState state) {
        if (Governance.policy(tx, state).isPresent()) {
            return change;
        }
        Profile profile = slots.initialisation(tx, state.token()).profile();
        return change + "; the token has the profile " + profile
                + (profile == Profile.COMPAT ? ", which protects no key from the user PIN" : "");
    }
}
