// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

/**
 * What to restore of a place.
 *
 * @param log the beginning of {@code LOG/CHAIN}; empty if the place has only one history
 * @param lastGood whether to end before a damaged or missing file, instead of failing
 */
public record Selection(String log, Until until, boolean lastGood) {
    public static final Selection LATEST = new Selection("", Until.END, false);
}
