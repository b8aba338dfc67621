// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.ferrohsm.core.admin.ServiceOperations.RecordDetail;
import org.ferrohsm.core.admin.ServiceOperations.RecordInfo;
import org.ferrohsm.core.admin.WebhookOperations.Notice;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** A log as events (ADR 30). The index only saves time: without it, every answer is the same. Safe for many threads. */
public final class EventLog {
    /** Notices, and the number of the first record that has not been looked at. */
    public record Notices(List<Notice> notices, long next) {}

    private final LogRows rows;
    private final Index index;

    private EventLog(LogRows rows, @Nullable StoredIndex stored) {
        this.rows = rows;
        this.index = new Index(rows, stored);
    }

    /** The log of a store that is in use. What is missing of the index is saved. */
    public static EventLog of(TokenStore store, LogEntries entries) {
        LogRows.Stored rows = new LogRows.Stored(store);
        return new EventLog(rows, new StoredIndex(rows, entries, true));
    }

    /** The log of a store that must not be changed. {@code entries} is null without the root key. */
    public static EventLog readOnly(TokenStore store, @Nullable LogEntries entries) {
        LogRows.Stored rows = new LogRows.Stored(store);
        return new EventLog(rows, entries == null ? null : new StoredIndex(rows, entries, false));
    }

    /** Passes the log in archives or exports to {@code work}. */
    public static void read(AuditSource source, Consumer<EventLog> work) {
        try (SpooledRows rows = new SpooledRows()) {
            rows.fill(source);
            work.accept(new EventLog(rows, null));
        } catch (IOException | UncheckedIOException e) {
            throw Fault.DEVICE_MEMORY.because(
                    "cannot copy the records to a temporary file (" + e.getMessage()
                            + "): make room, or add --format records",
                    e);
        }
    }

    /**
     * Some events that match.
     *
     * @param cursor that of the previous page; at first 0, or {@link Long#MAX_VALUE} with {@code newestFirst}
     */
    public EventPage search(EventFilter filter, long cursor, long limit, boolean newestFirst) {
        if (limit < 1) {
            throw Fault.ARGUMENTS_BAD.because("a page must have room for an event");
        }
        return new Search(reader()).page(filter, cursor, limit, newestFirst);
    }

    /** A record before which all are older than a time and, as far as the index knows, readable. A clock may have been set back. */
    public long firstSince(long millis) {
        LogReader log = reader();
        return log.forwards(new Query(List.of(), millis, Long.MAX_VALUE, true), 0, log.end)
                .mapToLong(Entry::seq)
                .findFirst()
                .orElse(log.end);
    }

    /** The newest events that match, without damaged records. */
    public List<Event> newest(EventFilter filter, int count) {
        return newest(filter, Long.MAX_VALUE, count, event -> true);
    }

    /** One event for each of the newest requests that have been used or have ended, before a record. */
    public List<Event> pastRequests(UUID token, long before, int count) {
        EventFilter requests = EventFilter.ALL.withToken(token).withTopic(Topic.REQUESTS);
        // A search for each outcome, so that the index passes over the open requests.
        return Stream.of(Outcome.values())
                .filter(outcome -> outcome != Outcome.OPEN)
                .flatMap(outcome -> newest(
                        requests.withOutcome(outcome),
                        before,
                        count,
                        event -> event.request()
                                .filter(id -> isLastOf(id, event))
                                .isPresent())
                        .stream())
                .sorted(Comparator.comparingLong(Event::seq).reversed())
                .limit(count)
                .toList();
    }

    /** A request can have several events, of which an earlier page may have had one. */
    private boolean isLastOf(UUID request, Event event) {
        EventFilter all = EventFilter.ALL;
        EventFilter same = new EventFilter(
                all.token(), "", "", Optional.of(request), all.outcome(), all.topic(), all.actions(), 0, all.until());
        return newest(same, 1).stream().allMatch(last -> last.seq() == event.seq());
    }

    private List<Event> newest(EventFilter filter, long before, int count, Predicate<Event> wanted) {
        List<Event> found = new ArrayList<>();
        Optional<Long> cursor = Optional.of(before);
        while (cursor.isPresent() && found.size() < count) {
            EventPage page = search(filter, cursor.get(), count - found.size(), true);
            page.events().stream()
                    .filter(event -> !event.action().equals(Event.UNREADABLE) && wanted.test(event))
                    .forEach(found::add);
            cursor = page.next();
        }
        return found;
    }

    /** What webhooks tell of a token from the time {@code since} on, in the records from {@code from} to before {@code before}. */
    public Notices notices(UUID token, long since, long from, long before, int limit) {
        return new Search(reader()).notices(token, since, from, before, limit);
    }

    /** A record for display. */
    public static RecordInfo view(AuditRow row) {
        return Entry.of(row).info();
    }

    /** Shows records with the label of their key, also those that only have its id. The function is for one call. */
    public Function<AuditRow, RecordInfo> recordViews() {
        Labels labels = new Labels(reader());
        return row -> {
            Entry entry = Entry.of(row);
            RecordInfo info = entry.info();
            List<RecordDetail> details = new ArrayList<>(info.details());
            if (entry.label().isEmpty() && !labels.of(entry).isEmpty()) {
                details.add(new RecordDetail("label", labels.of(entry)));
            }
            return new RecordInfo(info.seq(), info.time(), info.operation(), info.result(), info.actor(), details);
        };
    }

    /** Indexes 4,096 more records, if there are that many. Returns whether it did. */
    public boolean indexMore() {
        return index.advance();
    }

    /** Indexes the newest 4,096, unless that has been done. Programs that end at once thus keep the index up to date. */
    public void indexNewest() {
        index.addNewest();
    }

    private LogReader reader() {
        return new LogReader(rows, index);
    }
}
