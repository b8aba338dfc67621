// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import org.jspecify.annotations.Nullable;

/** A file of a chain is missing, or is not the one that was written. The message names the file and the cause. */
final class DamagedChainException extends Exception {
    private static final long serialVersionUID = 1L;

    DamagedChainException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
