// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

/**
 * An initialised token.
 *
 * @param slot CK_SLOT_ID, by which sessions are opened
 * @param label without the blanks at its end
 * @param serial serial number, likewise
 */
public record TokenInSlot(long slot, String label, String serial) {}
