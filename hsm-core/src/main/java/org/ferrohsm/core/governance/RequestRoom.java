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
 * Limits the number of a token's open requests. A new request is never refused: at the limit, a request of the
 * requester who has the most is closed instead. Requests about the token itself, such as its policy, have a separate
 * limit.
 */
final class RequestRoom {
    /** The maximum number of open requests for operations with keys. */
    static final int OF_KEYS = 1000;

    private static final int OF_TOKEN = 50;

    private RequestRoom() {}

    /**
     * Chooses the request to close before {@code next} is opened; empty if the limit is not reached. Among the requests
     * of the requester who has the most, it prefers those without votes, and then the oldest.
     */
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

    /** Whether a request is a review. Reviews do not count towards the limit, and are never closed to make room. */
    private static boolean isReview(Subject subject) {
        return subject.operation() == GovernedOperation.REVIEW;
    }
}
