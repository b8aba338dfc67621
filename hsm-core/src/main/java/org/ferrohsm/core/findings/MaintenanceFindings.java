// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.Maintenance.Step;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.maintenance.upkeep.LastRun;
import org.ferrohsm.core.maintenance.upkeep.Upkeep;

/** Whether {@code ferrohsm maintain} runs, what it has found, and what it leaves to a person. */
final class MaintenanceFindings {
    /** It runs daily, and one missed run is no reason to call anybody. */
    private static final long OVERDUE = Duration.ofDays(3).toMillis();

    private static final String MAINTAIN = "ferrohsm maintain";
    private static final String TIMER =
            "run `ferrohsm maintain` daily, as ferrohsm-maintain.timer does; it says what is wrong";

    private final Examination examination;
    private final HsmRuntime runtime;
    private final Optional<LastRun> last;

    private MaintenanceFindings(Examination examination) {
        this.examination = examination;
        this.runtime = examination.runtime();
        this.last = runtime.upkeep().lastRun();
    }

    static void of(Examination examination) {
        MaintenanceFindings findings = new MaintenanceFindings(examination);
        findings.anchorCheck();
        findings.trials();
        findings.archives();
    }

    private void anchorCheck() {
        Optional<Step> failed = step(Upkeep.LOG).or(() -> step(Upkeep.ANCHORS));
        if (failed.isPresent()) {
            tell(FindingKind.ANCHOR_CHECK, Level.URGENT, failed.get(), MAINTAIN)
                    .advice("fix the cause, and run `ferrohsm maintain` again");
        } else if (!runtime.config().anchors().isBlank()) {
            age(
                    FindingKind.ANCHOR_CHECK,
                    "",
                    "the audit log",
                    "verified against its anchors",
                    last.map(LastRun::verifiedMillis).orElse(0L));
        }
    }

    private void trials() {
        Optional<Step> failed = step(Upkeep.BACKUPS);
        runtime.continuousBackups().lastTrials().forEach((place, millis) -> {
            if (failed.isPresent()
                    && millis <= last.orElseThrow().millis()
                    && failed.get().text().contains(place)) {
                tell(FindingKind.BACKUP_TRIAL, Level.WARNING, failed.get(), MAINTAIN)
                        .about(place);
            } else {
                age(FindingKind.BACKUP_TRIAL, place, "the newest backup in " + place, "restored on trial", millis);
            }
        });
    }

    private void archives() {
        // The store of one person's programs has no timer, and may stay small for years.
        boolean isLookedAfter = last.isPresent()
                || runtime.continuousBackups().hasPlaces()
                || !runtime.config().anchors().isBlank();
        runtime.upkeep().archivingDue(isLookedAfter).ifPresent(this::archivingDue);
        step(Upkeep.COPIES)
                .ifPresent(step -> tell(FindingKind.BACKUP_PLACE, Level.WARNING, step, MAINTAIN)
                        .about("archives"));
    }

    /** While the timer runs, a person only hears of it once a run has left it undone. */
    private void archivingDue(String why) {
        boolean hasPlaces = runtime.continuousBackups().isOn();
        String prune = hasPlaces ? "ferrohsm audit prune" : "ferrohsm audit prune FILE";
        Optional<Step> left = step(Upkeep.ARCHIVE);
        if (left.isPresent()) {
            tell(FindingKind.LOG_SIZE, Level.WARNING, left.get(), prune).about("archiving");
        } else if (last.filter(run -> !isOverdue(run.verifiedMillis())).isEmpty()) {
            examination
                    .warning(FindingKind.LOG_SIZE, "the audit log should be archived, because " + why)
                    .about("archiving")
                    .command(hasPlaces ? MAINTAIN : prune);
        }
    }

    private boolean isOverdue(long millis) {
        return Math.abs(examination.now() - millis) > OVERDUE;
    }

    private void age(FindingKind kind, String subject, String what, String done, long millis) {
        long since = millis == 0 ? runtime.upkeep().logBegan().orElse(examination.now()) : millis;
        boolean isOverdue = isOverdue(since);
        if (millis != 0 || isOverdue) {
            Observation observation = examination
                    .add(
                            kind,
                            isOverdue ? Level.WARNING : Level.OK,
                            millis == 0
                                    ? what + " has never been " + done
                                    : what + " was last " + done + " at " + Examination.moment(millis))
                    .about(subject)
                    .advice(TIMER)
                    .command(MAINTAIN);
            if (!subject.isEmpty()) {
                observation.reveals(Detail.FILES);
            }
        }
    }

    private Observation tell(FindingKind kind, Level level, Step step, String command) {
        return examination
                .add(
                        kind,
                        level,
                        "`ferrohsm maintain` said at "
                                + Examination.moment(last.orElseThrow().millis()) + ": " + step.text())
                .command(command)
                .reveals(Detail.FILES);
    }

    /** That step of the last run, if it was not finished. */
    private Optional<Step> step(String name) {
        return last.stream()
                .flatMap(run -> run.unfinished().stream())
                .filter(step -> step.name().equals(name))
                .findFirst();
    }
}
