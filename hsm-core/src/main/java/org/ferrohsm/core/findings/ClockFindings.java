// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.governance.TimeReset;
import org.ferrohsm.core.token.TokenDescription;

/** A token whose time a wrong clock has put ahead. */
final class ClockFindings {
    private static final Duration HARMLESS = Duration.ofMinutes(1);

    /** From here on, deadlines are off by days. */
    private static final Duration HARMFUL = Duration.ofDays(1);

    private ClockFindings() {}

    static void of(Examination examination, TokenDescription token) {
        long ahead = examination.runtime().clientServices().time().reset().ahead(token.id());
        if (ahead > HARMLESS.toMillis()) {
            examination
                    .add(
                            FindingKind.CLOCK,
                            ahead > HARMFUL.toMillis() ? Level.ERROR : Level.WARNING,
                            TimeReset.difference(ahead) + ", so credentials expire early")
                    .advice(TimeReset.ADVICE)
                    .command(examination.command("token reset-time"))
                    .measure("clock_ahead_seconds", "How far a token's time is ahead of the clock.", ahead / 1000);
        }
    }
}
