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
 * Decides what a {@link PlaceSender} does in one step: for example, send an increment, begin a new backup chain, or
 * delete old ones. Every method is a pure function of the record's components, and uses no threads or I/O.
 *
 * @param isFailing whether this process currently has a problem with the backup place
 * @param millis the wall-clock time, which can jump in both directions
 * @param nanos the monotonic time
 */
record PlacePlan(
        Stored stored, Demand demand, Memory memory, WorkerState worker, boolean isFailing, long millis, long nanos) {
    private static final long SECOND = Duration.ofSeconds(1).toMillis();
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long READ_BACK_EVERY = Duration.ofHours(6).toMillis();

    /** How many steps a sender waits for another process to send its own change of keys or rights. */
    private static final int TAKEOVER_STEPS = 2;

    /**
     * How many new audit records make an increment due before its minute has passed. A search for unsent changes reads
     * no more than that.
     */
    static final int RECORDS_PER_INCREMENT = 20_000;

    private static final int MOST_INCREMENTS = 5000;
    private static final int MOST_LOST_PER_MINUTE = 5;

    /**
     * The total size that a chain's increments must exceed before their size can cause a new chain. Without this
     * minimum, the increments of a small store would outweigh its full backup after every few keys.
     */
    private static final long LEAST_BYTES_FOR_NEW_CHAIN = 16 << 20;

    /**
     * The store's state for one backup place, as read in a single transaction.
     *
     * @param chain the current backup chain, or null if there is none
     * @param obstacle why the chain must be replaced. Every reason except {@link ChainReason#HISTORY_SETTLED} also
     *     prevents further increments. It is always present if {@code chain} or {@code notes} is missing
     * @param isOwn whether this store's audit log contains the chain's last record
     * @param records the length of the audit log
     * @param readBackMillis when the whole chain was last read back, as adjusted by {@link Retention#lastMillis}
     */
    record Stored(
            @Nullable Chain chain,
            Optional<ChainReason> obstacle,
            boolean isOwn,
            long records,
            Optional<Notes> notes,
            long readBackMillis,
            Optional<Lease> lease) {}

    /**
     * The numbers of the latest change notes.
     *
     * @param last the number of the last change note
     * @param urgent the number of the last one that changed keys or rights
     */
    record Notes(long last, long urgent) {}

    /**
     * The lease that lets one process at a time write a full backup or delete old chains.
     *
     * @param isOurs whether this process has the lease
     * @param millis when the lease was last renewed
     */
    record Lease(boolean isOurs, long millis) {}

    /**
     * The work that callers in this process are waiting for.
     *
     * @param records the length up to which they want the audit log to be sent
     * @param change the number of the last change note that they want to be sent
     * @param isFlushing whether a caller is waiting for a {@link PlaceSender#flush}
     * @param wantsTrial whether a caller has asked for a trial restore
     */
    record Demand(long records, long change, boolean isFlushing, boolean wantsTrial) {}

    /**
     * The state that a sender keeps in memory from one step to the next.
     *
     * @param settingMillis when it last ran {@link PlaceAction#RECORD_SETTING}
     * @param listedMillis when it last ran {@link PlaceAction#LIST_CHAIN}
     * @param stepsBehind for how many steps the chain has lacked a change of keys or rights
     * @param lostChains how many missing or damaged chains it has replaced in the minute that began at
     *     {@code lostMillis}
     */
    record Memory(long settingMillis, long listedMillis, int stepsBehind, long lostMillis, int lostChains) {
        static final Memory NEW = new Memory(0, 0, 0, 0, 0);
    }

    /** Returns the actions of this step, in the order in which the sender performs them. */
    List<PlaceAction> actions() {
        List<PlaceAction> actions = preparations();
        Chain chain = stored.chain;
        if (chain != null && canContinue() && isIncrementDue(chain.end())) {
            actions.add(SEND_INCREMENT);
            // Start no retention run together with a chain's first increment. The old chain cannot be deleted until the
            // new one has caught up with it.
            if (chain.end().number() == 0) {
                return actions;
            }
        }
        actions.add(forWorker(whyNewChain().isPresent()));
        return actions;
    }

    /** Returns the periodic actions that are due, which precede any increment. */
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

    /** Returns whether a caller is waiting for audit records or change notes that the store has and the chain lacks. */
    private boolean isWanted(Chain.End end) {
        return Math.min(demand.records, stored.records) > end.records()
                || stored.notes
                        .filter(notes -> Math.min(demand.change, notes.last) > end.change())
                        .isPresent();
    }

    /**
     * Returns whether keys or rights have changed after the change note with this number. If the store has no journal
     * of change notes, it assumes that they have.
     */
    private boolean isUrgentAfter(long change) {
        return stored.notes.map(notes -> notes.urgent > change).orElse(true);
    }

    private int stepsBehind() {
        Chain chain = stored.chain;
        return chain != null && isUrgentAfter(chain.end().change()) ? memory.stepsBehind + 1 : 0;
    }

    /**
     * Returns whether to start a retention run if the backup place refuses this step's increment. The backup place may
     * be full, and deleting old chains makes room.
     */
    boolean cleansAfterRefusal() {
        return forWorker(false) == APPLY_RETENTION;
    }

    boolean isRetentionDue() {
        return stored.chain != null && (demand.wantsTrial || since(stored.readBackMillis) >= READ_BACK_EVERY);
    }

    /** Chooses the step's last action, which starts a full backup or a retention run, or says why neither starts. */
    private PlaceAction forWorker(boolean needsChain) {
        if (worker.isRunning()) {
            return AWAIT_WORKER;
        }
        // Limit how often a lost chain is replaced. Otherwise a backup place that loses every file would get full
        // backups without end.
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

    /**
     * Returns whether a new chain would replace a missing one for the first time. A retry after a failed full backup
     * does not count as another lost chain.
     */
    private boolean replacesLostChain() {
        return stored.chain == null && worker.failure().isEmpty();
    }

    private int lostChains() {
        return since(memory.lostMillis) >= MINUTE ? 0 : memory.lostChains;
    }

    /** Returns the reason why a new backup chain is due, or empty if none is due. */
    Optional<ChainReason> whyNewChain() {
        Chain chain = stored.chain;
        if (chain == null) {
            return stored.obstacle;
        }
        Chain.Start start = chain.start();
        Chain.End end = chain.end();
        long age = since(start.millis());
        if (stored.obstacle.isPresent()) {
            // A process without backup.to may write no change notes, so only a full backup captures its changes.
            // Allow one per minute unless it is urgent or awaited, or a busy node would cause full backups without end.
            return stored.obstacle.filter(why ->
                    why != ChainReason.NO_NOTES || age >= MINUTE || isUrgentAfter(end.change()) || isWanted(end));
        }
        if (end.bytes() - start.bytes() > Math.max(start.bytes(), LEAST_BYTES_FOR_NEW_CHAIN)
                || end.number() >= MOST_INCREMENTS) {
            return Optional.of(ChainReason.OUTWEIGHED);
        }
        return age >= DAY && isUrgentAfter(start.change()) ? Optional.of(ChainReason.DAY_OLD) : Optional.empty();
    }

    /**
     * Returns the state to keep for the next step.
     *
     * @param done the actions that were completed, which are fewer than planned if the step failed
     */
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

    /**
     * Returns whether a step that completed these actions without a failure proves that the backup place works, so that
     * a recorded problem can be cleared.
     */
    boolean showsRecovery(List<PlaceAction> done) {
        return canContinue() && (isFailing || hasTriedIncrement(done));
    }

    /**
     * Returns whether work remains after a step that completed these actions. If so, a flush must wait for another
     * step.
     */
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

    /**
     * Returns the absolute difference between the present time and an earlier one. A clock that was set back thus
     * counts like one that has advanced, and cannot postpone work.
     */
    private long since(long earlierMillis) {
        return Math.abs(millis - earlierMillis);
    }
}
