// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;

/**
 * The terms for approval in an emergency. Once a request has waited long enough for its regular approvers to notice it,
 * other people, usually fewer, may approve it. The regular approvers then review each such use.
 *
 * @param quorum who must approve in an emergency
 * @param after how long the request must have waited first
 */
public record BreakGlass(Quorum quorum, Duration after) {
    /** Combines two sets of terms into the stricter of each: more persons, and the longer delay. */
    BreakGlass and(BreakGlass other) {
        return new BreakGlass(quorum.and(other.quorum), after.compareTo(other.after) >= 0 ? after : other.after);
    }
}
