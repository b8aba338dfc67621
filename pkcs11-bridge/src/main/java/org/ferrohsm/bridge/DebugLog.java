// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge;

import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Printable;

/** Where the reason of a failed call goes if FERROHSM_DEBUG is set and not empty: one line each. Else nowhere. */
public final class DebugLog {
    private static final int REMEMBERED = 256;

    private final PrintStream stream;
    private final boolean wanted;
    private final boolean attended;

    /** Each is said once: a damaged store fails every call in the same way, and a client can run into its limits at will. */
    private final Set<String> said = ConcurrentHashMap.newKeySet();

    private DebugLog(Map<String, String> environment, PrintStream stream, boolean attended) {
        this.stream = stream;
        this.wanted = !environment.getOrDefault("FERROHSM_DEBUG", "").isEmpty();
        this.attended = attended;
    }

    public DebugLog(Map<String, String> environment, PrintStream stream) {
        this(environment, stream, false);
    }

    /** For a daemon, whose log somebody reads: it always says, once, what is wrong with the store. */
    public static DebugLog ofDaemon(Map<String, String> environment, PrintStream stream) {
        return new DebugLog(environment, stream, true);
    }

    /** Says that {@code call} ended with {@code returnValue}, and why. */
    void failed(String call, String returnValue, Throwable reason) {
        if (wanted) {
            stream.println("ferrohsm: " + call + ": " + returnValue + ": " + oneLine(reason));
        } else if (attended && isOfStore(reason)) {
            String line = oneLine(reason);
            if (said.size() > REMEMBERED) {
                said.clear();
            }
            if (said.add(line)) {
                stream.println("ferrohsm: " + line);
            }
        }
    }

    private static boolean isOfStore(Throwable reason) {
        // A malformed message has the same code, and a client could fill the log with different ones.
        return reason instanceof HsmException failed
                && !String.valueOf(failed.getMessage()).startsWith("malformed message")
                && (failed.fault() == Fault.DEVICE_ERROR || failed.fault() == Fault.DEVICE_MEMORY);
    }

    /** What was expected to go wrong says it in its message; what was not also says where it happened. */
    private static String oneLine(Throwable reason) {
        StringBuilder line = new StringBuilder();
        String said = "";
        for (Throwable each = reason; each != null; each = each.getCause()) {
            String message = String.valueOf(each.getMessage());
            if (!message.equals(said)) {
                line.append(line.isEmpty() ? "" : ", from ")
                        .append(each instanceof HsmException ? message : each + place(each));
            }
            said = message;
        }
        return Printable.line(line.toString().replaceAll("\\s+", " "));
    }

    private static String place(Throwable unexpected) {
        StackTraceElement[] stack = unexpected.getStackTrace();
        return stack.length == 0 ? "" : " at " + stack[0];
    }
}
