// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;

/**
 * A checkpoint that the log's keys have signed, but not for the records that the store has.
 *
 * @param present the number of records in the store
 */
record Contradiction(SignedNote note, Checkpoint checkpoint, long present) {
    LogPoint point() {
        return LogPoint.of(checkpoint.size(), checkpoint.root());
    }

    String sentence(String anchor) {
        long size = checkpoint.size();
        return "the anchor " + anchor + " has a checkpoint of " + size + " records"
                + (size > present
                        ? ", and the store's audit log has " + present
                        : " that does not match the store's audit log")
                + ": an older copy of the store has been put back, or two copies are in use";
    }
}
