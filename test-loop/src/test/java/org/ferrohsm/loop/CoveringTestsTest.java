// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CoveringTestsTest {
    @Test
    void a_slow_test_with_a_branch_of_its_own_comes_before_quick_ones_that_repeat_a_branch() {
        BitSet common = BitSet.valueOf(new long[] {0b011});
        BitSet rare = BitSet.valueOf(new long[] {0b100});
        Map<String, BitSet> byCost = Map.of("1", common, "2", common, "3", common, "4", common, "90", rare);

        assertEquals(List.of("1", "90", "2", "3"), CoveringTests.choose(byCost, Double::parseDouble));
    }
}
