// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.governance.approval.ClosingReason;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Closes requests that can no longer have an effect, so that nobody votes on them. */
public record StaleRequests(Governance governance) {
    private static final EntryCodec<JobOrigin> JOB =
            EntryCodec.TEXT.map(JobOrigin::text, text -> Optional.of(new JobOrigin(text)));

    /**
     * A change of a key that invalidates its requests for revisions before {@code revision}. {@code why} is the reason
     * with which they are closed.
     */
    public record KeyChanged(long revision, String why) {
        public static final KeyChanged DESTROYED = new KeyChanged(Long.MAX_VALUE, "the key was destroyed");

        /**
         * Chooses the reason from the key's states before and after the change. {@code rotates} says that the change
         * has also added a version of the key.
         */
        public static KeyChanged of(long revision, KeyState before, KeyState after, boolean rotates) {
            if (after == before) {
                return new KeyChanged(revision, ClosingReason.KEY_CHANGED);
            }
            boolean isRotated = rotates && after == KeyState.RETIRED;
            return new KeyChanged(
                    revision, isRotated ? ClosingReason.KEY_ROTATED : ClosingReason.KEY_CHANGED + ": it is " + after);
        }
    }

    /**
     * Closes the requests for keys that have changed, because an approval is bound to one revision of its key. Call it
     * after the change has been committed.
     */
    public void close(UUID token, Map<UUID, KeyChanged> keys) {
        if (keys.isEmpty() || governance.activePolicy(token) == null) {
            return;
        }
        // Check in a read transaction first: few changes affect a request, and reading takes no lock.
        if (governance
                .store()
                .read(tx -> governance.ledger().read(tx, token).stream()
                        .flatMap(state -> governance.requestStore().all(tx, state).stream())
                        .allMatch(open -> why(open, keys).isEmpty()))) {
            return;
        }
        governance.store().write(tx -> {
            GovernanceState state = governance.ledger().readOrBegin(tx, token);
            List<AuditEvent.Builder> events = new ArrayList<>();
            for (RequestRecord open : governance.requestStore().all(tx, state)) {
                why(open, keys).ifPresent(why -> end(tx, state, open, why, events));
            }
            if (!events.isEmpty()) {
                governance.ledger().save(tx, state, events);
            }
            return true;
        });
    }

    private static Optional<String> why(RequestRecord open, Map<UUID, KeyChanged> keys) {
        Subject subject = open.request().subject();
        return Optional.ofNullable(subject.object())
                .map(keys::get)
                .filter(key -> subject.operation() != GovernedOperation.REVIEW
                        && Objects.requireNonNullElse(subject.objectVersion(), Long.MAX_VALUE) < key.revision)
                .map(KeyChanged::why);
    }

    /**
     * Closes the requests that earlier attempts of the same CI run have opened for the same account, key and operation
     * as the new request {@code opened}.
     */
    void closeEarlierAttempts(StoreWriter tx, GovernanceState state, Request opened, List<AuditEvent.Builder> events) {
        RequestWording.origin(opened).ifPresent(job -> {
            for (RequestRecord open : governance.requestStore().all(tx, state)) {
                Subject subject = open.request().subject();
                if (subject.requester()
                                .account()
                                .equals(opened.subject().requester().account())
                        && Objects.equals(subject.object(), opened.subject().object())
                        && subject.operation() == opened.subject().operation()
                        && lastJob(tx, state, open.request())
                                .filter(job::repeats)
                                .isPresent()) {
                    end(tx, state, open, "a later attempt of the run has replaced it", events);
                }
            }
        });
    }

    /**
     * Records that another CI job or attempt has repeated the call of an open request. The request keeps its votes, and
     * no longer counts as left over from an earlier attempt.
     */
    static void joined(StoreWriter tx, GovernanceState state, Request request, String origin) {
        if (!origin.isEmpty()
                && lastJob(tx, state, request)
                        .filter(job -> !job.text().equals(origin))
                        .isPresent()) {
            state.putBeside(tx, lastJob(state, request), new JobOrigin(origin));
        }
    }

    private static Optional<JobOrigin> lastJob(StoreReader tx, GovernanceState state, Request request) {
        return RequestWording.origin(request)
                .map(first -> state.beside(tx, lastJob(state, request)).orElse(first));
    }

    static void forget(StoreWriter tx, GovernanceState state, Request over) {
        RequestWording.origin(over).ifPresent(job -> lastJob(state, over).remove(tx));
    }

    private static StoreEntry<JobOrigin> lastJob(GovernanceState state, Request request) {
        return state.entry(EntryKind.REQUEST_JOB, request.id()).as(JOB);
    }

    private void end(
            StoreWriter tx, GovernanceState state, RequestRecord open, String why, List<AuditEvent.Builder> events) {
        if (open.isOverdue(state.now())) {
            governance.requestStore().expire(tx, state, open, events);
        } else {
            governance.requestStore().end(tx, state, open, RequestState.Event.SUPERSESSION, why, events);
        }
    }
}
