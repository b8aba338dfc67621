// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.policy.Quorum;

/**
 * The break-glass terms of a request.
 *
 * @param quorum who may agree in place of the request's own quorum
 * @param after milliseconds for which the request must have waited before
 * @param opened when it was opened
 */
public record Emergency(Quorum quorum, long after, GovernanceTime.Mark opened) {
    /** Whether it is time for it, which no step of the clock within a boot brings about. */
    public boolean isOpen(GovernanceTime.Mark now) {
        return now.since(opened) >= after;
    }
}
