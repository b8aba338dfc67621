// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RestoreReview;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Carries a restored token's governance over into its new audit log. It closes the requests that were pending or
 * approved at the time of the backup, because they may have been used since. It then asks the administration quorum to
 * review the restore.
 */
public final class Restoration {
    private static final String WHY = "the token has been restored from a backup";

    static final String TIME = Registry.LASTING + "restored";

    private final Ledger ledger;
    private final AuditLog audit;
    private final RequestStore requestStore;

    public Restoration(Ledger ledger, AuditLog audit, VoteCounter voteCounter, SecureRandom random) {
        this.ledger = ledger;
        this.audit = audit;
        this.requestStore = new RequestStore(voteCounter, random);
    }

    /**
     * Removes the time of the last restore. For some days after that time, the service's credentials can be reissued
     * without votes, and setting the token's time back would start that period again.
     */
    static void forget(StoreWriter tx, GovernanceState state) {
        state.remove(tx, Registry.entry(state, TIME));
    }

    /** Returns when the token was last restored, in milliseconds by the token's own time. */
    public static Optional<Long> time(Registry.Rows rows) {
        return rows.get(TIME).map(row -> ByteBuffer.wrap(row).getLong());
    }

    /**
     * Records that a token has been restored, closes its requests, and opens the review if it has a policy.
     *
     * @param event the audit record of the restore
     * @param backup the digest of the backup
     * @param facts builds the text for the reviewers from the number of requests that were closed
     */
    public void adopt(
            StoreWriter tx,
            UUID token,
            Requester requester,
            AuditEvent.Builder event,
            byte[] backup,
            IntFunction<RestoreReview> facts) {
        GovernanceState state = ledger.restored(tx, token).orElse(null);
        if (state == null) {
            audit.append(tx, event.token(token).build());
            return;
        }
        state.put(
                tx,
                Registry.entry(state, TIME),
                ByteBuffer.allocate(Long.BYTES).putLong(state.now()).array(),
                new byte[0]);
        List<RequestRecord> open = requestStore.all(tx, state);
        for (RequestRecord each : open) {
            // Discard the audit record: the log that recorded these requests has ended, and the new log does not know
            // them.
            requestStore.end(tx, state, each, RequestState.Event.SUPERSESSION, WHY, new ArrayList<>());
        }
        KeptSignatures.removeAll(tx, state);
        List<AuditEvent.Builder> events = new ArrayList<>();
        events.add(event.detail("requests-ended", open.size()));
        Governance.policy(tx, state).ifPresent(activePolicy -> {
            GovernedAction review = GovernedAction.onToken(
                    token,
                    requester,
                    AuditAction.RESTORE,
                    GovernedOperation.REVIEW,
                    facts.apply(open.size()).description());
            requestStore.request(
                    tx,
                    state,
                    activePolicy,
                    review,
                    review.subject(backup),
                    RequestStore.review(activePolicy.policy().administration().quorum()),
                    events);
        });
        ledger.save(tx, state, events);
    }
}
