// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

/** Receives progress reports from a long operation. */
@FunctionalInterface
public interface Progress {
    /** Reports that {@code done} of {@code total} units of work are finished. */
    void at(long done, long total);
}
