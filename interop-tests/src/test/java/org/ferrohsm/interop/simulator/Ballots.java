// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;

/** The requests that approvers were shown, who has voted on each, and how often it was spent. */
final class Ballots {
    /** One request. The simulator counts its votes itself. */
    static final class Ballot {
        final Request request;
        final Set<String> approvers = new TreeSet<>();
        final Instant opened;
        Instant lastVote;

        /** The call that has opened it, in words; empty if that is not known. */
        String call = "";

        boolean hasEnded;
        long spent;

        Ballot(Request request, Instant opened) {
            this.request = request;
            this.opened = opened;
            lastVote = opened;
        }

        String headline() {
            return RequestWording.headline(request);
        }

        String operation() {
            return request.subject().operation().toString();
        }
    }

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
    byte[] sign(Ballot ballot, String person, Verdict verdict) {
        if (verdict == Verdict.APPROVE) {
            ballot.approvers.add(person);
            ballot.lastVote = is(ballot, RequestState.APPROVED) ? ballot.lastVote : world.time.trueTime();
        }
        return Vote.cast(ballot.request.digest(), verdict, Prepared.key(person), world.time.millis())
                .encode();
    }

    Outcome vote(Ballot ballot, String person, Verdict verdict) {
        Outcome outcome = handIn(ballot, sign(ballot, person, verdict));
        if (outcome.isDone() && !mayVote(ballot, person)) {
            world.fail(Check.QUORUM, "the vote of a stranger or of the requester is accepted", person);
        }
        ballot.hasEnded |= outcome.isDone() && verdict != Verdict.APPROVE;
        return outcome;
    }

    private boolean mayVote(Ballot ballot, String person) {
        return world.token.people().stream()
                .filter(key -> Arrays.equals(Prepared.key(person).publicKey(), key.key()))
                .filter(key -> !key.accounts()
                        .contains(ballot.request.subject().requester().describe()))
                .anyMatch(key -> ballot.request.emergency() != null
                        || !Collections.disjoint(
                                key.groups(), ballot.request.quorum().counts().keySet()));
    }

    Outcome handIn(Ballot ballot, byte[] vote) {
        return world.act(() -> Outcome.of(() -> {
            Client client = world.node.user(Account.APPLICATION);
            client.admin.governance().vote(client.session(), ballot.request.id(), vote);
        }));
    }

    /** Whether a request may be spent under one rule's terms, or under those of the administration. */
    boolean satisfies(Ballot ballot, JsonNode terms, Inventory token) {
        JsonNode emergency = terms.path("break-glass");
        Duration waited = Duration.between(ballot.opened, ballot.lastVote);

        return !ballot.hasEnded
                && ballot.spent < terms.path("activation").path("uses").asLong(1)
                && token.policy().stream().allMatch(policy -> policy.revision() == ballot.request.policyVersion())
                && waited.compareTo(duration(terms, "decide-within", "PT24H")) <= 0
                && !world.callBegan().isAfter(ballot.lastVote.plus(duration(terms, "use-within", "PT1H")))
                && (hasQuorum(ballot, terms, token)
                        || (emergency.has("after")
                                && waited.plusMinutes(1).compareTo(duration(emergency, "after", "")) >= 0
                                && hasQuorum(ballot, emergency, token)));
    }

    private static Duration duration(JsonNode terms, String field, String otherwise) {
        return Duration.parse(terms.path(field).asText(otherwise));
    }

    private static boolean hasQuorum(Ballot ballot, JsonNode terms, Inventory token) {
        String requester = ballot.request.subject().requester().describe();
        List<PersonKey> counting = token.people().stream()
                .filter(key -> ballot.approvers.stream()
                        .anyMatch(person -> Arrays.equals(Prepared.key(person).publicKey(), key.key())))
                .filter(key -> !key.accounts().contains(requester))
                .toList();
        return Rules.items(terms.path("approvals")).stream()
                .allMatch(seats -> counting.stream()
                                .filter(key -> key.groups()
                                        .contains(seats.path("group").asText()))
                                .map(PersonKey::person)
                                .distinct()
                                .count()
                        >= seats.path("count").asInt());
    }

    /** A restore ends all approvals. */
    void endAll() {
        all.values().forEach(ballot -> ballot.hasEnded = true);
    }

    void forget() {
        for (Ballot ballot : all.values()) {
            ballot.hasEnded = false;
            ballot.spent = 0;
        }
    }
}
