// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({
        "8, 5, OK",
        "8, 6, WARNING",
        "30, 14, OK",
        "30, 15, WARNING",
        "365, 343, OK",
        "365, 344, WARNING",
        "365, 365, URGENT",
        "365, 4000, URGENT"
    })
    void only_what_lives_under_four_weeks_gets_less_than_two_weeks_notice(long days, long passed, Level level) {
        assertEquals(level, Deadline.scheduled(0, days * DAY, passed * DAY).level(Level.URGENT));
    }

    @ParameterizedTest
    @CsvSource({"150, 1000, 10, OK", "99, 1000, 10, WARNING", "450, 1000, 400, WARNING", "20000, 2000000, 400, OK"})
    void a_volume_needs_room_for_a_copy_of_the_store_and_a_margin(long free, long total, long store, Level level) {
        assertEquals(level, SpaceFindings.level(free * MIB, total * MIB, store * MIB));
    }
}
