// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.continuous.FailedChore.Kind;
import org.ferrohsm.core.backup.continuous.PlaceRows.Earlier;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreReader;

/**
 * Deletes the expired backup chains of one backup place. It first reads the current backup chain back and runs a trial
 * restore of it, so that old backups are deleted only if a newer one is known to work.
 *
 * <p>It deletes only backup chains that the store lists as its own, whatever else the backup place contains. It
 * therefore never touches the files of another store or of an earlier audit log.
 */
final class Retention {
    /**
     * Limits the number of unexpired old chains to this number plus {@code backup.days}. Beyond that, the chains that
     * were current for the shortest time are deleted first. Without the limit, frequent new chains could fill the place.
     */
    private static final int SPARE_CHAINS = 48;

    private static final Duration YOUNG = Duration.ofHours(1);

    private final SenderParts parts;
    private final Place place;
    private final PlaceRows rows;
    private final ChainCheck check;

    Retention(SenderParts parts, Place place, PlaceRows rows, ChainCheck check) {
        this.parts = parts;
        this.place = place;
        this.rows = rows;
        this.check = check;
    }

    /**
     * Returns the time of the last retention run, adjusted so that {@link PlacePlan} schedules retries. After a failed
     * check, it returns the present time during the pause, which postpones the next run. Once the pause after a failed
     * check or deletion is over, it returns 0, which makes a run due.
     */
    static long lastMillis(SenderParts parts, StoreReader tx, String place, PlaceState state) {
        long now = parts.clock().millis();
        return Kind.CHECKING
                .load(parts, tx, place)
                .map(failed -> failed.isPaused(now) ? now : 0)
                .or(() -> Kind.CLEANING
                        .load(parts, tx, place)
                        .filter(failed -> !failed.isPaused(now))
                        .map(failed -> 0L))
                .orElse(state.readBackMillis);
    }

    /**
     * Checks the current chain, and deletes the old chains that are due. A failure of the backup place is not thrown,
     * but stored as a {@link FailedChore}.
     *
     * @param alwaysTries whether to run a trial restore even if no chain is due for deletion
     * @param beforeEach runs repeatedly during the work, and may cancel it by throwing
     * @return false if the current chain failed the read-back and was abandoned, so that no trial restore could run
     */
    boolean apply(Chain current, boolean alwaysTries, Runnable beforeEach) {
        String work = "checking the backups in " + place.name();
        try {
            boolean isTried = checkAndClean(current, alwaysTries, beforeEach);
            rows.update((tx, state) -> Kind.CHECKING.succeeded(tx, place.name()));
            parts.failures().succeeded(work);
            return isTried;
        } catch (IOException e) {
            beforeEach.run();
            String why = work + " has failed: " + parts.failures().failed(work, e);
            rows.update((tx, state) -> Kind.CHECKING.failed(parts, tx, place.name(), why));
            return true;
        }
    }

    private boolean checkAndClean(Chain current, boolean alwaysTries, Runnable beforeEach) throws IOException {
        age();
        List<Earlier> earlier = parts.store().read(rows::earlier);
        long erased = parts.store()
                .read(tx -> Journal.load(parts.entries(), tx))
                .map(journal -> journal.erased)
                .orElse(0L);
        if (!check.isWhole(current, beforeEach)) {
            return false;
        }
        long now = parts.clock().millis();
        List<Earlier> due = new ArrayList<>();
        List<Earlier> young = new ArrayList<>();
        String keptForSeals = "";
        for (Earlier old : earlier) {
            if (old.endedMillis() == 0 || hasErasedSecret(old.chain(), current, erased)) {
                due.add(old);
            } else if (isLastWithItsSeals(old, earlier, current)) {
                if (files(old.chain()).isEmpty()) {
                    due.add(old);
                } else {
                    keptForSeals = old.chain().prefix();
                }
            } else if (old.ageMillis() >= parts.keep().toMillis()) {
                due.add(old);
            } else {
                young.add(old);
            }
        }
        young.stream()
                .sorted(Comparator.comparingLong(
                        old -> old.endedMillis() - old.chain().start().millis()))
                .limit(Math.max(0, young.size() - SPARE_CHAINS - parts.keep().toDays()))
                .forEach(due::add);
        Predicate<Earlier> hasOldShares = old -> hasErasedSecret(old.chain(), current, erased);
        boolean isPaused = due.stream().noneMatch(hasOldShares)
                && parts.store()
                        .read(tx -> Kind.CLEANING.load(parts, tx, place.name()))
                        .filter(failed -> failed.isPaused(now))
                        .isPresent();
        if (alwaysTries || !isPaused) {
            boolean tries = alwaysTries || due.stream().anyMatch(old -> old.endedMillis() != 0);
            boolean mayDelete = !tries
                    || ((alwaysTries || !replacesFailedChain(current, now)) && passesTrial(current, now, beforeEach));
            // Delete nothing while another history awaits a decision, because merging it needs the chains from before
            // the fork.
            clean(mayDelete && parts.audit().hold().isNone() ? due : List.of(), current, hasOldShares, beforeEach);
            rows.updateWith(current, (tx, state) -> state.failedTrial = mayDelete ? "" : state.failedTrial);
        }
        String kept = keptForSeals;
        rows.updateWith(current, (tx, state) -> {
            state.readBackMillis = now;
            state.keptForSeals = kept;
        });
        return true;
    }

    /**
     * Returns whether the chain is less than an hour old and the last trial restore failed. Such a chain gets no
     * automatic trial restore yet. If the fault lies in the store, that trial would fail too and cause another new
     * chain, and so on without end.
     */
    private boolean replacesFailedChain(Chain chain, long now) {
        return Math.abs(now - chain.start().millis()) < YOUNG.toMillis()
                && !parts.store().read(rows::load).failedTrial.isEmpty();
    }

