// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.OptionalLong;
import org.ferrohsm.audit.log.AnchorPlan.Comparing;
import org.ferrohsm.audit.log.AnchorPlan.Comparison;
import org.ferrohsm.audit.log.AnchorPlan.Resting;
import org.ferrohsm.audit.log.AnchorPlan.Sending;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnchorPlanTest {
    private static final long NOW = 1_800_000_000_000L;

    /** The monotonic time may have any value, and overflows in the next nanosecond. */
    private static final long NANOS = Long.MAX_VALUE;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # pending, nanoseconds until the comparison, milliseconds since a failed try
            0, 1,       , IDLE
            0, 1,      0, IDLE
            0, 0,       , BEGIN_ROUND
            1, 1,       , BEGIN_ROUND
            0, 0,  14999, BACK_OFF
            1, 1,  14999, BACK_OFF
            1, 1,  15000, BEGIN_ROUND
            1, 1, -14999, BACK_OFF
            1, 1, -15000, BEGIN_ROUND
            """)
    void a_round_begins_for_a_checkpoint_or_a_comparison_unless_one_has_just_failed(
            long pending, long untilComparison, @Nullable Long sinceTry, AnchorAction expected) {
        Optional<Long> lastTry = Optional.ofNullable(sinceTry).map(since -> NOW - since);
        assertEquals(
                expected, new AnchorPlan(Resting.WELL, pending, lastTry, NANOS + untilComparison, NOW, NANOS).action());
    }

    @Test
    void a_round_that_was_asked_for_compares_although_nothing_is_due() {
        assertEquals(
                AnchorAction.COMPARE,
                new AnchorPlan(new Comparing(), 0, Optional.of(NOW), NANOS + 1, NOW, NANOS).action());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # pending, seconds of sending, whether it has compared
            1, 59, true,  SEND_CHECKPOINT
            1, 59, false, SEND_CHECKPOINT
            1, 60, true,  RECORD_COMPARISON
            1, 60, false, END_ROUND
            0,  0, true,  RECORD_COMPARISON
            0,  0, false, END_ROUND
            """)
    void a_round_sends_until_the_spool_is_empty_or_a_minute_has_passed(
            long pending, long seconds, boolean hasCompared, AnchorAction expected) {
        Sending sending =
                new Sending(NANOS, hasCompared ? Optional.of(new Comparison(5, OptionalLong.of(5))) : Optional.empty());
        assertEquals(
                expected,
                new AnchorPlan(sending, pending, Optional.of(NOW), NANOS, NOW, NANOS + seconds * 1_000_000_000)
                        .action());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # kept before, matched, kept now, whether the anchor checks consistency
            5, 5, 5, false, true
            5, 0, 9, false, false
            0, 0, 0, false, false
            0, 0, 9, false, true
            0,  , 9, false, false
            5,  , 9, true,  true
            5,  , 5, true,  false
            """)
    void an_anchor_agrees_if_it_matches_or_has_taken_a_checkpoint_as_a_new_or_checking_one(
            long kept, @Nullable Long matched, long keptNow, boolean checksConsistency, boolean expected) {
        Comparison comparison = new Comparison(kept, matched == null ? OptionalLong.empty() : OptionalLong.of(matched));
        assertEquals(expected, comparison.agrees(keptNow, checksConsistency));
    }
}
