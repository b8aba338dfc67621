// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.jspecify.annotations.Nullable;

/** For which time the records that were read are all that there ever were. */
final class LogSpan {
    /** Nodes' clocks differ a little. */
    static final Duration SKEW = Duration.ofMinutes(1);

    private final Scope scope;

    /** The tokens whose creation no record has shown yet. */
    private final Map<UUID, String> unexplained = new LinkedHashMap<>();

    private @Nullable Instant began;
    private @Nullable Instant previous;
    private boolean entered;

    /** The number of the first record after the period, as far as records have been read. */
    private long afterPeriod;

    private Instant knownSince = Instant.MIN;
    private String before = "";
    private String clock = "";
    private Row row = Row.header(Sheet.LOG);

    LogSpan(Scope scope, List<OpenToken> tokens) {
        this.scope = scope;
        tokens.forEach(token -> unexplained.put(token.id(), token.name()));
    }

    void add(AuditRecord record) {
        Instant time = Instant.ofEpochMilli(record.wallMillis());
        if (record.seq() == 0) {
            began = time;
        } else if (previous == null) {
            knownFrom(
                    time,
                    "The records before " + Words.minute(time) + " were pruned, and their archive was not given.");
        } else if (record.event().is(AuditAction.RESTORE)) {
            knownFrom(
                    time,
                    "The store was restored on " + Words.minute(time)
                            + ", and earlier events are in the old store's log.");
        } else if (record.event().is(AuditAction.TOKEN_INIT)) {
            unexplained.remove(record.event().token());
        }
        if (!time.isAfter(scope.until())) {
            afterPeriod = record.seq() + 1;
        }
        RecordedFork.of(record).ifPresent(fork -> forked(fork, record.log()));
        watchClock(record.seq(), time);
        previous = time;
    }

    /** The other history can have events from its last shared record until it was recorded. */
    private void forked(RecordedFork recorded, UUID log) {
        boolean sharesPeriod =
                recorded.fork().log().equals(log) && recorded.fork().from() > afterPeriod;
        if (!sharesPeriod && recorded.recorded().isAfter(knownSince)) {
            knownFrom(
                    recorded.recorded(),
                    "The store went on without another history on " + Words.minute(recorded.recorded())
                            + ", and the events of that history are not in the log.");
        }
    }

    /** Records count by their own time, so a wrong clock takes them out of the period. */
    private void watchClock(long seq, Instant time) {
        if (entered && time.isBefore(scope.since().minus(SKEW))) {
            misdated(seq, time);
        } else if (scope.covers(time)
                && previous != null
                && previous.isAfter(scope.until().plus(SKEW))) {
            misdated(seq - 1, previous);
        }
        entered |= scope.covers(time);
    }

    private void misdated(long seq, Instant time) {
        if (clock.isEmpty()) {
            clock = "Record " + seq + " is dated " + Words.minute(time)
                    + ", out of order. A clock was wrong, so the period can lack events.";
        }
    }

    private void knownFrom(Instant time, String why) {
        knownSince = time;
        before = why;
    }

    /** After the last record. A damaged log proves nothing about any time. {@code row} shows what was verified. */
    void verified(boolean intact, long end, Row row) {
        this.row = row;
        if (previous != null && previous.isAfter(scope.now().plus(SKEW))) {
            misdated(end - 1, previous);
        }
        if (!intact) {
            knownFrom(Instant.MAX, "The audit log is damaged.");
        } else if (began != null && before.isEmpty() && !unexplained.isEmpty()) {
            knownFrom(
                    began,
                    "The token " + Words.quoted(unexplained.values().iterator().next())
                            + " is older than the log, which began on " + Words.minute(began)
                            + ". Earlier events were in another log.");
        }
    }

    Optional<Instant> began() {
        return Optional.ofNullable(began);
    }

    /** The beginning of the period that is reported. Unless more was asked for, that of a young store is its first record. */
    Instant since() {
        return began().filter(time -> before.isEmpty() && scope.covers(time))
                .filter(time -> !scope.sinceWasGiven() || !scope.since().isBefore(time.truncatedTo(ChronoUnit.DAYS)))
                .orElse(scope.since());
    }

    /** Why the period's events may be incomplete; empty if they are not. */
    String gap() {
        if (!reaches(scope.since())) {
            return before;
        }
        if (began != null && began.isAfter(since())) {
            return "The log began on " + Words.minute(began) + ", and says nothing about the period before that.";
        }
        return clock;
    }

    /** These checks speak of the whole period. */
    void requirePeriod(Check... checks) {
        if (!gap().isEmpty()) {
            scope.assessment().missing(row, gap(), checks);
        }
    }

    /** Whether everything that has happened to the store since this time was seen. */
    boolean reaches(Instant time) {
        return !knownSince.isAfter(time);
    }

    /** The same. If not, the checks cannot be met. */
    boolean requireFrom(Instant time, Check... checks) {
        if (!reaches(time)) {
            scope.assessment().missing(row, before, checks);
        }
        return reaches(time);
    }
}
