// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.policy.Quorum;

/**
 * The break-glass terms of a request: a second quorum that can approve it after a delay.
 *
 * @param quorum who may approve instead of the request's regular quorum
 * @param after the delay in milliseconds, counted from {@code opened}
 * @param opened when the request was opened
 */
public record Emergency(Quorum quorum, long after, GovernanceTime.Mark opened) {
    /**
     * Whether the delay has passed. Within one boot of the machine it is measured by the monotonic clock, so setting
     * the wall clock forward does not shorten it.
     */
    public boolean isOpen(GovernanceTime.Mark now) {
        return now.since(opened) >= after;
    }
}
