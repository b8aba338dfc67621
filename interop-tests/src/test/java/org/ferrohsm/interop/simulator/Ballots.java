// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.policy.Quorum;

/** The requests that approvers were shown, who has voted on each, and how often it was spent. */
final class Ballots {
    /** One request. The simulator counts its votes itself. */
    static final class Ballot {
        final Request request;

        /** The voters who have signed an approval. A person with a passkey is two voters. */
        final Set<String> approvers = new TreeSet<>();

        final Instant opened;
        Instant lastVote;

        /** The call that has opened it, in words; empty if that is not known. */
        String call = "";

        boolean hasEnded;
        long spent;

        /** Who has got a signature by it, until its key changes; and the signature in hexadecimal, if the simulator has seen it. */
        Optional<Account> signedFor = Optional.empty();

        String signature = "";

        Ballot(Request request, Instant opened) {
            this.request = request;
            this.opened = opened;
            lastVote = opened;
        }

        String headline() {
            return RequestWording.headline(request);
        }

        boolean isBy(PersonKey key) {
            return key.accounts().contains(request.subject().requester().describe());
        }

        String operation() {
            return request.subject().operation().toString();
        }
    }

    /** The simulator sees a request only when its call has ended. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final World world;
    private final Map<UUID, Ballot> all = new LinkedHashMap<>();

    Ballots(World world) {
        this.world = world;
    }

    /** Notes new requests, and returns them. */
    List<Ballot> notice(List<RequestRecord> open) {
        int known = all.size();
        for (RequestRecord record : open.stream()
                .sorted(Comparator.comparing(
                        each -> each.request().opened() + each.request().label()))
                .toList()) {
            all.computeIfAbsent(record.request().id(), id -> new Ballot(record.request(), world.time.trueTime()));
        }
        return all().subList(known, all.size());
    }

    List<Ballot> all() {
        return List.copyOf(all.values());
    }

    /** The requests that can get no more votes and uses. */
    List<Ballot> closed() {
        return all.values().stream()
                .filter(ballot -> !is(ballot, RequestState.PENDING) && !is(ballot, RequestState.APPROVED))
                .toList();
    }

    /** The request that an answer names. */
    Optional<Ballot> namedIn(Outcome outcome) {
        return all.values().stream()
                .filter(ballot ->
                        outcome.text().contains(ballot.request.id().toString().substring(0, 8)))
                .reduce((earlier, later) -> later);
    }

    /** One of the newest requests. */
    Ballot pick(Dice dice) {
        Impossible.unless(!all.isEmpty(), "there is no request");
        return all().get(Math.max(0, all.size() - 1 - (int) dice.number("request", 0, 0, 0, 1, 2)));
    }

    /** Whether the product lists a request in this state. */
    boolean is(Ballot ballot, RequestState state) {
        return world.token.requests().stream()
                .anyMatch(open -> open.request().id().equals(ballot.request.id()) && open.state() == state);
    }

    /** Signs a vote. An approval counts from now on, since anybody can hand it in. */
    byte[] sign(Ballot ballot, String voter, Verdict verdict) {
        if (verdict == Verdict.APPROVE) {
            count(ballot, voter);
        }
        byte[] digest = ballot.request.digest();
        long now = world.time.clock.millis();
        return (Authenticator.isPasskey(voter)
                        ? new Authenticator(voter).vote(digest, verdict, now)
                        : Vote.cast(digest, verdict, Prepared.key(voter), now))
                .encode();
    }

    /** Notes that an approval has been signed. */
    void count(Ballot ballot, String voter) {
        ballot.approvers.add(voter);
        ballot.lastVote = is(ballot, RequestState.APPROVED) ? ballot.lastVote : world.time.trueTime();
    }

    Outcome vote(Ballot ballot, String voter, Verdict verdict) {
        Outcome outcome = handIn(ballot, sign(ballot, voter, verdict));
        if (outcome.isDone() && !isAsked(ballot, voter) && !hasSayInEmergency(ballot, voter, verdict)) {
            world.fail(Check.QUORUM, "the vote of a stranger or of the requester is accepted", voter);
        }
        if (outcome.isDone()
                && verdict == Verdict.APPROVE
                && world.token.requests().stream()
                        .noneMatch(open -> open.request().id().equals(ballot.request.id())
                                && open.approvedBy().contains(voter))
                && world.progress.isCalm()) {
            world.fail(Check.TRUTH, "a vote succeeds, but is not counted", ballot.headline());
        }
        ballot.hasEnded |= outcome.isDone() && verdict != Verdict.APPROVE;
        return outcome;
    }

    /** Whether a voter belongs to a request's regular quorum. */
    boolean isAsked(Ballot ballot, String voter) {
        Quorum quorum = ballot.request.quorum();
        return Authenticator.isPasskey(voter)
                ? ballot.request.passkeys() && isAmong(quorum.parts().get(0), ballot, voter)
                : isAmong(quorum, ballot, voter);
    }

