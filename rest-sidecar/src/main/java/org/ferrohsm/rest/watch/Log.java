// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.rest.http.Problem;

/** The service's log. It has no line for each request, and never anything that a caller has sent. */
public final class Log {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_REMEMBERED = 256;

    private final Consumer<String> lines;
    private final LongSupplier nanos;
    private final Map<String, Long> lastSaid = new HashMap<>();

    public Log(Consumer<String> lines, LongSupplier nanos) {
        this.lines = lines;
        this.nanos = nanos;
    }

    /** Writes a line, unless the same one was written within the last minute. */
    public void say(String text) {
        if (isNew(text)) {
            write(text);
        }
    }

    /** Writes why a request failed. The message of an unexpected exception could quote the request, so only its frames are shown. */
    public void failed(UUID request, RuntimeException failure) {
        String why = failure instanceof HsmException known
                ? known.fault() + ": " + known.getMessage()
                : failure.getClass().getName() + " "
                        + Arrays.stream(failure.getStackTrace()).limit(12).toList();
        if (!(failure instanceof Problem) && isNew(why)) {
            write("request " + request + " failed: " + why);
        }
    }

    private void write(String text) {
        lines.accept("ferrohsm: " + Printable.line(text));
    }

    private synchronized boolean isNew(String text) {
        long now = nanos.getAsLong();
        lastSaid.values().removeIf(time -> now - time >= QUIET_NANOS);
        return lastSaid.size() < MAX_REMEMBERED && lastSaid.putIfAbsent(text, now) == null;
    }
}
