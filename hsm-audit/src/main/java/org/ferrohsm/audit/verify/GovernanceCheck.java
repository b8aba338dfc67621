// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.jspecify.annotations.Nullable;

/**
 * What the log tells of approvals is a history that can have been (docs/spec/approval.md): changes of a token's governance
 * are numbered without a gap, a request goes through its states, and what was approved is done only with enough persons'
 * approvals on record and as often as that allows. Who the approvers were is in the store alone.
 */
final class GovernanceCheck implements MeaningCheck {

    private static final int MAX_REQUESTS = 16_384;

    private final Map<UUID, Long> changes = new HashMap<>();
    private final Map<String, RequestHistory> requests = new RecentMap<>(MAX_REQUESTS, (id, request) -> forget());
    private final Map<String, RequestHistory> approved = new RecentMap<>(MAX_REQUESTS, (digest, request) -> forget());
    private boolean hasForgotten;

    /** Whether counts are taken from TOKEN_STATE records: only in those that open a pruned log. */
    private boolean starting;

    @Override
    public void startAt(long first) {
        starting = true;
        forget();
    }

    private void forget() {
        hasForgotten = true;
    }

    @Override
    public @Nullable Defect check(AuditRecord record) {
        String why = numbering(record.event());
        if (why == null && record.event().result().equals(AuditEvent.OK)) {
            why = objection(record.event());
        }
        return why == null ? null : new Defect(Damage.GOVERNANCE_INCONSISTENT, record.seq(), why);
    }

    private @Nullable String numbering(AuditEvent event) {
        OptionalLong number = event.number(TokenSummary.CHANGE);
        UUID token = event.token();
        starting &= event.is(AuditAction.LOG_SEGMENT) || event.is(AuditAction.TOKEN_STATE);
        if (token != null && event.is(AuditAction.TOKEN_STATE)) {
            long repeated = event.number(TokenSummary.LAST_CHANGE).orElse(0);
            long known = Objects.requireNonNullElse(changes.put(token, repeated), 0L);
            return starting || known == repeated
                    ? null
                    : "it counts " + repeated + " changes to the token's governance, but the log has " + known;
        }
        if (number.isEmpty() || token == null) {
            return null;
        }
        long expected = changes.getOrDefault(token, 0L) + 1;
        changes.put(token, number.getAsLong());
        return number.getAsLong() == expected
                ? null
                : "it is change " + number.getAsLong() + " of the token's governance, after change " + (expected - 1);
    }

    private @Nullable String objection(AuditEvent event) {
        RequestHistory.Step step = RequestHistory.Step.of(event);
        if (step == null) {
            return deed(event);
        }
        String id = event.text("request").orElse("");
        if (step == RequestHistory.Step.REQUEST) {
            RequestHistory before = requests.put(id, new RequestHistory(event));
            return before == null && event.approvalHash() != null && event.requestHash() != null
                    ? null
                    : "request " + id + " is opened a second time, or without its digests";
        }
        RequestHistory request = requests.get(id);
        if (request == null) {
            return hasForgotten ? null : "request " + id + " has never been opened";
        }
        String why = request.objection(step, event);
        if (why != null) {
            return "request " + id + ": " + why;
        }
        request.follow(step, event);
        if (request.isApproved()) {
            approved.put(key(event.approvalHash()), request);
        }
        return null;
    }

    /** What was done with an approval: its own record comes before the one that spends the approval. */
    private @Nullable String deed(AuditEvent event) {
        if (event.approvalHash() == null) {
            return null;
        }
        RequestHistory request = approved.get(key(event.approvalHash()));
        if (request == null) {
            return hasForgotten ? null : "it names an approval that nobody has given";
        }
        return request.done(event) ? null : "it names an approval that had already ended";
    }

    private static String key(byte @Nullable [] digest) {
        return Arrays.toString(digest);
    }
}
