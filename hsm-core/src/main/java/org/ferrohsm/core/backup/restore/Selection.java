// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

/**
 * The operator's choice of what to restore from a backup place.
 *
 * @param log a prefix of {@code LOG/CHAIN} that limits the backup chains to choose from; empty to allow all
 * @param lastGood whether to stop before a damaged or missing file, instead of failing
 */
public record Selection(String log, Until until, boolean lastGood) {
    public static final Selection LATEST = new Selection("", Until.END, false);
}
