// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DailyMaintenanceTest {
    @Test
    void it_runs_soon_after_the_start_and_then_once_a_day(@TempDir Path folder) throws IOException {
        Pod pod = new Pod(folder);
        pod.prepareStore(pod.release);
        List<String> log = new ArrayList<>();
        DailyMaintenance maintenance = new DailyMaintenance(Instant.EPOCH, log::add, Runnable::run);
        for (int minute = 0; minute < 48 * 60; minute++) {
            maintenance.startIfDue(Instant.EPOCH.plus(Duration.ofMinutes(minute)), pod::open);
        }
        assertEquals(
                2,
                log.stream()
                        .filter(line -> line.startsWith("Maintenance, log: Verified"))
                        .count(),
                log.toString());
    }
}
