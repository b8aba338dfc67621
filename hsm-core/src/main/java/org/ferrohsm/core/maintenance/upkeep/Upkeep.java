// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.admin.Maintenance.Outcome;
import org.ferrohsm.core.admin.Maintenance.Step;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.maintenance.ArchiveAttachments;
import org.ferrohsm.core.remote.ForeignText;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.store.api.ReserveUse;

/** The steps of {@code ferrohsm maintain}, in their order (ADR 97). A step that fails keeps only those from running that rely on it. */
public final class Upkeep {
    public static final String LOG = "log";
    public static final String ANCHORS = "anchors";
    public static final String ARCHIVE = "archive";
    public static final String COPIES = "archive copies";
    public static final String BACKUPS = "backups";

    private static final String WORK = "maintenance";
    private static final Duration LONGEST_TRIAL = Duration.ofHours(1);

    /** A webhook that nobody mends must not let the log fill the disk. */
    private static final Duration WAIT_FOR_WEBHOOKS = Duration.ofDays(3);

    private final UpkeepParts parts;
    private final LogCheck check;
    private final Archiving archiving;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    public Upkeep(UpkeepParts parts) {
        this.parts = parts;
        this.check = new LogCheck(parts);
        this.archiving = new Archiving(parts);
    }

    /** Does everything that needs neither a PIN nor new votes. It opens no request. */
    public Maintenance run(Requester requester) {
        return alone(() -> {
            parts.store().keepReserve();
            parts.store().useReserve(ReserveUse.BACKUP);
            List<Step> steps = new ArrayList<>();
            LogCheck.Result verified = verify();
            steps.add(verified.step());
            steps.add(verified.isContradicted() ? notTried(ANCHORS) : attempt(ANCHORS, check::anchor));
            boolean agrees = noneHasFailed(steps);
            // Before the backups, because it makes the room that they need, and begins a new chain.
            steps.add(agrees ? attempt(ARCHIVE, () -> archiveIfDue(requester)) : notTried(ARCHIVE));
            steps.add(attempt(BACKUPS, this::tryBackups));
            steps.add(attempt(COPIES, this::completeCopies));
            remember(steps, agrees);
            if (noneHasFailed(steps)) {
                parts.failures().succeeded(WORK);
            }
            return new Maintenance(steps, verified.damage());
        });
    }

    /** Archives the log to the places now, once that is approved. */
    public Maintenance.Archive archive(Requester requester) {
        if (!parts.backups().isOn()) {
            throw Fault.ARGUMENTS_BAD.because("backup.to names no place for the archive: name a new file");
        }
        List<Place> places = Stream.concat(archiving.placesElsewhere().stream(), parts.backups().configured().stream())
                .distinct()
                .toList();
        return alone(() -> {
            Maintenance.Archive done = archiving.archive(requester, places);
            return new Maintenance.Archive(
                    done.name(),
                    done.first(),
                    done.end(),
                    Stream.concat(done.warnings().stream(), ArchiveCopies.complete(parts).stream())
                            .toList());
        });
    }

    public Optional<LastRun> lastRun() {
        return parts.transactions().read(tx -> LastRun.load(parts.backups().entries(), tx));
    }

    /** The time of the oldest record in the store, in milliseconds since 1970. */
    public Optional<Long> logBegan() {
        return archiving.began();
    }

    /** Why the log should be archived now; empty if it need not. Its age only counts with {@code byAge}. */
    public Optional<String> archivingDue(boolean byAge) {
        return archiving.due(byAge);
    }

    private <T> T alone(Supplier<T> work) {
        if (!isRunning.compareAndSet(false, true)) {
            throw Fault.OPERATION_ACTIVE.because("maintenance is running already: wait until it has ended");
        }
        try {
            // It can take minutes, in which the caller's other programs must get their turn.
            RunningCall.suspend();
            return work.get();
        } finally {
            isRunning.set(false);
        }
    }

    private LogCheck.Result verify() {
        try {
            return check.verify();
        } catch (HsmException e) {
            return new LogCheck.Result(failed(LOG, report(e)), 0, true);
        }
    }

