// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a file of a backup chain is missing, unreadable, or not the file that was written. The message names the
 * file and the cause.
 */
final class DamagedChainException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Fault fault;

    DamagedChainException(String message, @Nullable Throwable cause) {
        this(Fault.DATA_INVALID, message, cause);
    }

    DamagedChainException(Fault fault, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.fault = fault;
    }

    /** Returns the fault to report: DATA_INVALID, or DEVICE_ERROR if the file may still be intact. */
    Fault fault() {
        return fault;
    }
}
