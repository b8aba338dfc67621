// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.EventFormat;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.maintenance.AuditService;

/** Prints the events that {@code audit show} has chosen, or their records. */
final class EventReport {
    private static final int PAGE = 1000;

    private final Invocation invocation;
    private final OpenLog.Events log;
    private final EventFilter filter;
    private final Predicate<Event> chosen;
    private final Predicate<AuditService.Entry> wanted;
    private boolean hasMatch;

    /** Of the events that match {@code filter}, it shows those that are {@code chosen} and have a {@code wanted} record. */
    EventReport(
            Invocation invocation,
            OpenLog.Events log,
            EventFilter filter,
            Predicate<Event> chosen,
            Predicate<AuditService.Entry> wanted) {
        this.invocation = invocation;
        this.log = log;
        this.filter = filter;
        this.chosen = chosen;
        this.wanted = wanted;
    }

    /** Whether an event has matched so far. A damaged record is always shown, and does not count. */
    boolean hasMatch() {
        return hasMatch;
    }

    /** {@code tail} is negative for all. */
    void print(EventFormat format, long from, int tail) {
        ZoneId zone = ZoneId.systemDefault();
        EventPage first =
                log.search(filter, tail < 0 ? from : Long.MAX_VALUE, tail < 0 ? PAGE : Math.max(1, tail), tail >= 0);
        format.header().ifPresent(invocation.out()::println);
        first.gap().ifPresent(gap -> invocation.out().println(format.line(gap, zone)));
        events(first, tail)
                .takeWhile(event -> !invocation.out().checkError())
                .forEach(event -> invocation.out().println(format.line(event, zone)));
    }

    /** The wanted records of the events, each once. */
    Iterator<AuditService.Entry> records(long from) {
        EventPage first = log.search(filter, from, PAGE, false);
        first.gap().ifPresent(gap -> invocation.remark(EventFormat.SENTENCES.line(gap, ZoneId.systemDefault())));
        // Only the events of a request, and those of a lease with failures, share records.
        Set<Long> shared = new HashSet<>();
        return pages(first, false)
                .flatMap(page -> page.events().stream()
                        .filter(this::take)
                        .flatMap(event -> entries(event).filter(entry -> !mayRepeat(event) || shared.add(entry.seq())))
                        .filter(wanted))
                .iterator();
    }

    /** Whether to show an event. */
    private boolean take(Event event) {
        boolean isDamaged = event.action().equals(Event.UNREADABLE);
        boolean isShown = (isDamaged || chosen.test(event)) && entries(event).anyMatch(wanted);
        hasMatch |= isShown && !isDamaged;
        return isShown;
    }

    private static boolean mayRepeat(Event event) {
        return event.request().isPresent()
                || event.records().stream()
                        .flatMap(record -> record.info().details().stream())
                        .anyMatch(detail -> detail.name().equals("failures")
                                && !detail.value().equals("0"));
    }

    private Stream<Event> events(EventPage first, int tail) {
        Stream<Event> matching =
                pages(first, tail >= 0).flatMap(page -> page.events().stream()).filter(this::take);
        if (tail < 0) {
            return matching;
        }
        Deque<Event> oldestFirst = new ArrayDeque<>();
        matching.limit(tail).forEach(oldestFirst::addFirst);
        return oldestFirst.stream();
    }

    private Stream<EventPage> pages(EventPage first, boolean newestFirst) {
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        page -> page.orElseThrow()
                                .next()
                                .map(cursor -> unpruned(first, log.search(filter, cursor, PAGE, newestFirst))))
                .map(Optional::orElseThrow);
    }

    private static EventPage unpruned(EventPage first, EventPage page) {
        if (!page.gap().equals(first.gap())) {
            throw Fault.FUNCTION_FAILED.because("the audit log was pruned while it was being read: try again");
        }
        return page;
    }

    private static Stream<AuditService.Entry> entries(Event event) {
        return event.records().stream()
                .map(record -> AuditService.Entry.of(record.info().seq(), record.encoded()));
    }
}
