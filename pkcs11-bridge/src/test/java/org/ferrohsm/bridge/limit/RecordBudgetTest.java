// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecordBudgetTest {
    private final AtomicLong now = new AtomicLong();
    private final RecordBudget budget = new RecordBudget(24, now::get);

    @Test
    void it_refills_evenly_and_holds_at_most_one_day() {
        assertEquals(24, spentAfter(0));
        assertEquals(2, spentAfter(2));
        assertEquals(24, spentAfter(1000));
    }

    private int spentAfter(int hours) {
        now.addAndGet(TimeUnit.HOURS.toNanos(hours));
        int spent = 0;
        for (; spent < 100 && !budget.isSpent(); spent++) {
            budget.spend();
        }
        return spent;
    }
}
