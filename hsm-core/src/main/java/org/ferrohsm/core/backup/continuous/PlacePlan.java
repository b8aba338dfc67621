// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static org.ferrohsm.core.backup.continuous.PlaceAction.APPLY_RETENTION;
import static org.ferrohsm.core.backup.continuous.PlaceAction.AWAIT_LEASE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.AWAIT_WORKER;
import static org.ferrohsm.core.backup.continuous.PlaceAction.BACK_OFF;
import static org.ferrohsm.core.backup.continuous.PlaceAction.BEGIN_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.GIVE_UP_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.GIVE_UP_INCREMENT;
import static org.ferrohsm.core.backup.continuous.PlaceAction.IDLE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.LIST_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.RECORD_SETTING;
import static org.ferrohsm.core.backup.continuous.PlaceAction.REFUSE_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.RENEW_LEASE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.SEND_INCREMENT;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a {@link PlaceSender} does in one step. It is a function of its components, without threads or I/O.
 *
 * @param isFailing whether this process has a problem with the place
 * @param millis the clock's time, which can jump in both directions
 * @param nanos the monotonic time
 */
record PlacePlan(
        Stored stored, Demand demand, Memory memory, WorkerState worker, boolean isFailing, long millis, long nanos) {
    private static final long SECOND = Duration.ofSeconds(1).toMillis();
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long READ_BACK_EVERY = Duration.ofHours(6).toMillis();
    private static final int TAKEOVER_STEPS = 2;
    private static final int RECORDS_PER_INCREMENT = 20_000;
    private static final int MOST_INCREMENTS = 5000;
    private static final int MOST_LOST_PER_MINUTE = 5;

    /** Increments of fewer bytes never cause a new chain. Otherwise a small store would begin one after every few keys. */
    private static final long LEAST_BYTES_FOR_NEW_CHAIN = 16 << 20;

    /**
     * What the store says, in one transaction.
     *
     * @param obstacle why no increment can follow, or {@link ChainReason#HISTORY_SETTLED}. There is one if the chain or the notes are missing
     * @param isOwn whether the chain ends in a record of this store's log
     * @param records the length of the log
     * @param readBackMillis when the chain was last read back in full
     */
    record Stored(
            @Nullable Chain chain,
            Optional<ChainReason> obstacle,
            boolean isOwn,
            long records,
            Optional<Notes> notes,
            long readBackMillis,
            Optional<Lease> lease) {}

    /** The numbers of the last note, and of the last one that changed keys or rights. */
    record Notes(long last, long urgent) {}

    /** The right to write a full backup or delete chains, and when its holder last renewed it. */
    record Lease(boolean isOurs, long millis) {}

    /**
     * What this process's callers wait for.
     *
     * @param records a length of the log
     * @param change the number of a note
     */
    record Demand(long records, long change, boolean isFlushing, boolean wantsTrial) {}

    /**
     * What a sender remembers of its earlier steps.
     *
     * @param stepsBehind for how many steps the chain has lacked a change of keys or rights
     * @param lostChains how many missing chains it has replaced in the minute that began at {@code lostMillis}
     */
    record Memory(long settingMillis, long listedMillis, int stepsBehind, long lostMillis, int lostChains) {
        static final Memory NEW = new Memory(0, 0, 0, 0, 0);
    }

    /** Returns the actions of this step, in their order. */
    List<PlaceAction> actions() {
        List<PlaceAction> actions = preparations();
        Chain chain = stored.chain;
        if (chain != null && canContinue() && isIncrementDue(chain.end())) {
            actions.add(SEND_INCREMENT);
            // Retention has to wait until a new chain has caught up with the old one.
            if (chain.end().number() == 0) {
                return actions;
            }
        }
        actions.add(forWorker(whyNewChain().isPresent()));
        return actions;
    }

    private List<PlaceAction> preparations() {
        List<PlaceAction> actions = new ArrayList<>();
        if (since(memory.settingMillis) >= SECOND) {
            actions.add(RECORD_SETTING);
        }
        if (worker.isRunning()
                && stored.lease
                        .filter(lease -> lease.isOurs && since(lease.millis) > PlaceState.LEASE_MILLIS / 3)
                        .isPresent()) {
            actions.add(RENEW_LEASE);
        }
        if (stored.chain != null && (isFailing || since(memory.listedMillis) >= MINUTE)) {
            actions.add(LIST_CHAIN);
        }
        return actions;
    }

    private boolean canContinue() {
        return stored.chain != null
                && stored.obstacle
                        .filter(why -> why != ChainReason.HISTORY_SETTLED)
                        .isEmpty();
    }

    private boolean isIncrementDue(Chain.End end) {
        long newRecords = stored.records - end.records();
        long newNotes = stored.notes.orElseThrow().last - end.change();
        return !stored.isOwn
                || ((newRecords > 0 || newNotes > 0)
                        && (end.number() == 0
                                || isWanted(end)
                                || stepsBehind() > TAKEOVER_STEPS
                                || newRecords >= RECORDS_PER_INCREMENT
                                || newNotes >= ChangeNotes.MOST_WAITING / 4
                                || since(end.millis()) >= MINUTE));
    }

    private boolean isWanted(Chain.End end) {
        return Math.min(demand.records, stored.records) > end.records()
                || stored.notes
                        .filter(notes -> Math.min(demand.change, notes.last) > end.change())
                        .isPresent();
    }

    /** Whether keys or rights have changed after this note. Without notes, they may have. */
    private boolean isUrgentAfter(long change) {
        return stored.notes.map(notes -> notes.urgent > change).orElse(true);
    }

    private int stepsBehind() {
        Chain chain = stored.chain;
        return chain != null && isUrgentAfter(chain.end().change()) ? memory.stepsBehind + 1 : 0;
    }

    /** Whether retention follows an increment that the place has refused, since it may make room. */
    boolean cleansAfterRefusal() {
        return forWorker(false) == APPLY_RETENTION;
    }

    boolean isRetentionDue() {
        return stored.chain != null && (demand.wantsTrial || since(stored.readBackMillis) >= READ_BACK_EVERY);
    }

    private PlaceAction forWorker(boolean needsChain) {
        if (worker.isRunning()) {
            return AWAIT_WORKER;
        }
        // A place that loses every file would otherwise get one full backup after the other.
        if (replacesLostChain() && lostChains() >= MOST_LOST_PER_MINUTE) {
            return REFUSE_CHAIN;
        }
        if (!needsChain && !isRetentionDue()) {
            return IDLE;
        }
        if (stored.lease
                .filter(lease -> !lease.isOurs && since(lease.millis) < PlaceState.LEASE_MILLIS)
                .isPresent()) {
            return AWAIT_LEASE;
        }
        if (worker.isPaused(demand.isFlushing, nanos)) {
            return BACK_OFF;
        }
        return needsChain ? BEGIN_CHAIN : APPLY_RETENTION;
    }

    /** Whether a new chain would replace a missing one, and is not just another attempt at that. */
    private boolean replacesLostChain() {
        return stored.chain == null && worker.failure().isEmpty();
    }

    private int lostChains() {
        return since(memory.lostMillis) >= MINUTE ? 0 : memory.lostChains;
    }

    /** Returns why a new chain is due, if it is. */
    Optional<ChainReason> whyNewChain() {
        Chain chain = stored.chain;
        if (chain == null) {
            return stored.obstacle;
        }
        Chain.Start start = chain.start();
        Chain.End end = chain.end();
        long age = since(start.millis());
        if (stored.obstacle.isPresent()) {
            // A busy node of an older release would otherwise cause one full backup after the other.
            return stored.obstacle.filter(why ->
                    why != ChainReason.NO_NOTES || age >= MINUTE || isUrgentAfter(end.change()) || isWanted(end));
        }
        if (end.bytes() - start.bytes() > Math.max(start.bytes(), LEAST_BYTES_FOR_NEW_CHAIN)
                || end.number() >= MOST_INCREMENTS) {
            return Optional.of(ChainReason.OUTWEIGHED);
        }
        return age >= DAY && isUrgentAfter(start.change()) ? Optional.of(ChainReason.DAY_OLD) : Optional.empty();
    }

    /** Returns the memory for the next step. A failure may have ended this one after the actions in {@code done}. */
    Memory memoryAfter(List<PlaceAction> done) {
        boolean isPrepared = done.containsAll(preparations());
        int stepsBehind = isPrepared && canContinue() ? stepsBehind() : memory.stepsBehind;
        boolean countsLost = isPrepared && stored.chain == null && !worker.isRunning();
        int newlyLost = replacesLostChain() && done.contains(BEGIN_CHAIN) ? 1 : 0;
        return new Memory(
                done.contains(RECORD_SETTING) ? millis : memory.settingMillis,
                done.contains(LIST_CHAIN) ? millis : memory.listedMillis,
                hasTriedIncrement(done) ? 0 : stepsBehind,
                countsLost && since(memory.lostMillis) >= MINUTE ? millis : memory.lostMillis,
                countsLost ? lostChains() + newlyLost : memory.lostChains);
    }

    /** Whether a step that has done this without a failure shows that the place works. */
    boolean showsRecovery(List<PlaceAction> done) {
        return canContinue() && (isFailing || hasTriedIncrement(done));
    }

    /** Whether another step has to follow one that has done this without a failure, before a flush may end. */
    boolean hasMoreAfter(List<PlaceAction> done) {
        Chain chain = stored.chain;
        boolean isFirstIncrement = chain != null && chain.end().number() == 0;
        return worker.isRunning()
                || done.contains(GIVE_UP_CHAIN)
                || done.contains(GIVE_UP_INCREMENT)
                || done.contains(BEGIN_CHAIN)
                || done.contains(APPLY_RETENTION)
                || (done.contains(SEND_INCREMENT) && (demand.isFlushing || isFirstIncrement));
    }

    private static boolean hasTriedIncrement(List<PlaceAction> done) {
        return done.contains(SEND_INCREMENT) || done.contains(GIVE_UP_INCREMENT);
    }

    /** Returns the time since then. A clock that was set back counts like one that has advanced, so it cannot postpone work. */
    private long since(long earlierMillis) {
        return Math.abs(millis - earlierMillis);
    }
}
