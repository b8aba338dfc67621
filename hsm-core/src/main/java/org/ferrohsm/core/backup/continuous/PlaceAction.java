// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

/** The actions that a {@link PlaceSender} can take in one step, in the order in which it takes them. */
public enum PlaceAction {
    /** Makes sure that the store lists this process's backup places. */
    RECORD_SETTING,
    /** Renews the lease that tells other processes that this process's {@link PlaceWorker} is still running. */
    RENEW_LEASE,
    /** Checks that the backup place lists all files of the current backup chain. */
    LIST_CHAIN,
    /** Reported instead of {@link #LIST_CHAIN} if the chain fails that check. It ends the step. */
    GIVE_UP_CHAIN,
    /** Appends an increment with the changes that the backup chain lacks. */
    SEND_INCREMENT,
    /** Reported instead of {@link #SEND_INCREMENT} if another process was faster, or the chain cannot be continued. */
    GIVE_UP_INCREMENT,
    /** Starts the worker, which writes a full backup as the beginning of a new backup chain. */
    BEGIN_CHAIN,
    /** Starts the worker, which reads the chain back, runs a trial restore if one is due, and deletes old chains. */
    APPLY_RETENTION,
    /** Fails instead of beginning a new chain, because the backup place has lost too many chains within a minute. */
    REFUSE_CHAIN,
    /** Starts no work, because this process's worker is still running. */
    AWAIT_WORKER,
    /** Leaves a due full backup or retention run to the other process that has the lease. */
    AWAIT_LEASE,
    /** Postpones a due full backup or retention run, because the worker has just failed. */
    BACK_OFF,
    /** Clears the worker's last failure, because no work is due. */
    IDLE
}
