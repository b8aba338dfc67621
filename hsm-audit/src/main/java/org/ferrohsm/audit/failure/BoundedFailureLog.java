// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.ferrohsm.core.text.UrlPasswords;
import org.jspecify.annotations.Nullable;

/**
 * The daemon's log of failures. It writes what is new and counts what repeats, so that its rate and its memory are bounded
 * whatever clients do. Each kind of line has its own limit, so a frequent failure cannot hide a new one.
 */
public final class BoundedFailureLog implements FailureLog, AutoCloseable {
    static final int NEW_PER_MINUTE = 20;
    static final int CHANGES_PER_PERIOD = 5;
    static final int MOST_REMEMBERED = 256;
    static final int LONGEST_MESSAGE = 2000;
    static final Duration PERIOD = Duration.ofMinutes(10);

    /** After this time a trace is written again, because the journal may no longer have it. */
    static final Duration TRACE_LASTS = Duration.ofDays(1);

    /** Stands for every error whose trace cannot be written, so that no caller gets an id that the log lacks. */
    private static final String UNWRITTEN = UnexpectedFailure.PREFIX + "00000000 (too many to log)";

    /** Where the lines go. It makes them printable. */
    public interface Output {
        void say(String line);

        /** Writes the lines of the error with this id together. Returns false if there is no room for them. */
        boolean trace(String id, List<String> lines);
    }

    private final Output output;
    private final LongSupplier nanos;
    private final RateLimit newTraces;
    private final RateLimit newNotices;
    private final RateLimit counts;

    /** The errors whose traces have been written, by their messages. The one that was seen least recently comes first. */
    private final Map<String, Repeats> errors = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<String> notices = new HashSet<>();

    /** The code and the configuration name the kinds of work, so clients cannot add any. */
    private final Map<String, Work> works = new ConcurrentHashMap<>();

    public BoundedFailureLog(Output output, LongSupplier nanos) {
        this.output = output;
        this.nanos = nanos;
        this.newTraces = new RateLimit(NEW_PER_MINUTE, Duration.ofMinutes(1), nanos);
        this.newNotices = new RateLimit(NEW_PER_MINUTE, Duration.ofMinutes(1), nanos);
        this.counts = new RateLimit(NEW_PER_MINUTE, Duration.ofMinutes(1), nanos);
    }

    @Override
    public String failed(String work, Throwable failure) {
        try {
            Optional<UnexpectedFailure> bug = UnexpectedFailure.in(failure);
            String message = bug.isPresent() ? write(work, bug.get()) : UnexpectedFailure.describe(failure);
            works.computeIfAbsent(work, Work::new).failed(message);
            return message;
        } catch (RuntimeException | Error e) {
            // Most likely there is no memory left. The work must go on, and its next failure is logged.
            return UNWRITTEN;
        }
    }

    @Override
    @SuppressWarnings("EmptyCatch")
    public void succeeded(String work) {
        try {
            Work known = works.get(work);
            if (known != null) {
                known.succeeded();
            }
        } catch (RuntimeException | Error e) {
            // The next success is logged instead.
        }
    }

    @Override
    public void tell(String sentence) {
        output.say(safe(sentence));
    }

    /** Logs an exception of any class that has ended a call or a thread, and returns the message with its id. */
    public String unexpected(String where, Throwable failure) {
        try {
            return write(where, UnexpectedFailure.in(failure).orElseGet(() -> UnexpectedFailure.of(failure)));
        } catch (RuntimeException | Error e) {
            // Most likely there is no memory left, and the caller must still get its answer.
            return UNWRITTEN;
        }
    }

    /** Logs a failure only if it is unexpected or passes such an exception on, and then returns the message with its id. */
    public Optional<String> ifUnexpected(String where, Throwable failure) {
        try {
            return UnexpectedFailure.in(failure).map(bug -> write(where, bug));
        } catch (RuntimeException | Error e) {
            // The caller still gets the failure's own message.
            return Optional.empty();
        }
    }

    /** Writes a message once, however many calls fail with it. */
    @SuppressWarnings("EmptyCatch")
    public synchronized void notice(String message) {
        try {
            String line = safe(message);
            if (!notices.contains(line) && newNotices.tryAcquire()) {
                if (notices.size() == MOST_REMEMBERED) {
                    notices.clear();
                }
                output.say(line);
                notices.add(line);
            }
        } catch (RuntimeException | Error e) {
            // The next call that fails is logged instead.
        }
    }

    /** Writes the counts that are still outstanding. */
    @Override
    public synchronized void close() {
        errors.values().forEach(Repeats::write);
    }

    private synchronized String write(String where, UnexpectedFailure failure) {
        String message = failure.message();
        Repeats known = errors.get(message);
        if (known != null && nanos.getAsLong() - known.began < TRACE_LASTS.toNanos()) {
            known.add();
            return message;
        }
        List<String> lines = new ArrayList<>(List.of(message + " in " + safe(where)));
        lines.addAll(failure.trace());
        if (newTraces.tryAcquire() && output.trace(failure.id(), lines)) {
            remember(message);
            return message;
        }
        Repeats unwritten = errors.get(UNWRITTEN);
        if (unwritten == null) {
            output.say(UNWRITTEN + " in " + safe(where));
            remember(UNWRITTEN);
        } else {
            unwritten.add();
        }
        return UNWRITTEN;
    }

    private void remember(String message) {
        Repeats forgotten = errors.put(message, new Repeats(message));
        if (errors.size() > MOST_REMEMBERED) {
            forgotten = errors.remove(errors.keySet().iterator().next());
        }
        if (forgotten != null) {
            forgotten.write();
        }
    }

    /** Cuts URLs to their hosts, because any other part can hold a credential. */
    private static String safe(String text) {
        String line = UrlPasswords.hostsOnly(text);
        return line.substring(0, Math.min(line.length(), LONGEST_MESSAGE));
    }

    /** Counts how often an error has come back since its last line. */
    private final class Repeats {
        private final String message;
        private final long began = nanos.getAsLong();
        private long lastLine = began;
        private long count;

        Repeats(String message) {
            this.message = message;
        }

        void add() {
            count++;
            if (nanos.getAsLong() - lastLine >= PERIOD.toNanos() && counts.tryAcquire()) {
                write();
            }
        }

        void write() {
            if (count > 0) {
                output.say(message + " has happened " + count + (count == 1 ? " more time" : " more times"));
                lastLine = nanos.getAsLong();
                count = 0;
            }
        }
    }

    /** Remembers what the log last said about one kind of background work. */
    private final class Work {
        private final String name;
        private final RateLimit changes = new RateLimit(CHANGES_PER_PERIOD, PERIOD, nanos);
        private @Nullable String problem;
        private long unwritten;

        Work(String name) {
            this.name = safe(name);
        }

        synchronized void failed(String message) {
            String line = safe(message);
            if (!line.equals(problem) && changes.tryAcquire()) {
                say(" failed: " + line);
                problem = line;
            } else {
                unwritten++;
            }
        }

        synchronized void succeeded() {
            if (problem != null) {
                say(" works again");
                problem = null;
            }
        }

        private void say(String words) {
            output.say(name + words + (unwritten == 0 ? "" : " (failures since its last line: " + unwritten + ")"));
            unwritten = 0;
        }
    }
}
