// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

/** What an {@link AnchorSender} can do in a step. */
public enum AnchorAction {
    /** Nothing is due. */
    IDLE,
    /** Postpones a round that is due, because some process has just tried in vain. */
    BACK_OFF,
    /** Begins a round, and schedules the next comparison. */
    BEGIN_ROUND,
    /** Fetches the anchor's checkpoints, and compares them with the log. */
    COMPARE,
    /** Delivers the next checkpoint of the spool, or drops one that cannot be delivered. */
    SEND_CHECKPOINT,
    /** Ends the round, and saves the time if it has shown that the anchor agrees with the log. */
    RECORD_COMPARISON,
    /** Ends a round that has compared nothing. */
    END_ROUND
}
