// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.ferrohsm.audit.failure.BoundedFailureLog;
import org.ferrohsm.core.text.Printable;
import org.jspecify.annotations.Nullable;

/** The daemon's log, on standard error. */
final class ServerLog implements BoundedFailureLog.Output {
    private static final String PREFIX = "ferrohsm: ";

    /** Nothing rotates the file of a private daemon. It has this much room for messages, and as much again for traces. */
    static final long PRIVATE_BYTES = 512 << 10;

    private final PrintStream stream;
    private final boolean detailed;
    private final AtomicLong roomForMessages;
    private final AtomicLong roomForTraces;
    private volatile @Nullable TraceFiles copies;

    ServerLog(Map<String, String> environment, PrintStream stream) {
        this(environment, stream, Long.MAX_VALUE);
    }

    /** Writes at most {@code bytes} of messages, and as many of traces. */
    ServerLog(Map<String, String> environment, PrintStream stream, long bytes) {
        this.stream = stream;
        this.detailed = !environment.getOrDefault("FERROHSM_DEBUG", "").isEmpty();
        this.roomForMessages = new AtomicLong(bytes);
        this.roomForTraces = new AtomicLong(bytes);
    }

    /** For whoever runs the daemon. */
    @Override
    public void say(String text) {
        write(format(text), roomForMessages, "messages");
    }

    /** Logs only with FERROHSM_DEBUG, for events that clients can trigger at will. */
    void detail(String text) {
        if (detailed) {
            say(text);
        }
    }

    /** Writes each later trace to {@code files} too. */
    void copyTracesTo(TraceFiles files) {
        copies = files;
    }

    @Override
    public boolean trace(String id, List<String> lines) {
        String text = lines.stream().map(ServerLog::format).collect(Collectors.joining());
        boolean hasRoom = write(text, roomForTraces, "traces");
        TraceFiles files = copies;
        if (hasRoom && files != null) {
            try {
                files.write(id, text);
            } catch (IOException e) {
                say("cannot keep a copy of that trace: " + e);
            }
        }
        return hasRoom;
    }

    private boolean write(String text, AtomicLong room, String kind) {
        int size = text.getBytes(StandardCharsets.UTF_8).length;
        long left = room.getAndAdd(-size);
        if (left >= size) {
            stream.print(text);
        } else if (left >= 0) {
            stream.print(format("this log has no room for more " + kind + ": run `ferrohsm daemon --stop`"));
        }
        return left >= size;
    }

    private static String format(String text) {
        return PREFIX + Printable.line(text) + System.lineSeparator();
    }
}
