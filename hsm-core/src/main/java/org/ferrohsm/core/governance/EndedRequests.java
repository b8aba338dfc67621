// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.admin.AuditOperations.EndedRequest;
import org.ferrohsm.core.admin.AuditOperations.RequestId;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Lists and deletes the ended requests that were opened in a part of the audit log which has moved to a log archive. No
 * decision depends on them any more, but they contain the approvers' signatures, which the log does not.
 */
public record EndedRequests(Governance governance) {
    /**
     * A request is listed only if it was opened at least this long before the oldest record that is still in the store.
     * A program that is waiting for a newer one may still ask how it ended.
     */
    private static final Duration STAY = Duration.ofHours(1);

    private static final int PAGE_BYTES = 1 << 20;
    private static final Comparator<RequestId> ORDER =
            Comparator.comparing(RequestId::token).thenComparing(RequestId::request);

    /** Returns the next page of these requests, beginning behind {@code after}. The list is empty at the end. */
    public List<EndedRequest> page(Optional<RequestId> after) {
        return governance.store().read(tx -> {
            long before = archivedUntil(tx);
            List<EndedRequest> page = new ArrayList<>();
            long bytes = 0;
            for (RequestId id : ids(tx, after)) {
                Optional<GovernanceState> state = governance.ledger().read(tx, id.token());
                Optional<RequestRecord> over = state.flatMap(book -> over(tx, book, id, before));
                if (over.isPresent()) {
                    EndedRequest found = new EndedRequest(
                            id, over.get().encode(), ChangeRows.text(tx, state.orElseThrow(), id.request()));
                    page.add(found);
                    bytes += found.record().length
                            + found.text().map(text -> text.length).orElse(0);
                }
                if (bytes >= PAGE_BYTES) {
                    break;
                }
            }
            return page;
        });
    }

    /** Deletes these requests, but only those that {@link #page} would return. */
    public void remove(List<RequestId> ids) {
        governance.store().write(tx -> {
            long before = archivedUntil(tx);
            for (RequestId id : ids) {
                governance
                        .ledger()
                        .read(tx, id.token())
                        .filter(state -> over(tx, state, id, before).isPresent())
                        .ifPresent(state -> {
                            ChangeRows.forget(tx, state, id.request());
                            state.entry(EntryKind.REQUEST, id.request()).remove(tx);
                        });
            }
            return true;
        });
    }

    private Optional<RequestRecord> over(StoreReader tx, GovernanceState state, RequestId id, long before) {
        return governance
                .requestStore()
                .find(tx, state, id.request())
                .filter(record -> record.state().isOver() && record.request().opened() < before);
    }

    private static List<RequestId> ids(StoreReader tx, Optional<RequestId> after) {
        return tx.tokens().stream()
                .flatMap(token -> EntryKind.REQUEST.in(token.id(), "").suffixes(tx).stream()
                        .filter(name -> name.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"))
                        .map(name -> new RequestId(token.id(), UUID.fromString(name))))
                .filter(id -> after.isEmpty() || ORDER.compare(id, after.get()) > 0)
                .sorted(ORDER)
                .toList();
    }

    private static long archivedUntil(StoreReader tx) {
        return tx.audit(Segments.first(tx), 1).stream()
                .flatMap(row -> AuditRecord.of(row).stream())
                .filter(record -> Segments.treeBefore(record).isPresent())
                .mapToLong(record -> record.wallMillis() - STAY.toMillis())
                .findAny()
                .orElse(0);
    }
}
