// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.TokenOperations.TimeReport;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Sets a token's time back to the machine's clock, after a wrong clock has moved it ahead (ADR 99). Under any policy
 * this needs the administration quorum. Expired credentials can become valid again, and the approval covers only those
 * that the request lists.
 */
public record TimeReset(Governance governance) {
    public static final String ADVICE = "check the clock, and once it is right, run `ferrohsm token reset-time`";

    private static final String ASKED = "set the token's time back to that of the clock, which showed ";
    private static final String WHY = "the token's time was set back";

    /** How far an approver's clock may be ahead of this machine's. */
    private static final Duration VOTE_TOLERANCE = Duration.ofMinutes(10);

    /** Returns a message that says how far the token's time is ahead of the clock. {@code ahead} is in milliseconds. */
    public static String difference(long ahead) {
        return "the token's time is " + span(ahead) + " ahead of this machine's clock";
    }

    /** Returns the message of {@link #difference}, followed by advice on what to do. */
    public static String warning(long ahead) {
        return difference(ahead) + ": " + ADVICE;
    }

    /**
     * Returns the {@link #warning} as a suffix for a refusal that the token's time may have caused. It is empty unless
     * that time is ahead of the clock.
     */
    public static String note(long ahead) {
        return ahead > TimeCorrection.SKEW.toMillis() ? "; " + warning(ahead) : "";
    }

    private static String span(long millis) {
        Duration span = Duration.ofMillis(millis);
        if (span.toHours() >= 48) {
            return span.plusHours(12).toDays() + " days";
        }
        if (span.toMinutes() >= 120) {
            return span.plusMinutes(30).toHours() + " hours";
        }
        return span.toSeconds() >= 120 ? span.plusSeconds(30).toMinutes() + " minutes" : span.toSeconds() + " s";
    }

    /** Returns by how many milliseconds a token's time is ahead of the clock. */
    public long ahead(UUID token) {
        return governance
                .store()
                .read(tx -> governance.ledger().read(tx, token).map(GovernanceState::ahead))
                .orElse(0L);
    }

    private record Outcome(TimeReport report, Optional<HsmException> refusal) {}

    /**
     * Sets the token's time back, together with the corrections that {@code parts} adds to the plan. Throws
     * FUNCTION_REJECTED until it is approved.
     *
     * @param isDryRun whether to only report what would be done
     */
    public TimeReport run(TokenKeys keys, Requester requester, boolean isDryRun, Consumer<TimeCorrection> parts) {
        Outcome outcome = governance.store().write(tx -> {
            governance.slots().requireSame(tx, keys.token(), keys.initialisation());
            GovernanceState state = governance.ledger().readOrBegin(tx, keys.token());
            Attempt attempt = new Attempt(
                    new Registry.Rows(tx, state, keys.initialisation().number()), requester, parts);
            TimeReport report = attempt.report();
            return new Outcome(report, isDryRun || !report.isNeeded() ? Optional.empty() : attempt.make(tx));
        });
        if (outcome.refusal.isPresent()) {
            throw outcome.refusal.get();
        }
        return outcome.report;
    }

    /** The plan of one transaction, with the open request from an earlier run if there is one. */
    private final class Attempt {
        private final GovernanceState state;
        private final Requester requester;
        private final List<RequestRecord> open;
        private final Optional<RequestRecord> earlier;
        private final long asked;
        private final TimeCorrection plan;

        Attempt(Registry.Rows rows, Requester requester, Consumer<TimeCorrection> parts) {
            this.state = rows.state();
            this.requester = requester;
            open = governance.requestStore().all(rows.tx(), state).stream()
                    .filter(record -> record.request().subject().operation() != GovernedOperation.REVIEW)
                    .toList();
            // Reuse the earlier request, unless the clock has gone back since: that would revive more than the
            // approvers saw.
            earlier = open.stream()
                    .filter(record -> record.request().subject().operation() == GovernedOperation.TIME
                            && record.request().subject().requester().equals(requester.id())
                            && !record.isOverdue(state.now())
                            && askedAt(record) <= state.byClock() + TimeCorrection.SKEW.toMillis())
                    .reduce((older, newer) -> newer);
            asked = earlier.map(TimeReset::askedAt).orElse(state.byClock() / 1000 * 1000);
            plan = new TimeCorrection(rows, asked - TimeCorrection.SKEW.toMillis());
            Counters.correct(plan);
            parts.accept(plan);
        }

