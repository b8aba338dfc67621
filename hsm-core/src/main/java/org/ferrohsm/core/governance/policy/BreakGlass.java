// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;

/**
 * The terms for an emergency. Other people, usually fewer, may approve a request once it has waited long enough for its usual
 * approvers to deny it. Those then review each such use.
 *
 * @param quorum who must agree then
 * @param after how long a request has waited before
 */
public record BreakGlass(Quorum quorum, Duration after) {
    /** The stricter of both: more persons, later. */
    BreakGlass and(BreakGlass other) {
        return new BreakGlass(quorum.and(other.quorum), after.compareTo(other.after) >= 0 ? after : other.after);
    }
}
