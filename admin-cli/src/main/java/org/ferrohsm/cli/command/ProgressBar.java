// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.PrintWriter;
import org.ferrohsm.core.backup.Progress;

/** Shows somebody at a terminal how far long work has come; where nobody watches, it shows nothing. */
public final class ProgressBar implements Progress, AutoCloseable {
    private static final int WIDTH = 30;
    private static final int PERCENT = 100;

    private final PrintWriter err;
    private final boolean isWatched;
    private final String unit;
    private long shown = -1;

    /** {@code unit} is what is counted, e.g. "records". */
    public ProgressBar(Invocation invocation, String unit) {
        this.err = invocation.err();
        this.isWatched = invocation.terminal().isWatched();
        this.unit = unit;
    }

    @Override
    public void at(long done, long total) {
        if (!isWatched) {
            return;
        }
        long percent = PERCENT * Math.min(done, total) / Math.max(1, total);
        if (percent != shown) {
            shown = percent;
            int filled = (int) (WIDTH * percent / PERCENT);
            err.print("\r[" + "#".repeat(filled) + "-".repeat(WIDTH - filled) + "] " + percent + " % of " + total + " "
                    + unit);
            err.flush();
        }
    }

    /** Takes the bar away. */
    @Override
    public void close() {
        if (isWatched) {
            err.print("\r\033[K");
            err.flush();
        }
    }
}
