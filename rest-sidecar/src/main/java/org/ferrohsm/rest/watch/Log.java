// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Printable;

/** The service's log. It has no line for each request, and never anything that only a caller has said. */
public final class Log {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_REMEMBERED = 256;

    private static final int MAX_RARE = 10;
    private static final int LONGEST_RARE = 600;

    private final Consumer<String> lines;
    private final LongSupplier nanos;
    private final Map<String, Long> lastSaid = new HashMap<>();
    private final Map<String, Long> lastSaidRarely = new HashMap<>();

    public Log(Consumer<String> lines, LongSupplier nanos) {
        this.lines = lines;
        this.nanos = nanos;
    }

    /** Writes a line, unless the same one was written within the last minute. */
    public void say(String text) {
        if (isNew(text, lastSaid, MAX_REMEMBERED)) {
            write(text);
        }
    }

    /** The same for lines that strangers can cause: only a few in a minute, so that they crowd out no others. */
    public void sayRarely(String text) {
        String line = text.substring(0, Math.min(text.length(), LONGEST_RARE));
        if (isNew(line, lastSaidRarely, MAX_RARE)) {
            write(line);
        }
    }

    /** Names a client that is refused because its credential has expired. */
    public void refused(RuntimeException failure) {
        if (failure instanceof HsmException known && CredentialInfo.isExpiry(known)) {
            sayRarely("refused a call: " + known.getMessage());
        }
    }

    /** Writes why a request failed. An unexpected exception must have passed {@code InternalErrors.withId}. */
    public void failed(UUID request, RuntimeException failure) {
        if (failure instanceof HsmException known) {
            String why = known.fault() + ": " + known.getMessage();
            if (isNew(why, lastSaid, MAX_REMEMBERED)) {
                write("request " + request + " failed: " + why);
            }
        }
    }

    private void write(String text) {
        lines.accept("ferrohsm: " + Printable.line(text));
    }

    private synchronized boolean isNew(String text, Map<String, Long> said, int most) {
        long now = nanos.getAsLong();
        said.values().removeIf(time -> now - time >= QUIET_NANOS);
        return said.size() < most && said.putIfAbsent(text, now) == null;
    }
}