    /**
     * Deletes the given chains. If one cannot be deleted, it continues with the others, and stores the failure as a
     * warning.
     *
     * @throws IOException if a chain that contains a co-signer's old key shares cannot be deleted
     */
    private void clean(List<Earlier> due, Chain current, Predicate<Earlier> hasOldShares, Runnable beforeEach)
            throws IOException {
        IOException refusal = null;
        for (Earlier old : due) {
            try {
                // The old chain received increments while the new full backup was being written. Keep it until the
                // current chain has caught up with it.
                if (old.chain().end().records() <= current.end().records()) {
                    delete(old.chain(), beforeEach);
                }
            } catch (IOException e) {
                if (hasOldShares.test(old)) {
                    throw new IOException(
                            "a co-signer's old shares are still in "
                                    + old.chain().prefix() + ": " + e.getMessage(),
                            e);
                }
                refusal = e;
            }
        }
        String work = "deleting old chains in " + place.name();
        if (refusal == null) {
            rows.update((tx, state) -> Kind.CLEANING.succeeded(tx, place.name()));
            parts.failures().succeeded(work);
        } else {
            String why = "old chains stay in " + place.name() + " until it lets them be deleted: "
                    + parts.failures().failed(work, refusal);
            rows.update((tx, state) -> Kind.CLEANING.failed(parts, tx, place.name(), why));
        }
    }

    /** Adds the time since the last run to the stored age of each old chain. */
    private void age() {
        long now = parts.clock().millis();
        rows.update((tx, state) -> rows.changeEarlier(tx, all -> all.replaceAll(old -> old.agedAt(now))));
    }

    /**
     * Runs a trial restore of the chain, records the result, and returns whether it succeeded. If the trial finds
     * invalid data, the chain is marked for replacement.
     */
    private boolean passesTrial(Chain chain, long now, Runnable beforeEach) {
        String trial = "the trial restore from " + place.name();
        try {
            parts.trials().run(place, chain.prefix(), (done, total) -> beforeEach.run());
            rows.update((tx, state) -> state.restoredMillis = now);
            parts.failures().succeeded(trial);
            return true;
        } catch (HsmException e) {
            beforeEach.run();
            String text = parts.failures().failed(trial, e);
            String why = StateEntries.shortened("a trial restore of " + chain.prefix() + " failed: " + text);
            rows.updateWith(chain, (tx, state) -> {
                state.failedTrial = why;
                if (e.fault() == Fault.DATA_INVALID) {
                    state.closed = ChainReason.TRIAL_FAILED.text;
                }
                rows.record(tx, e.fault(), why);
            });
            return false;
        }
    }

    /**
     * Returns whether an old chain may contain a secret that a co-signer has erased since, and the current chain began
     * after that erasure. Such an old chain is due for deletion whatever its age.
     *
     * @param erased the number of the last change that erased a secret, or 0 if none did
     */
    private static boolean hasErasedSecret(Chain old, Chain current, long erased) {
        return erased > 0
                && current.start().change() >= erased
                && (old.start().change() < erased
                        || !old.start().journal().equals(current.start().journal()));
    }

    /**
     * Returns whether an old chain is the newest one that has all of its seals. It is kept beyond its expiry, because
     * the copy of a seal in the owner's safe may open no later chain.
     */
    private static boolean isLastWithItsSeals(Earlier old, List<Earlier> all, Chain current) {
        List<Digest> seals = old.chain().start().seals();
        return !current.start().seals().containsAll(seals)
                && all.subList(all.indexOf(old) + 1, all.size()).stream()
                        .noneMatch(later -> later.endedMillis() != 0
                                && later.chain().start().seals().containsAll(seals));
    }

    /** Lists the chain's full backup and increments in the backup place, newest first. */
    private List<ChainFile> files(Chain chain) throws PlaceException {
        return place.list(chain.prefix()).stream()
                .map(item -> ChainFile.parse(item.name()))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparingLong(ChainFile::number).reversed())
                .toList();
    }

    /**
     * Deletes a chain's files, newest first, and removes the chain from the store's list. Because of that order, the
     * files that remain after an interruption or under object lock still form a valid chain. If another copy of the
     * store has continued the chain, it is removed from the list but its files are kept.
     */
    private void delete(Chain chain, Runnable beforeEach) throws IOException {
        List<ChainFile> files = files(chain);
        // A file beyond the chain's known end can come from another copy of the store, or from a process of this store
        // that ended before it could record the upload. Only a comparison with the audit log can tell which.
        boolean isForeign =
                !files.isEmpty() && files.get(0).number() > chain.end().number() && !isOwn(files.get(0));
        try {
            for (ChainFile file : isForeign ? List.<ChainFile>of() : files) {
                beforeEach.run();
                place.delete(file.name());
            }
            if (!isForeign) {
                place.delete(chain.prefix() + DamageMarks.NAME);
                place.delete(chain.prefix() + Lineage.FILE);
            }
        } catch (PlaceException e) {
            if (e.kind() == PlaceException.Kind.LOCKED) {
                return;
            }
            throw e;
        }
        rows.update((tx, state) -> {
            rows.changeEarlier(tx, all -> all.removeIf(old -> old.chain().isSame(chain)));
            if (isForeign) {
                rows.leave(tx, state, chain);
            }
        });
    }

    /** Returns whether a comparison with the store's audit log has shown that this store wrote the file. */
    private boolean isOwn(ChainFile file) {
        ChainEnd known = parts.histories().get().baseline().known().get(file.log() + "/" + file.chain());
        return known != null && known.isOwn() && known.number() >= file.number();
    }
}
