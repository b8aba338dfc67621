// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.OverviewOperations.Approval;
import org.ferrohsm.core.admin.OverviewOperations.ApprovalPage;
import org.ferrohsm.core.admin.OverviewOperations.DifferenceLine;
import org.ferrohsm.core.admin.OverviewOperations.Queue;
import org.ferrohsm.core.admin.ServiceOperations.RequestInfo;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.change.Difference;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.service.GovernanceService;

/** The requests that {@link RequestViews} lets a caller see, in words and sorted by what the caller has to do with them. */
public record ApprovalViews(RequestViews requests, GovernanceService governance, EventLog events, Clock clock) {
    private static final int MAX_PAGE = 50;

    /** Bounds the work for one page of past requests, however few of them match. */
    private static final int MAX_READ = 500;

    /** It has the 18 digits that the service accepts, and no log reaches it. */
    private static final long HIGHEST_CURSOR = 999_999_999_999_999_999L;

    private record Slice(List<RequestRecord> records, Optional<Long> next) {}

    public ApprovalPage list(Viewer caller, Queue queue, String search, Optional<Long> cursor, long limit) {
        if (cursor.orElse(0L) < 0 || limit < 1 || limit > MAX_PAGE) {
            throw Fault.ARGUMENTS_BAD.because("a page can have 1 to " + MAX_PAGE + " requests");
        }
        People people = requests.people(caller);
        Map<Queue, List<RequestRecord>> stored = governance.requests(caller.token()).stream()
                .filter(each -> RequestViews.isVisible(caller, each))
                .collect(Collectors.groupingBy(each -> queueOf(each, caller, people)));
        List<RequestRecord> matching = stored.getOrDefault(queue, List.of()).stream()
                .filter(each -> RequestViews.mentions(each.request(), search))
                .toList();
        Slice slice = queue == Queue.PAST
                ? past(caller, matching, search, cursor, (int) limit)
                : slice(matching, cursor.orElse(0L), (int) limit);
        return new ApprovalPage(
                slice.records.stream()
                        .map(each -> view(
                                caller,
                                each,
                                people,
                                requests.view(each, people, List.of()),
                                List.of(),
                                Optional.empty()))
                        .toList(),
                slice.next,
                stored.getOrDefault(Queue.MINE, List.of()).size(),
                stored.getOrDefault(Queue.OTHERS, List.of()).size());
    }

    private Queue queueOf(RequestRecord record, Viewer caller, People people) {
        if (record.isOverdue(clock.millis()) || record.isReviewed()) {
            return Queue.PAST;
        }
        return RequestViews.awaits(caller, record, people) ? Queue.MINE : Queue.OTHERS;
    }

    private static Slice slice(List<RequestRecord> all, long from, int limit) {
        return new Slice(
                all.stream().skip(from).limit(limit).toList(),
                all.size() - from > limit ? Optional.of(from + limit) : Optional.empty());
    }

    /**
     * The log only learns that a request has expired when the next one is opened, so the {@code overdue} ones come first,
     * with the finished reviews. Their cursors count down from the highest number, and those of the log are its records' numbers.
     */
    private Slice past(Viewer caller, List<RequestRecord> overdue, String search, Optional<Long> cursor, int limit) {
        long before = Math.min(cursor.orElse(HIGHEST_CURSOR), HIGHEST_CURSOR);
        List<RequestRecord> found = new ArrayList<>();
        for (long shown = HIGHEST_CURSOR - before; shown < overdue.size(); shown++) {
            if (found.size() == limit) {
                return new Slice(found, Optional.of(HIGHEST_CURSOR - shown));
            }
            found.add(overdue.get((int) (overdue.size() - 1 - shown)));
            before--;
        }
        for (int read = 0; read < MAX_READ; read += limit + 1) {
            List<Event> closed = events.pastRequests(caller.token(), before, limit + 1);
            for (Event event : closed) {
                Optional<RequestRecord> record = event.request()
                        .flatMap(id -> governance.request(caller.token(), id))
                        .filter(each ->
                                RequestViews.isVisible(caller, each) && RequestViews.mentions(each.request(), search));
                if (record.isPresent() && found.size() == limit) {
                    return new Slice(found, Optional.of(before));
                }
                record.ifPresent(found::add);
                before = event.seq();
            }
            if (closed.size() <= limit) {
                return new Slice(found, Optional.empty());
            }
        }
        return new Slice(found, Optional.of(before));
    }

    public Approval show(Viewer caller, UUID id) {
        RequestRecord record = requests.require(caller, id);
        People people = requests.people(caller);
        RequestInfo info = requests.view(record, people, RequestViews.passkeys(record.request(), people));
        try {
            List<Difference.Line> lines = Difference.of(record.request(), governance.changeText(caller.token(), id));
            return view(caller, record, people, info, lines(lines), Optional.empty());
        } catch (HsmException e) {
            if (e.fault() != Fault.DATA_INVALID) {
                throw e;
            }
            return view(caller, record, people, info, List.of(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    public static List<DifferenceLine> lines(List<Difference.Line> difference) {
        return difference.stream()
                .map(line -> new DifferenceLine(line.sign().name().toLowerCase(Locale.ROOT), line.item(), line.text()))
                .toList();
    }

    private Approval view(
            Viewer caller,
            RequestRecord record,
            People people,
            RequestInfo info,
            List<DifferenceLine> difference,
            Optional<String> unreadable) {
        Request request = record.request();
        return new Approval(
                info,
                RequestWording.headline(request),
                RequestWording.askedBy(request),
                RequestWording.origin(request).map(JobOrigin::line),
                record.isOverdue(clock.millis()) ? "" : RequestWording.missing(record, people),
                RequestViews.role(caller, record, people),
                request.useWithin(),
                difference,
                unreadable);
    }
}
