// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.jspecify.annotations.Nullable;

/** Monotonic time never runs backwards within a run. A node's clock can be set back, which is listed but is not damage. */
final class ClockCheck implements MeaningCheck {
    private static final int MAX_RUNS = 4096;
    private static final int MAX_NODES = 1024;

    private final long toleranceMillis;
    private final Map<UUID, Long> monotonic = new RecentMap<>(MAX_RUNS, (boot, last) -> {});
    private final Map<String, Long> wall = new RecentMap<>(MAX_NODES, (node, last) -> {});

    private final Deque<VerifyReport.ClockStep> steps = new ArrayDeque<>();

    ClockCheck(Duration tolerance) {
        this.toleranceMillis = tolerance.toMillis();
    }

    @Override
    public @Nullable Defect check(AuditRecord record) {
        long setBack = wall.merge(record.node(), record.wallMillis(), Math::max) - record.wallMillis();
        if (setBack > toleranceMillis) {
            wall.put(record.node(), record.wallMillis());
            steps.add(new VerifyReport.ClockStep(record.seq(), record.node(), setBack));
            if (steps.size() > VerifyReport.MAX_LISTED) {
                steps.remove();
            }
        }
        Long before = monotonic.put(record.boot(), record.monotonicNanos());
        return before != null && record.monotonicNanos() < before
                ? new Defect(
                        Damage.CLOCK_REWOUND,
                        record.seq(),
                        "its monotonic time is earlier than in the same program's previous record")
                : null;
    }

    List<VerifyReport.ClockStep> steps() {
        return List.copyOf(steps);
    }
}
