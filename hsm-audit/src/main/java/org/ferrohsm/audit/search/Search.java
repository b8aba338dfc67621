// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.AuditEvents.EventRecord;
import org.ferrohsm.core.admin.AuditEvents.Gap;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.ferrohsm.core.admin.WebhookOperations.Notice;

/** One call's search for events. */
final class Search {
    /** Bound the work and the answer of one call, however few events match and however long they are. */
    private static final int MAX_EXAMINED = 20_000;

    private static final int MAX_RECORDS = 2000;

    private final LogReader log;
    private final Folding folding;
    private final Labels labels;
    private final List<Event> found = new ArrayList<>();
    private int examined;
    private int records;

    Search(LogReader log) {
        this.log = log;
        this.folding = new Folding(log);
        this.labels = new Labels(log);
    }

    /** {@code cursor} is the first number that is wanted or, going backwards, the first that is not. */
    EventPage page(EventFilter filter, long cursor, long limit, boolean newestFirst) {
        Query query = query(filter);
        Optional<Long> next = (newestFirst ? log.backwards(query, 0, cursor) : log.forwards(query, cursor, log.end))
                .filter(entry -> !take(entry, filter, limit))
                .findFirst()
                .map(entry -> newestFirst ? entry.seq() + 1 : entry.seq());
        Optional<Gap> gap = gap().filter(before -> filter.since() < before.until());
        log.requireUnpruned();
        return new EventPage(List.copyOf(found), next, gap);
    }

    /** Adds the event of a record, if it has one that matches. Returns false, and does nothing, if the page is full. */
    private boolean take(Entry entry, EventFilter filter, long limit) {
        if (examined++ >= MAX_EXAMINED) {
            return false;
        }
        if (filter.topic().equals(Optional.of(Topic.MAIN)) && MainEvents.isRoutine(entry, filter)) {
            return true;
        }
        Optional<EventRecords> folded =
                folding.eventAt(entry).filter(each -> entry.isUnreadable() || matches(each, filter));
        if (folded.isEmpty()) {
            return true;
        }
        if (found.size() >= limit || records >= MAX_RECORDS) {
            return false;
        }
        records += folded.get().records().size();
        return found.add(
                event(folded.get(), folded.get().records(), filter.token().isPresent()));
    }

    /** Finds the main record of every event that matches. */
    private Query query(EventFilter filter) {
        List<Set<String>> clauses = new ArrayList<>();
        filter.token().ifPresent(id -> clauses.add(Set.of(Terms.token(id))));
        filter.outcome().ifPresent(outcome -> clauses.add(Set.of(Terms.outcome(outcome))));
        filter.topic()
                .ifPresent(topic -> clauses.add(topic == Topic.MAIN ? MainEvents.terms() : Set.of(Terms.topic(topic))));
        filter.request().ifPresent(id -> clauses.add(termsOfRequest(id.toString())));
        if (!filter.actions().isEmpty()) {
            clauses.add(filter.actions().stream().map(Terms::action).collect(Collectors.toSet()));
        }
        if (!filter.key().isEmpty()) {
            clauses.add(labels.termsFor(filter.key()));
        }
        if (!filter.person().isEmpty()) {
            // The owners and approvers of a request are not in its main record.
            clauses.add(Set.of(Terms.person(RequesterId.nameOf(filter.person())), Terms.topic(Topic.REQUESTS)));
        }
        return new Query(clauses, filter.since(), filter.until(), true);
    }

    private Set<String> termsOfRequest(String id) {
        Set<String> terms = new HashSet<>(Set.of(Terms.decisions(id), Terms.waits(id)));
        log.backwards(Query.anyOf(Terms.spendings(id)), 0, log.end)
                .findFirst()
                .ifPresent(spending -> terms.add(Terms.deedsOf(spending)));
        return terms;
    }

    /** What the main record alone cannot decide. */
    private static boolean matches(EventRecords event, EventFilter filter) {
        return filter.outcome().map(event.outcome()::equals).orElse(true)
                && (filter.person().isEmpty() || event.involves(RequesterId.nameOf(filter.person())));
    }

    private Optional<Gap> gap() {
        if (log.first > 0) {
            // The record that names the archive follows the segment's start soon.
            String archive = log.forwards(
                            Query.anyOf(Terms.action(AuditAction.LOG_PRUNE.name())), 0, log.first + 16 * Block.SIZE)
                    .filter(entry -> entry.number(Segments.BEFORE) == log.first)
                    // Its folder is none of a token's business.
                    .map(entry -> entry.text("archive").replaceFirst("(?s).*/", ""))
                    .findFirst()
                    .orElse("");
            return Optional.of(new Gap(log.at(log.first).map(Entry::time).orElse(0L), false, archive));
        }
        return log.at(1)
                .filter(entry -> entry.event().is(AuditAction.RESTORE))
                .map(entry -> new Gap(entry.time(), true, entry.text("old-log")));
    }

    /** What webhooks tell of a token, oldest first. */
    EventLog.Notices notices(UUID token, long since, long from, long before, int limit) {
        Query query =
                new Query(List.of(Set.of(Terms.NOTICE), Set.of(Terms.token(token))), since, Long.MAX_VALUE, false);
        List<Notice> notices = log.forwards(query, from, before)
                .limit(limit)
                .map(entry -> new Notice(entry.notice().orElseThrow(), forNotice(folding.eventUpTo(entry))))
                .toList();
        long next = notices.size() < limit
                ? Math.min(before, log.end)
                : notices.get(limit - 1).event().seq() + 1;
        log.requireUnpruned();
        return new EventLog.Notices(notices, next);
    }

    /** A message needs no other records than those with a job's origin, the mark of a set of files, or a vote's comment. */
    private Event forNotice(EventRecords event) {
        List<Entry> shown = event.records().stream()
                .filter(entry -> Stream.of("origin", "input", "comment")
                        .anyMatch(name -> !entry.text(name).isEmpty()))
                .toList();
        return event(event, shown, true);
    }

    private Event event(EventRecords event, List<Entry> shown, boolean oneToken) {
        Entry main = event.main();
        String label = labels.of(main);
        return new Event(
                main.seq(),
                main.time(),
                main.action(),
                event.outcome(),
                Sentence.of(event, label, labels.distinction(main, label, oneToken)),
                event.actor(),
                label,
                event.approvers(),
                event.request(),
                Math.max(0, event.times()),
                shown.stream()
                        .map(entry -> new EventRecord(entry.info(), entry.encoded()))
                        .toList());
    }
}
