// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.PrintStream;
import java.util.Map;
import org.ferrohsm.core.text.Printable;

/** The daemon's log, on standard error. */
final class ServerLog {
    private final PrintStream stream;
    private final boolean detailed;

    ServerLog(Map<String, String> environment, PrintStream stream) {
        this.stream = stream;
        this.detailed = !environment.getOrDefault("FERROHSM_DEBUG", "").isEmpty();
    }

    /** For whoever runs the daemon. */
    void say(String text) {
        stream.println("ferrohsm: " + Printable.line(text));
    }

    /** Logs only with FERROHSM_DEBUG, for events that clients can trigger at will. */
    void detail(String text) {
        if (detailed) {
            say(text);
        }
    }
}