        TimeReport report() {
            return new TimeReport(
                    plan.isFuture(state.now()) || !plan.corrected.isEmpty(),
                    state.now(),
                    plan.now(),
                    ending().size(),
                    plan.revived,
                    plan.corrected,
                    plan.remaining);
        }

        private List<RequestRecord> ending() {
            return open.stream()
                    .filter(record -> !earlier.equals(Optional.of(record)))
                    .toList();
        }

        Optional<HsmException> make(StoreWriter tx) {
            String clock = ASKED + TimeCorrection.time(asked) + " when this was asked for";
            String revival = plan.revived.isEmpty()
                    ? "No credential becomes valid again"
                    : "These have expired by the token's time, and BECOME VALID AGAIN: "
                            + String.join(", ", plan.revived);
            GovernedAction action = GovernedAction.onToken(
                    state.token(),
                    requester,
                    AuditAction.TIME_RESET,
                    GovernedOperation.TIME,
                    clock + "; approve only if that was the true time. The token's time was " + span(plan.back())
                            + " ahead of it. All open requests and approvals end. " + revival);
            Optional<ActivePolicy> policy = Governance.policy(tx, state);
            if (policy.isEmpty()) {
                governance.ledger().save(tx, state, write(tx, action));
                return Optional.empty();
            }
            byte[] data = CallBytes.digest((clock + revival).getBytes(StandardCharsets.UTF_8));
            governance.requestStore().open(tx, state, action.subject(data)).ifPresent(this::requireClockOfApprovers);
            return governance.perform(tx, state, policy.get(), action, data, writer -> write(writer, action));
        }

        /**
         * Refuses an approved reset if this machine's clock is well behind the time of a vote. Each vote is signed with
         * the time of its approver's machine, which whoever sets this machine's clock cannot choose.
         */
        private void requireClockOfApprovers(RequestRecord record) {
            record.votes().forEach((approver, vote) -> {
                if (record.state() == RequestState.APPROVED && vote.time() > plan.now() + VOTE_TOLERANCE.toMillis()) {
                    throw Fault.FUNCTION_REJECTED.because(
                            "this machine's clock shows " + TimeCorrection.time(plan.now())
                                    + ", but " + approver + " voted at " + TimeCorrection.time(vote.time())
                                    + ": correct the clock. If it is right, an approver must revoke request "
                                    + record.request().id() + ", and all must vote again with right clocks");
                }
            });
        }

        private List<AuditEvent.Builder> write(StoreWriter tx, GovernedAction action) {
            List<AuditEvent.Builder> events = new ArrayList<>();
            events.add(action.event(AuditAction.TIME_RESET)
                    .detail("from", TimeCorrection.time(state.now()))
                    .detail("to", TimeCorrection.time(plan.now()))
                    .detail("revived", plan.revived.size()));
            plan.revived.forEach(
                    each -> events.add(action.event(AuditAction.CLIENT_CHANGE).detail("change", "revive " + each)));
            plan.writes.forEach(work -> events.addAll(work.run(tx)));
            // Read the requests again, because this reset's approval has just been spent. Close overdue ones too, which
            // would otherwise become valid again.
            for (RequestRecord record : governance.requestStore().all(tx, state)) {
                if (record.request().subject().operation() != GovernedOperation.REVIEW) {
                    governance.requestStore().end(tx, state, record, RequestState.Event.SUPERSESSION, WHY, events);
                }
            }
            KeptSignatures.removeAll(tx, state);
            Restoration.forget(tx, state);
            state.takeTimeOfClock();
            return events;
        }
    }

    /**
     * Parses from a request's description the clock's time when the request was opened. The time is stored nowhere
     * else, and the votes cover the description.
     */
    private static long askedAt(RequestRecord record) {
        String rest = Objects.requireNonNull(record.request().description()).substring(ASKED.length());
        return Instant.parse(rest.substring(0, rest.indexOf(' '))).toEpochMilli();
    }
}
