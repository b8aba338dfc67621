// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestRoomTest {
    private static final UUID KEY = new UUID(1, 1);

    private final List<RequestRecord> open = new ArrayList<>();

    private static Subject subject(GovernedOperation operation, @Nullable UUID key, String account) {
        return new Subject(
                new UUID(0, 0), operation, key, key == null ? null : 1L, null, null, null, RequesterId.parse(account));
    }

    /** One more open request, opened after the others. */
    private RequestRecord open(GovernedOperation operation, @Nullable UUID key, String account) {
        int number = open.size();
        RequestRecord record = RequestRecord.opened(new Request(
                new UUID(2, number),
                new byte[32],
                subject(operation, key, account),
                "",
                "",
                null,
                null,
                1,
                new byte[32],
                Quorum.NONE,
                number,
                Long.MAX_VALUE,
                1,
                1,
                null,
                null,
                false));
        open.add(record);
        return record;
    }

    private Optional<RequestRecord> toEnd(GovernedOperation operation, @Nullable UUID key, String account) {
        return RequestRoom.toEnd(open, subject(operation, key, account));
    }

    @Test
    void nothing_ends_while_there_is_room() {
        for (int i = 1; i < RequestRoom.OF_KEYS; i++) {
            open(GovernedOperation.SIGN, KEY, "uid:1");
        }
        assertEquals(Optional.empty(), toEnd(GovernedOperation.SIGN, KEY, "uid:1"));
    }

    @Test
    void the_account_with_the_most_loses_the_oldest_that_nobody_has_voted_on() {
        open(GovernedOperation.SIGN, KEY, "uid:2");
        RequestRecord voted = open(GovernedOperation.SIGN, KEY, "uid:1");
        Voter alice = Voter.of("alice", "release");
        open.set(1, voted.voted("alice", alice.vote(voted.request(), Verdict.APPROVE), false, 1));
        RequestRecord oldest = open(GovernedOperation.SIGN, KEY, "uid:1");
        while (open.size() < RequestRoom.OF_KEYS) {
            open(GovernedOperation.SIGN, KEY, open.size() % 3 == 0 ? "uid:2" : "uid:1");
        }
        assertEquals(Optional.of(oldest), toEnd(GovernedOperation.SIGN, KEY, "uid:3"));
        assertEquals(Optional.of(oldest), toEnd(GovernedOperation.RETAG, KEY, "uid:2"));
    }

    @Test
    void whoever_has_as_many_as_anybody_loses_one_of_their_own() {
        RequestRecord first = open(GovernedOperation.SIGN, KEY, "uid:1");
        RequestRecord second = open(GovernedOperation.SIGN, KEY, "uid:2");
        while (open.size() < RequestRoom.OF_KEYS) {
            open(GovernedOperation.SIGN, KEY, open.size() % 2 == 0 ? "uid:1" : "uid:2");
        }
        assertEquals(Optional.of(first), toEnd(GovernedOperation.SIGN, KEY, "uid:1"));
        assertEquals(Optional.of(second), toEnd(GovernedOperation.SIGN, KEY, "uid:2"));
    }

    @Test
    void what_concerns_keys_takes_no_room_of_the_tokens_own_and_reviews_take_none() {
        while (open.size() < RequestRoom.OF_KEYS) {
            open(GovernedOperation.SIGN, KEY, "uid:1");
        }
        open(GovernedOperation.REVIEW, KEY, "uid:1");
        assertEquals(Optional.empty(), toEnd(GovernedOperation.POLICY, null, "uid:1"));
        assertEquals(Optional.empty(), toEnd(GovernedOperation.REVIEW, KEY, "uid:1"));
        RequestRecord oldest = open(GovernedOperation.POLICY, null, "uid:1");
        for (int i = 0; i < 60; i++) {
            open(GovernedOperation.PIN, null, "uid:1");
        }
        assertEquals(Optional.of(oldest), toEnd(GovernedOperation.POLICY, null, "uid:1"));
    }
}
