// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.core.backup.history.HistoryWatch;

/** The other histories of the store: those that wait for a person, and those that were settled by themselves. */
final class HistoryFindings {
    private static final Duration SHOWN = Duration.ofDays(7);
    private static final String RESUME = "ferrohsm store resume";

    private static final String SHOW =
            "`ferrohsm backup show PLACE` lists the keys that the backup place has and the store lacks: docs/runbooks/history.md";
    private static final int MOST_CHAINS = 20;

    private HistoryFindings() {}

    static void of(Examination examination) {
        HistoryWatch watch = examination.runtime().histories();
        if (examination.isThorough()) {
            watch.look(false);
        }
        Hold hold = examination.runtime().auditLog().hold();
        // A stop of all keys is reported like every other reason for that.
        if (!hold.isNone() && !hold.stopsAll()) {
            examination
                    .error(FindingKind.STORE, hold.summary())
                    .about("history")
                    .advice("see the changes that this store lacks with `" + RESUME
                            + " --dry-run`, and follow docs/runbooks/history.md")
                    .command(RESUME)
                    .reveals(
                            Observation.Detail.OBJECTS,
                            "the store has another history (after a rollback or a copy), so changes are refused until an operator decides",
                            RESUME);
        }
        watch.forks().stream()
                .filter(fork -> fork.outcome() == LogFork.Outcome.USES
                        && Math.abs(examination.now() - fork.millis()) < SHOWN.toMillis())
                .reduce((earlier, later) -> later)
                .ifPresent(fork -> examination
                        .warning(
                                FindingKind.HISTORY,
                                "at " + Examination.moment(fork.millis()) + " the store went on without "
                                        + (fork.end().count() - fork.from())
                                        + " records of another history, which changed no key and no right, from "
                                        + fork.writer())
                        .advice(
                                "unless a failover, a snapshot or a test copy explains that, investigate: docs/runbooks/history.md")
                        .reveals(Observation.Detail.FILES));
        watch.keptChains().stream()
                .limit(MOST_CHAINS)
                .forEach(chain -> examination
                        .warning(
                                FindingKind.HISTORY,
                                "the backup chain " + chain
                                        + " is kept because it has another history, and may have the only copy of a key")
                        .about("kept")
                        .advice(SHOW)
                        .reveals(Observation.Detail.FILES));
        watch.doubts()
                .forEach(doubt -> examination
                        .warning(FindingKind.HISTORY, doubt)
                        .about("chain")
                        .advice(SHOW)
                        .reveals(Observation.Detail.FILES));
    }
}
