// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import org.ferrohsm.core.text.Printable;

/** A line for the program's user, which a daemon sends while a call waits (docs/spec/wire.md, "Notices"). */
public final class Notice {
    private Notice() {}

    /** Logs it. Java's default configuration writes that to standard error. */
    public static void log(String line) {
        System.getLogger("org.ferrohsm.client").log(System.Logger.Level.INFO, Printable.line(line));
    }
}
