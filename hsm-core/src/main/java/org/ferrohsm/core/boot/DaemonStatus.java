// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

/** The marks by which {@code ferrohsm doctor} recognises a problem among the lines of {@code ferrohsm daemon --status}. */
public final class DaemonStatus {
    /** Begins the line about a private daemon that has failed to start. */
    public static final String FAILED_START = "A daemon could not start: ";

    /** Stands in place of where programs find the tokens, if they cannot. */
    public static final String NOWHERE = "nowhere: ";

    /** Begins the line that names the file with the trace of an internal error. */
    public static final String INTERNAL_ERROR = "A private daemon has logged an internal error in ";

    private DaemonStatus() {}
}
