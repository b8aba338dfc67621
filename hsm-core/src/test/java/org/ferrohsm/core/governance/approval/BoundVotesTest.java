// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.FieldChange;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.crypto.engine.Engines;
import org.junit.jupiter.api.Test;

/** Whatever is changed in a request, in a vote or in an approver, even with every key of the store, the votes do not let it through. */
class BoundVotesTest {
    private static final byte[] HASH = new byte[32];

    private final VoteCounter voteCounter = new VoteCounter(new Engines());
    private final Voter alice = new Voter("alice", "alice", Set.of("release"), Set.of("uid:1001"));
    private final Voter bob = new Voter("bob", "bob", Set.of("release"), Set.of("uid:1002"));
    private final People people = People.NOBODY.plus(alice.approver()).plus(bob.approver());
    private final Request request = new Request(
            new UUID(1, 2),
            HASH,
            new Subject(
                    new UUID(3, 4),
                    GovernedOperation.SIGN,
                    new UUID(5, 6),
                    7L,
                    8L,
                    HASH,
                    HASH,
                    RequesterId.parse("uid:1000")),
            "signing",
            "release",
            "what it is",
            "what it is for",
            9,
            HASH,
            new Quorum(new TreeMap<>(Map.of("release", 2))),
            10,
            11,
            12,
            13,
            null,
            null,
            false);
    private final List<Vote> votes = List.of(alice.vote(request, Verdict.APPROVE), bob.vote(request, Verdict.APPROVE));

    /** What can still be read of the changes, and why the others are refused. */
    private record Changes<T>(List<T> readable, List<String> refused) {
        static <T> Changes<T> of(byte[] bytes, Function<byte[], T> reader) {
            Changes<T> changes = new Changes<>(new ArrayList<>(), new ArrayList<>());
            for (FieldChange change : FieldChange.of(bytes)) {
                try {
                    changes.readable.add(reader.apply(change.bytes()));
                } catch (CborException e) {
                    changes.refused.add(change.path() + ": " + e.getMessage());
                }
            }
            return changes;
        }
    }

    @Test
    void votes_for_a_request_are_enough_for_it_and_for_no_request_that_differs_in_a_field() {
        assertTrue(voteCounter.isMet(request, votes, people));
        List<Request> others = Changes.of(request.encode(), Request::decode).readable;
        assertTrue(others.size() > 20, "only " + others.size());
        for (Request other : others) {
            assertFalse(voteCounter.isMet(other, votes, people), other.toString());
        }
    }

    @Test
    void a_vote_that_differs_in_a_field_does_not_count_and_the_refusal_says_why() {
        RequestRecord record = RequestRecord.opened(request);
        List<Vote> others = Changes.of(votes.get(0).encode(), Vote::decode).readable;
        assertEquals(4, others.size());
        for (Vote other : others) {
            assertFalse(voteCounter.isMet(request, List.of(other, votes.get(1)), people), other.toString());
            HsmException refusal =
                    assertThrows(HsmException.class, () -> voteCounter.cast(record, other, people, 1, false));
            assertTrue(
                    String.valueOf(refusal.getMessage())
                            .matches("(?s).*(for another request|not belong to an approver|signature is wrong).*"),
                    refusal.getMessage());
        }
    }

    @Test
    void fields_of_a_request_or_a_vote_that_are_gone_or_strange_are_refused_with_the_fields_number() {
        List<String> reasons = Changes.of(request.encode(), Request::decode).refused;
        assertTrue(reasons.contains("/3 taken away: field 3 is missing"), reasons::toString);
        assertTrue(reasons.contains("/17 taken away: field 17 is missing: the quorum is empty"), reasons::toString);
        assertTrue(reasons.contains("/99 added: an unknown field"), reasons::toString);
        List<String> ofVote = Changes.of(votes.get(0).encode(), Vote::decode).refused;
        assertTrue(ofVote.contains("/6 taken away: field 6 is missing"), ofVote::toString);
    }

    private Approver bobAs(String person, Set<String> groups, Set<String> accounts) {
        return new Approver("bob", person, bob.approver().key(), groups, accounts);
    }

    @Test
    void an_approver_with_another_key_person_or_group_or_who_is_the_requester_is_not_enough() {
        for (Approver other : List.of(
                Voter.of("bob", "release").approver(),
                bobAs("alice", Set.of("release"), Set.of()),
                bobAs("bob", Set.of("officers"), Set.of()),
                bobAs("bob", Set.of("release"), Set.of("uid:1000")))) {
            assertFalse(
                    voteCounter.isMet(
                            request, votes, People.NOBODY.plus(alice.approver()).plus(other)),
                    other.toString());
        }
    }
}
