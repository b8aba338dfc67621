// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge;

import java.io.PrintStream;
import java.util.Map;
import java.util.function.Consumer;
import org.ferrohsm.audit.failure.BoundedFailureLog;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.wire.internal.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Logs failed calls. If FERROHSM_DEBUG is set and not empty, each gets a line. Otherwise a host program's output gets only notices,
 * and a daemon's log only its internal errors and what is wrong with the store.
 */
public final class DebugLog {
    private static final int MOST_CAUSES = 16;

    private final boolean wanted;
    private final Consumer<String> lines;

    /** Null in a host program. */
    private final @Nullable BoundedFailureLog failures;

    private DebugLog(Map<String, String> environment, Consumer<String> lines, @Nullable BoundedFailureLog failures) {
        this.wanted = !environment.getOrDefault("FERROHSM_DEBUG", "").isEmpty();
        this.lines = lines;
        this.failures = failures;
    }

    /** For a host program. */
    public DebugLog(Map<String, String> environment, PrintStream stream) {
        this(environment, line -> stream.println("ferrohsm: " + Printable.line(line)), null);
    }

    /** For a daemon. {@code lines} must make them printable. */
    public static DebugLog ofDaemon(
            Map<String, String> environment, Consumer<String> lines, BoundedFailureLog failures) {
        return new DebugLog(environment, lines, failures);
    }

    /** Writes a line for the user of a host program, whether or not FERROHSM_DEBUG is set. */
    void notice(String line) {
        lines.accept(line);
    }

    /** Says that {@code call} ended with {@code returnValue}, and why. */
    void failed(String call, String returnValue, Throwable reason) {
        if (wanted) {
            lines.accept(call + ": " + returnValue + ": " + oneLine(reason));
        } else if (failures != null && isOfStore(reason)) {
            failures.notice(oneLine(reason));
        }
    }

    /** Logs an exception that no call should throw, and returns the message for the caller. */
    String unexpected(String call, Throwable failure) {
        return failures == null ? UnexpectedFailure.of(failure).message() : failures.unexpected(call, failure);
    }

    /** Logs the internal error that has caused {@code failure}, if one has, and adds its id to the caller's message. */
    public HsmException withErrorId(String call, HsmException failure) {
        Throwable cause = failure.getCause();
        if (failures == null || cause == null) {
            return failure;
        }
        return failures.ifUnexpected(call, failure)
                .map(id -> failure.fault().because(failure.getMessage() + "; " + id, cause))
                .orElse(failure);
    }

    /** Logs a failure that no caller learns of, unless it is an expected one. */
    public void dropped(String where, Throwable failure) {
        if (failures != null) {
            failures.ifUnexpected(where, failure);
        }
    }

    private static boolean isOfStore(Throwable reason) {
        // A malformed message has the same code, and a client could fill the log with different ones.
        return reason instanceof HsmException failed
                && !(failed.getCause() instanceof MalformedMessageException)
                && (failed.fault() == Fault.DEVICE_ERROR || failed.fault() == Fault.DEVICE_MEMORY);
    }

    /** Joins the messages of a failure and its causes. */
    private String oneLine(Throwable reason) {
        StringBuilder line = new StringBuilder();
        String said = "";
        Throwable each = reason;
        for (int i = 0; each != null && i <= MOST_CAUSES; i++) {
            String message = String.valueOf(each.getMessage());
            // A cause without frames only marks the kind of failure, and repeats its words.
            if (!message.equals(said) && (i == 0 || each.getStackTrace().length > 0)) {
                line.append(line.isEmpty() ? "" : ", from ")
                        .append(each instanceof HsmException ? message : withPlace(each));
            }
            said = message;
            each = each.getCause();
        }
        return line.toString().replaceAll("\\s+", " ");
    }

    /** Names an exception and where it was thrown. A daemon's log is kept, so it gets no message that could quote a secret. */
    private String withPlace(Throwable failure) {
        StackTraceElement[] stack = failure.getStackTrace();
        boolean showsMessage = failures == null || UnexpectedFailure.isExpected(failure);
        return (showsMessage ? failure.toString() : failure.getClass().getName())
                + (stack.length == 0 ? "" : " at " + stack[0]);
    }
}
