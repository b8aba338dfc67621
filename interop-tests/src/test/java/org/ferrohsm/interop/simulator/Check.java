// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Locale;

/** The five promises that the simulator checks. */
enum Check {
    /** No use without a quorum. */
    QUORUM,
    /** Nothing is learned before the vote. */
    SECRECY,
    /** No key is lost. */
    KEYS,
    /** Honest people can finish. */
    PROGRESS,
    /** The product tells the truth. */
    TRUTH;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
