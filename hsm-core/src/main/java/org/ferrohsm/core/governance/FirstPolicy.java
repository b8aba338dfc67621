// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.store.api.StoreReader;

/**
 * Tells the approvers of a token's first policy which profile the token has, because the SO has set the token up
 * without any approval.
 */
final class FirstPolicy {
    private FirstPolicy() {}

    /** Returns a request's description, and appends the token's profile if the token has no policy yet. */
    static String describe(String change, Slots slots, StoreReader tx, GovernanceState state) {
        if (Governance.policy(tx, state).isPresent()) {
            return change;
        }
        Profile profile = slots.initialisation(tx, state.token()).profile();
        return change + "; the token has the profile " + profile
                + (profile == Profile.COMPAT ? ", which protects no key from the user PIN" : "");
    }
}