    private Step archiveIfDue(Requester requester) {
        Optional<String> due = archiving.due(true);
        if (due.isEmpty()) {
            return new Step(ARCHIVE, Outcome.SKIPPED, "Archiving is not due.");
        }
        List<Place> places = archiving.placesElsewhere();
        Optional<String> obstacle = archiving
                .obstacle(requester)
                .or(this::webhookObstacle)
                .or(() -> Optional.of("every place of backup.to is on the store's own file system: add one"
                                + " elsewhere, or run `ferrohsm audit prune FILE`")
                        .filter(text -> places.isEmpty()));
        if (obstacle.isPresent()) {
            return new Step(
                    ARCHIVE,
                    Outcome.DUE,
                    "The audit log should be archived, because " + due.get() + ", but " + obstacle.get() + ".");
        }
        Maintenance.Archive done = archiving.archive(requester, places);
        return new Step(
                ARCHIVE,
                Outcome.DONE,
                "Moved records " + done.first() + " to " + (done.end() - 1) + " to " + done.name()
                        + done.warnings().stream()
                                .map(warning -> "; " + warning)
                                .collect(Collectors.joining()) + ".");
    }

    /** Archived events are never sent. */
    private Optional<String> webhookObstacle() {
        return parts.unsentSince()
                .get()
                .filter(since -> Math.abs(parts.clock().millis() - since) < WAIT_FOR_WEBHOOKS.toMillis())
                .map(since ->
                        "a webhook has not sent all its events: wait for the next run, or run `ferrohsm audit prune`");
    }

    private Step tryBackups() {
        if (!parts.backups().isOn()) {
            return new Step(BACKUPS, Outcome.SKIPPED, "No place is configured: set backup.to.");
        }
        List<String> problems = parts.backups().tryNewest(LONGEST_TRIAL);
        return problems.isEmpty()
                ? new Step(BACKUPS, Outcome.DONE, "The newest backup in every place was restored on trial.")
                : failed(BACKUPS, String.join("; ", problems));
    }

    private Step completeCopies() {
        List<String> problems = ArchiveCopies.complete(parts);
        if (!problems.isEmpty()) {
            return failed(COPIES, String.join("; ", problems));
        }
        long count = parts
                .transactions()
                .read(tx -> KeptArchive.load(parts.backups().entries(), tx))
                .stream()
                .filter(kept -> !kept.name().endsWith(ArchiveAttachments.SUFFIX))
                .count();
        return count == 0 || !parts.backups().isOn()
                ? new Step(COPIES, Outcome.SKIPPED, "No archive is kept in a place.")
                : new Step(COPIES, Outcome.DONE, "Every place has every archive, " + count + " in all.");
    }

    private void remember(List<Step> steps, boolean agrees) {
        long now = parts.clock().millis();
        List<Step> unfinished = steps.stream()
                .filter(step -> step.outcome() == Outcome.FAILED || step.outcome() == Outcome.DUE)
                .toList();
        try {
            long verified =
                    agrees ? now : lastRun().map(LastRun::verifiedMillis).orElse(0L);
            parts.transactions().write(tx -> {
                new LastRun(now, verified, unfinished).save(parts.backups().entries(), tx);
                return true;
            });
        } catch (HsmException e) {
            steps.add(failed("store", "this run could not be noted: " + report(e)));
        }
    }

    private Step attempt(String name, Supplier<Step> step) {
        try {
            return step.get();
        } catch (HsmException e) {
            return failed(name, report(e));
        }
    }

    /** Logs a failure, and returns what a step may say of it. The call itself succeeds, so nothing else would log a bug. */
    private String report(HsmException failure) {
        return parts.failures().failed(WORK, failure);
    }

    private static Step failed(String name, String why) {
        return new Step(name, Outcome.FAILED, ForeignText.withFullStop(why));
    }

    private static boolean noneHasFailed(List<Step> steps) {
        return steps.stream().noneMatch(step -> step.outcome() == Outcome.FAILED);
    }

    private static Step notTried(String name) {
        return new Step(name, Outcome.SKIPPED, "Not tried, because an earlier step has failed.");
    }
}
