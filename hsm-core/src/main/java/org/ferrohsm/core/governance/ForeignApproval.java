// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * The request and votes that a front sends to a co-signer of a shared key. The co-signer checks them against its own
 * rules and approvers. It does not spend the approval, because it must sign again if another co-signer fails (ADR 46).
 *
 * @param token the id of the front's token
 * @param object the key's id on the front
 * @param request the encoded request; empty if the front has asked for no approval
 */
public record ForeignApproval(UUID token, UUID object, byte[] request, List<byte[]> votes) {
    /**
     * How far in the future a vote's time may be. That time comes from the approver's clock, which never quite agrees
     * with this machine's.
     */
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    /**
     * Checks the policy and the votes without using the share. It throws and records the refusals that {@link #use}
     * would, except those from limits and modules.
     */
    public void check(Governance governance, ActivePolicy activePolicy, GovernedAction action, byte[] data, long now) {
        Decision decided = governance.decide(activePolicy, action);
        Decision decision = decided instanceof Decision.AsksModules asks ? asks.otherwise() : decided;
        try {
            if (decision instanceof Decision.Deny deny) {
                throw Reason.POLICY_DENIED.because(deny.reason());
            }
            if (decision instanceof Decision.NeedsApproval needs) {
                approvers(
                        governance.requestStore().voteCounter(),
                        needs.terms(),
                        activePolicy.people(),
                        action,
                        data,
                        now);
            }
        } catch (HsmException e) {
            governance
                    .audit()
                    .refusals()
                    .record(action.event(action.action())
                            .failed(e.fault())
                            .detail("policy", String.valueOf(e.getMessage()))
                            .build());
            throw e.fault().because("the policy does not allow it: " + e.getMessage(), e);
        }
    }

    /** Counts and records one use of a share, or throws if the policy does not allow it. */
    public void use(Governance governance, GovernedAction action, byte[] input, UnaryOperator<HsmObject> newest) {
        governance.perform(
                action,
                CallBytes.digest(input),
                governance.hasModules(action.token()) ? Message.of(input) : null,
                newest,
                new Execution.Cosign(this),
                tx -> List.of(action.event(action.action())));
    }

    /**
     * Checks the votes against these terms, and returns the names of the approvers whose votes count. Throws
     * FUNCTION_REJECTED with the reason if the terms are not met.
     */
    List<String> approvers(
            VoteCounter voteCounter, ApprovalTerms terms, People people, GovernedAction action, byte[] data, long now) {
        if (request.length == 0) {
            throw refusal("approval is needed from " + terms.quorum() + ", and the front has sent none");
        }
        try {
            Request decoded = Request.decode(request);
            requireFor(decoded, action, data);
            return count(voteCounter, decoded, terms, people, action, now);
        } catch (CborException e) {
            throw refusal("the request or a vote is malformed");
        }
    }

    private void requireFor(Request decoded, GovernedAction action, byte[] data) {
        Subject subject = decoded.subject();
        if (!subject.token().equals(token)
                || !object.equals(subject.object())
                || subject.operation() != GovernedOperation.SIGN) {
            throw refusal("the request is not for a signature with this key");
        }
        if (decoded.isActivation()) {
            throw refusal("an activation does not count on a co-signer: each signature needs its own approval");
        }
        boolean sameLabel = decoded.label().equals(action.label())
                || decoded.label()
                        .equals(GovernedAction.facts(Objects.requireNonNull(action.key()))
                                .label());
        if (!sameLabel || !decoded.tags().equals(action.tags())) {
            throw refusal("the request names another label or other tags than this share has");
        }
        if (!Objects.equals(subject.mechanism(), action.mechanism())
                || !Arrays.equals(subject.parameters(), action.parameters())
                || !Arrays.equals(subject.data(), data)) {
            throw refusal("the request is for other data, or for another mechanism");
        }
    }

    private List<String> count(
            VoteCounter voteCounter,
            Request decoded,
            ApprovalTerms terms,
            People people,
            GovernedAction action,
            long now) {
        long oldest = now - terms.decideWithin().plus(terms.useWithin()).toMillis();
        // Exclude whoever started the CI run. If the front's policy does not, the request's requester lacks that
        // person's accounts.
        RequesterId starter = RequestWording.origin(decoded)
                .filter(job -> terms.barsStarter())
                .map(RequesterId::ofStarter)
                .orElse(RequesterId.NOBODY);
        List<Approver> counting = new ArrayList<>();
        long newest = 0;
        for (Vote vote : votes.stream().map(Vote::decode).toList()) {
            Optional<Approver> approver = voteCounter
                    .keyFileApproval(decoded, vote, terms.quorum(), people)
                    .filter(each -> !each.asks(action.requester().id()) && !each.asks(starter));
            if (approver.isEmpty()) {
                continue;
            }
            if (vote.time() > now + CLOCK_TOLERANCE_MILLIS || vote.time() < oldest) {
                throw refusal("the vote of " + approver.get().name() + " is "
                        + (vote.time() < oldest ? "too old" : "from the future"));
            }
            counting.add(approver.get());
            newest = Math.max(newest, vote.time());
        }
        List<String> names =
                counting.stream().map(Approver::name).distinct().sorted().toList();
        if (!terms.quorum().isMetBy(People.groupsByPerson(counting).values())) {
            throw refusal("approval is needed from " + terms.quorum() + " with key files, and "
                    + (names.isEmpty()
                            ? "no vote counts here"
                            : "only the votes of " + String.join(", ", names) + " count here"));
        }
        if (now - newest > terms.useWithin().toMillis()) {
            throw refusal("the approval has expired here");
        }
        return names;
    }

    private static HsmException refusal(String why) {
        return Fault.FUNCTION_REJECTED.because(why);
    }
}
