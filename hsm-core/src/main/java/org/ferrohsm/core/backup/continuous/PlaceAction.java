// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

/** What a {@link PlaceSender} can do in a step, in the order in which it does it. */
public enum PlaceAction {
    /** Makes sure that the store lists this process's places. */
    RECORD_SETTING,
    /** Tells the other processes that this one's worker is still running. */
    RENEW_LEASE,
    /** Checks that the place has all files of the chain. */
    LIST_CHAIN,
    /** Takes the place of {@link #LIST_CHAIN} if a file is missing. It ends the step. */
    GIVE_UP_CHAIN,
    /** Adds what the chain lacks. */
    SEND_INCREMENT,
    /** Takes the place of {@link #SEND_INCREMENT} if another process was faster, or the chain cannot be continued. */
    GIVE_UP_INCREMENT,
    /** Has the worker write a full backup. */
    BEGIN_CHAIN,
    /** Has the worker check the chain, restore it on trial if that is due, and delete old chains. */
    APPLY_RETENTION,
    /** Fails instead of beginning a chain, because the place has lost too many within a minute. */
    REFUSE_CHAIN,
    /** Begins no work, because this process's worker is running. */
    AWAIT_WORKER,
    /** Leaves the work that is due to the process that has the lease. */
    AWAIT_LEASE,
    /** Postpones the work that is due, because the worker has just failed. */
    BACK_OFF,
    /** Has no work for the worker, and so forgets its last failure. */
    IDLE
}
