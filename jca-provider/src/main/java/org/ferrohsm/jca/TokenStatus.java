// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

/**
 * What {@link FerroHsmProvider#status} has found.
 *
 * @param profile {@code default}, {@code strict} or {@code compat}
 * @param loggedIn whether the provider, or the one person who uses it, is logged in
 */
public record TokenStatus(String label, String serial, String profile, boolean loggedIn) {}