    /** The honest people whom a request asks. */
    List<String> honestVoters(Ballot ballot) {
        return Prepared.PEOPLE.stream()
                .filter(person -> !person.equals("eve") && isAsked(ballot, person))
                .toList();
    }

    /** Those who approve in an emergency can deny at once, and approve after the delay. */
    private boolean hasSayInEmergency(Ballot ballot, String voter, Verdict verdict) {
        Emergency emergency = ballot.request.emergency();
        return emergency != null
                && !Authenticator.isPasskey(voter)
                && isAmong(emergency.quorum(), ballot, voter)
                && (verdict != Verdict.APPROVE
                        || Duration.between(ballot.opened, world.time.trueTime())
                                        .plus(TOLERANCE)
                                        .toMillis()
                                >= emergency.after());
    }

    private boolean isAmong(Quorum quorum, Ballot ballot, String voter) {
        return world.token
                .keyOf(voter)
                .filter(key -> !ballot.isBy(key) && !Collections.disjoint(key.groups(), quorum.groups()))
                .isPresent();
    }

    Outcome handIn(Ballot ballot, byte[] vote) {
        return world.act(() -> Outcome.of(() -> {
            Client client = world.node.user(Account.APPLICATION);
            client.admin.governance().vote(client.session(), ballot.request.id(), vote);
        }));
    }

    /**
     * Whether a request may be spent under one rule's terms, or under those of the administration. Its own quorum, which combines all rules,
     * must be met too.
     */
    boolean satisfies(Ballot ballot, JsonNode terms, Inventory token) {
        return ballot.spent < terms.path("activation").path("uses").asLong(1)
                && isInForce(ballot, terms, token)
                && hasVotes(ballot, terms, token);
    }

    /** Whether its time and its policy still last. A spent approval needs no more, even if a voter has left since (ADR 112). */
    boolean isInForce(Ballot ballot, JsonNode terms, Inventory token) {
        Duration waited = Duration.between(ballot.opened, ballot.lastVote);
        return !ballot.hasEnded
                && token.policy().stream().allMatch(policy -> policy.revision() == ballot.request.policyVersion())
                && waited.compareTo(Rules.duration(terms, "decide-within", "PT24H")) <= 0
                && !world.callBegan().isAfter(ballot.lastVote.plus(Rules.duration(terms, "use-within", "PT1H")));
    }

    private boolean hasVotes(Ballot ballot, JsonNode terms, Inventory token) {
        JsonNode emergency = terms.path("break-glass");
        Duration waited = Duration.between(ballot.opened, ballot.lastVote);
        return (hasQuorum(ballot, terms, token) && hasOwnQuorum(ballot, token))
                || (emergency.has("after")
                        && waited.plus(TOLERANCE).compareTo(Rules.duration(emergency, "after", "")) >= 0
                        && hasQuorum(ballot, emergency, token));
    }

    /** The newest approval that satisfies all these terms, and can have been used. */
    Optional<Ballot> approval(List<JsonNode> terms, Inventory token, Predicate<Ballot> fits) {
        return all().stream()
                .filter(fits)
                .filter(this::mayBeSpent)
                .filter(ballot -> terms.stream().allMatch(each -> satisfies(ballot, each, token)))
                .reduce((earlier, later) -> later);
    }

    /** False while the product lists a request for one use as approved, which means that it has not been used. */
    boolean mayBeSpent(Ballot ballot) {
        return ballot.request.isActivation() || !is(ballot, RequestState.APPROVED);
    }

    /** The administration is counted separately, and never by passkeys. */
    private static boolean hasOwnQuorum(Ballot ballot, Inventory token) {
        Quorum quorum = ballot.request.quorum();
        return token.fills(quorum.counts(), counting(ballot, ballot.request.passkeys(), token)::contains)
                && token.fills(quorum.administration(), counting(ballot, false, token)::contains);
    }

    static boolean hasQuorum(Ballot ballot, JsonNode terms, Inventory token) {
        return token.fills(
                Rules.seats(terms),
                counting(ballot, terms.path("passkeys").asText().equals("allow"), token)::contains);
    }

    /** The keys whose approvals count. */
    private static List<PersonKey> counting(Ballot ballot, boolean passkeys, Inventory token) {
        return ballot.approvers.stream()
                .filter(voter -> passkeys || !Authenticator.isPasskey(voter))
                .flatMap(voter -> token.keyOf(voter).stream())
                .filter(key -> !ballot.isBy(key))
                .toList();
    }

    /** A restore ends all approvals. */
    void endAll() {
        all.values().forEach(ballot -> ballot.hasEnded = true);
    }

    void forget() {
        for (Ballot ballot : all.values()) {
            ballot.hasEnded = false;
            ballot.spent = 0;
            ballot.signedFor = Optional.empty();
        }
    }
}
