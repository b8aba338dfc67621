// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.crypto.engine.Engines;

/** Decides which votes on a request count, and whether they reach the quorum. */
public final class VoteCounter {
    private final Engines engines;
    private final Set<ApprovalRule> rules;

    public VoteCounter(Engines engines) {
        this(engines, EnumSet.allOf(ApprovalRule.class));
    }

    private VoteCounter(Engines engines, Set<ApprovalRule> rules) {
        this.engines = engines;
        this.rules = rules;
    }

    /** Returns a copy that does not enforce one rule. It is for tests. */
    VoteCounter without(ApprovalRule rule) {
        Set<ApprovalRule> fewer = EnumSet.copyOf(rules);
        fewer.remove(rule);
        return new VoteCounter(engines, fewer);
    }

    /**
     * Checks a vote, and returns the approver who cast it.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED, with the reason, if the vote does not count
     */
    private Approver requireValid(Request request, Vote vote, People people) {
        Approver approver = people.with(vote.key())
                .orElseThrow(() -> Fault.FUNCTION_REJECTED.because(
                        "the signing key does not belong to an approver of this token"));
        objection(request, vote, approver).ifPresent(why -> {
            throw Fault.FUNCTION_REJECTED.because(approver.name() + "'s vote does not count: " + why);
        });
        return approver;
    }

    /**
     * Checks a vote, and returns the request's record with that vote added.
     *
     * @param emergency whether the break-glass quorum may approve now
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED, with the reason, if the vote does not count or
     *     the request's state does not allow it
     */
    public RequestRecord cast(RequestRecord record, Vote vote, People people, long now, boolean emergency) {
        Vote.checkComment(vote.comment());
        Approver approver = requireValid(record.request(), vote, people);
        requireTimely(record.request(), vote, approver, emergency);
        List<Vote> votes = new ArrayList<>(record.votes().values());
        votes.add(vote);
        boolean enough = isMet(record.request(), votes, people)
                || (emergency && isMetInEmergency(record.request(), votes, people));
        return record.voted(approver.name(), vote, enough, now);
    }

    /**
     * Refuses an approval by somebody who is only in the break-glass quorum, until the break-glass delay has passed.
     * Such a person can deny the request at any time.
     */
    private static void requireTimely(Request request, Vote vote, Approver approver, boolean emergency) {
        if (!emergency && vote.verdict() == Verdict.APPROVE && !isAmong(request.quorum(), approver)) {
            throw Fault.FUNCTION_REJECTED.because(
                    approver.name()
                            + " can only approve in an emergency, after the request has waited for the rule's break-glass delay");
        }
    }

    /** Whether the approver belongs to one of the quorum's groups. */
    public static boolean isAmong(Quorum quorum, Approver approver) {
        return quorum.groups().stream().anyMatch(approver.groups()::contains);
    }

    /**
     * Whether these votes meet the request's break-glass quorum. Each vote is verified again, and passkeys do not
     * count.
     */
    public boolean isMetInEmergency(Request request, Collection<Vote> votes, People people) {
        Emergency emergency = request.emergency();
        return emergency != null && isMet(emergency.quorum(), request, votes, people.withoutPasskeys());
    }

    /** Whether these votes meet the request's regular quorum. Each vote is verified again. */
    public boolean isMet(Request request, Collection<Vote> votes, People people) {
        List<Quorum> parts = request.quorum().parts();
        return isMet(parts.get(0), request, votes, people)
                && parts.stream().skip(1).allMatch(part -> isMet(part, request, votes, people.withoutPasskeys()));
    }

    private boolean isMet(Quorum quorum, Request request, Collection<Vote> votes, People people) {
        List<Approver> counting = new ArrayList<>();
        for (Vote vote : votes) {
            if (vote.verdict() == Verdict.APPROVE) {
                people.with(vote.key())
                        .filter(approver -> objection(request, vote, approver).isEmpty())
                        .ifPresent(counting::add);
            }
        }
        Collection<Set<String>> persons = rules.contains(ApprovalRule.PERSONS_COUNT)
                ? People.groupsByPerson(counting).values()
                : counting.stream().map(Approver::groups).toList();
        return quorum.isMetBy(persons);
    }

    /**
     * Returns the approver who cast a vote, if the vote is a valid approval by key file that counts towards
     * {@code quorum}. It serves to count votes towards a quorum other than the request's own.
     */
    public Optional<Approver> keyFileApproval(Request request, Vote vote, Quorum quorum, People people) {
        return people.with(vote.key())
                .filter(approver -> vote.verdict() == Verdict.APPROVE
                        && vote.assertion() == null
                        && !approver.hasPasskey()
                        && isAmong(quorum, approver)
                        && !approver.asks(request.subject().requester())
                        && Arrays.equals(vote.request(), request.digest())
                        && ApproverKey.verifies(engines, vote.key(), vote.signed(), vote.signature()));
    }

    private Optional<String> objection(Request request, Vote vote, Approver approver) {
        if (rules.contains(ApprovalRule.BINDING) && !Arrays.equals(vote.request(), request.digest())) {
            return Optional.of("it is for another request");
        }
        if (rules.contains(ApprovalRule.REQUESTER_APART)
                && approver.asks(request.subject().requester())) {
            boolean hasStarted = RequestWording.origin(request)
                    .filter(job -> approver.asks(RequesterId.ofStarter(job)))
                    .isPresent();
            return Optional.of(
                    hasStarted
                            ? "whoever started a CI run cannot approve its requests"
                            : "requesters cannot approve their own requests");
        }
        Emergency emergency = request.emergency();
        if (!isAmong(request.quorum(), approver) && (emergency == null || !isAmong(emergency.quorum(), approver))) {
            return Optional.of("they are in no group that decides this request, which needs " + request.quorum());
        }
        Assertion assertion = vote.assertion();
        if (approver.hasPasskey() != (assertion != null)) {
            return Optional.of("it was cast with a passkey although a key file is enrolled, or the reverse");
        }
        if (assertion != null) {
            return request.passkeys() && isAmong(request.quorum().parts().get(0), approver)
                    ? assertion.objection(vote, Passkey.decode(vote.key()).orElseThrow(), engines)
                    : Optional.of("the policy requires a key file for this request");
        }
        return ApproverKey.verifies(engines, vote.key(), vote.signed(), vote.signature())
                ? Optional.empty()
                : Optional.of("its signature is wrong");
    }
}
