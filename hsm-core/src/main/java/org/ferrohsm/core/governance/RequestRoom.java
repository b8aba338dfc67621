// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/**
 * The limit on a token's open requests. A new request is never refused: if there is no room, a request of the account that has the
 * most is ended. Requests about the token itself, such as its policy, have a limit of their own.
 */
final class RequestRoom {
    /** Requests for operations with keys. */
    static final int OF_KEYS = 1000;

    private static final int OF_TOKEN = 50;

    private RequestRoom() {}

    /** The request that has to end before {@code next} is opened: one that nobody has voted on if there is any, and the oldest. */
    static Optional<RequestRecord> toEnd(List<RequestRecord> open, Subject next) {
        List<RequestRecord> sharing = open.stream()
                .filter(each -> !isReview(each.request().subject())
                        && isOfKey(each.request().subject()) == isOfKey(next))
                .toList();
        if (isReview(next) || sharing.size() < (isOfKey(next) ? OF_KEYS : OF_TOKEN)) {
            return Optional.empty();
        }
        Map<RequesterId, Long> counts = Stream.concat(
                        sharing.stream().map(RequestRoom::requester), Stream.of(next.requester()))
                .collect(Collectors.groupingBy(requester -> requester, Collectors.counting()));
        return sharing.stream()
                .min(Comparator.<RequestRecord>comparingLong(each -> -counts.getOrDefault(requester(each), 0L))
                        .thenComparing(each -> !each.votes().isEmpty())
                        .thenComparingLong(each -> each.request().opened()));
    }

    private static RequesterId requester(RequestRecord record) {
        return record.request().subject().requester();
    }

    private static boolean isOfKey(Subject subject) {
        return subject.object() != null;
    }

    /** Reviews wait as long as it takes. */
    private static boolean isReview(Subject subject) {
        return subject.operation() == GovernedOperation.REVIEW;
    }
}
