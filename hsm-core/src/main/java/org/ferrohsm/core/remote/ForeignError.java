// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.remote;

/**
 * What another program or a server has reported, in its own words. It is the cause of our own failure, so that a caller can look
 * for the other side's error code without reading our message.
 */
public final class ForeignError extends Exception {
    private static final long serialVersionUID = 1L;

    public ForeignError(String text) {
        super(text, null, false, false);
    }

    /** Whether {@code failure} was caused by a report that has {@code code} in it. */
    public static boolean reports(Exception failure, String code) {
        return failure.getCause() instanceof ForeignError error
                && String.valueOf(error.getMessage()).contains(code);
    }
}
