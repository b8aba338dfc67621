// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

/** What may use the space that a store keeps in reserve on its volume. Each leaves enough for those after it. */
public enum ReserveUse {
    /** The records of a backup, or of a check of the log. */
    BACKUP(2, 32),
    /** A vote on pruning or on a backup. */
    VOTE(1, 20),
    /** A step of pruning. Deleting rows first adds them to the write-ahead log. */
    PRUNING(6, 0);

    private final int neededMib;
    private final int leftMib;

    ReserveUse(int neededMib, int leftMib) {
        this.neededMib = neededMib;
        this.leftMib = leftMib;
    }

    /** How many bytes the volume should have free. */
    public long needs() {
        return (long) neededMib << 20;
    }

    /** How many bytes of the reserve stay. */
    public long leaves() {
        return (long) leftMib << 20;
    }
}
