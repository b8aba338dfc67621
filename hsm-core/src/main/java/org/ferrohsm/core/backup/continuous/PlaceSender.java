// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one backup place up to date. Its thread repeats a step, in which it reads the store and performs the actions
 * that a {@link PlacePlan} chooses. Full backups and retention take long, so it leaves them to a {@link PlaceWorker}.
 *
 * <p>It sends this process's changes of keys and rights at once. It sends those of another process if that process has
 * not sent them within about two seconds. It sends everything else once a minute.
 */
public final class PlaceSender {
    private static final long SLOW_SECONDS = 3;

    /**
     * The result of one step.
     *
     * @param done the actions that completed without an exception
     * @param problem the backup place's problem after the step, if it has one
     * @param hasMore whether the next step is due without a pause, as soon as the worker is not running
     */
    public record Step(List<PlaceAction> done, Optional<String> problem, boolean hasMore) {}

    /**
     * What a step has read from the store.
     *
     * @param hasDealt whether the store has taken part in a dealing as a co-signer, so that its backups contain key
     *     shares
     */
    private record View(PlacePlan.Stored stored, PlaceState state, boolean hasDealt) {}

    final Place place;

    private final SenderParts parts;
    private final UUID process;
    private final PlaceRows rows;
    private final ChainCheck check;
    private final Increments increments;
    private final PlaceProblem problem;
    private final PlaceWorker worker;
    private final Runnable recordSetting;
    private final Runnable onProgress;
    private final Thread thread = new Thread(this::run, "ferrohsm-backup");

    // Other threads use these fields to ask the sender for work.
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicLong wantedRecords = new AtomicLong();
    private final AtomicLong wantedChange = new AtomicLong();
    private final AtomicLong flushes = new AtomicLong();
    private final AtomicLong probes = new AtomicLong();
    private final AtomicBoolean hasWorkEnded = new AtomicBoolean();
    private volatile boolean stopped;

    // Steps use these fields to publish their progress to other threads.
    private volatile long flushed;
    private volatile long probed;
    private volatile Chain.@Nullable End saved;
    private volatile @Nullable Long stepBegan;

    private PlacePlan.Memory memory = PlacePlan.Memory.NEW;

    /**
     * Creates a sender, without starting its thread.
     *
     * @param onProgress runs after each step
     */
    PlaceSender(
            SenderParts parts,
            Place place,
            List<String> allPlaces,
            UUID process,
            Runnable recordSetting,
            Runnable onProgress) {
        this.parts = parts;
        this.place = place;
        this.process = process;
        this.recordSetting = recordSetting;
        this.onProgress = onProgress;
        this.rows = new PlaceRows(parts, place.name(), allPlaces);
        this.check = new ChainCheck(place, rows);
        this.increments = new Increments(parts, place, rows, check);
        this.problem = new PlaceProblem(parts, rows, place.name());
        this.worker = new PlaceWorker(parts, place, rows, check, problem, process, () -> {
            hasWorkEnded.set(true);
            wakeUps.release();
        });
        thread.setDaemon(true);
    }

    /** Starts the thread that calls {@link #step}. */
    void start() {
        thread.start();
    }

    /**
     * Asks the sender to send, without delay, the audit log up to the length {@code records} and the change notes up to
     * the number {@code change}. It does not wait for that.
     */
    void want(long records, long change) {
        wantedRecords.accumulateAndGet(records, Math::max);
        wantedChange.accumulateAndGet(change, Math::max);
        wakeUps.release();
    }

    /**
     * Returns the backup place's current problem, which is a failure or a step that has been running for
     * {@code SLOW_SECONDS}. The answer comes from memory, so it is available even if the problem could not be written
     * to the store.
     */
    Optional<String> problem() {
        Long began = stepBegan;
        long seconds = began == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        return seconds >= SLOW_SECONDS
                ? Optional.of(
                        "the place " + place.name() + " is slow: sending has taken " + seconds + " seconds so far")
                : problem.current();
    }

    /** Returns the backup place's current failure. Unlike {@link #problem()}, it does not report slowness. */
    Optional<String> failure() {
        return problem.current();
    }

    private void run() {
        try {
            while (!stopped) {
                if (!stepInBackground() || worker.isRunning()) {
                    pause();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs one step, and returns whether there is more to do. It catches even an {@code OutOfMemoryError}, because
     * backups would stop unnoticed if the thread ended.
     */
    private boolean stepInBackground() {
        try {
            return step(worker::startThread).hasMore;
        } catch (RuntimeException | Error e) {
            problem.log(e);
            return false;
        }
    }

    /** Waits for one second, or until there is work to do. It ignores wake-ups for data that is already uploaded. */
    private void pause() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        while (wakeUps.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            wakeUps.drainPermits();
            Chain.End end = saved;
            if (stopped
                    || end == null
                    || hasWorkEnded.getAndSet(false)
                    || !isFlushed()
                    || !hasAnswered(probes.get())
                    || wantedRecords.get() > end.records()
                    || wantedChange.get() > end.change()) {
                return;
            }
        }
    }

    /**
     * Returns whether the backup place has the audit log up to this length, according to the latest step. It does no
     * I/O.
     */
    boolean has(long records) {
        Chain.End end = saved;
        return end != null && end.records() >= records;
    }

    /**
     * Reads the store's state, and performs the actions that are due. Only one thread may call this method: the
     * sender's own thread, or another one if {@link #start} was never called.
     *
     * @param longWork runs the full backup or retention run that this step starts, either at once or later
     */
    public Step step(Executor longWork) {
        // Read the number of requested flushes before planning, so that the plan covers each flush that this step may
        // mark as finished.
        long asked = flushes.get();
        List<PlaceAction> done = new ArrayList<>();
        boolean hasMore = false;
        try {
            stepBegan = System.nanoTime();
            hasMore = planAndPerform(asked != flushed, longWork, done);
            long probe = probes.get();
            if (!hasAnswered(probe) && saved != null) {
                place.probe();
                probed = probe;
            }
        } catch (IOException | RuntimeException | Error e) {
            problem.set(PlaceProblem.faultOf(e), problem.log(e));
        } finally {
            stepBegan = null;
        }
        if (!hasMore) {
            flushed = asked;
        }
        onProgress.run();
        return new Step(List.copyOf(done), problem.current(), hasMore);
    }

    /**
     * Plans a step and performs its actions. It adds each completed action to {@code done}, and returns whether there
     * is more to do.
     */
    private boolean planAndPerform(boolean isFlushing, Executor longWork, List<PlaceAction> done) throws IOException {
        // Read the worker's state before the store, so that the view includes the results of any task that has ended
        // according to that state.
        WorkerState working = worker.state();
        View view = parts.store().read(this::view);
        Chain chain = view.stored.chain();
        saved = chain != null && view.stored.isOwn() ? chain.end() : null;
        PlacePlan plan = new PlacePlan(
                view.stored,
                new PlacePlan.Demand(wantedRecords.get(), wantedChange.get(), isFlushing, worker.wantsTrial()),
                memory,
                working,
                problem.current().isPresent(),
                parts.clock().millis(),
                parts.nanos().getAsLong());
        try {
            for (PlaceAction action : plan.actions()) {
                done.add(perform(action, plan, view, longWork));
                if (done.contains(PlaceAction.GIVE_UP_CHAIN)) {
                    return plan.hasMoreAfter(done);
                }
            }
        } catch (IOException e) {
            if (plan.actions().get(done.size()) != PlaceAction.SEND_INCREMENT) {
                throw e;
            }
            problem.set(PlaceProblem.faultOf(e), problem.log(e));
            if (plan.cleansAfterRefusal()) {
                done.add(perform(PlaceAction.APPLY_RETENTION, plan, view, longWork));
            }
            return plan.hasMoreAfter(done);
        } finally {
            memory = plan.memoryAfter(done);
        }
        Optional<WorkerState.Failure> failure = worker.state().failure();
        if (failure.isPresent()) {
            problem.set(failure.get().fault(), failure.get().text());
        } else if (plan.showsRecovery(done)) {
            problem.clear(view.state);
        }
        return plan.hasMoreAfter(done);
    }

    private View view(StoreReader tx) {
        Optional<Journal> journal = Journal.load(parts.entries(), tx);
        PlaceState state = rows.load(tx);
        long records = tx.lastAudit().orElse(-1) + 1;
        Chain chain = state.chain;
        Optional<ChainReason> closed =
                Optional.of(state.closed).filter(why -> !why.isEmpty()).map(ChainReason::parse);
        Optional<ChainReason> obstacle = chain == null
                ? Optional.of(ChainReason.NO_CHAIN)
                : closed.filter(why -> why != ChainReason.HISTORY_SETTLED)
                        .or(() -> Increments.obstacle(tx, chain, journal, records))
                        .or(() -> closed);
        return new View(
                new PlacePlan.Stored(
                        chain,
                        obstacle,
                        state.saved(tx).isPresent(),
                        records,
                        journal.map(known -> new PlacePlan.Notes(known.last, known.urgent)),
                        Retention.lastMillis(parts, tx, place.name(), state),
                        state.worker.equals(Scopes.STORE)
                                ? Optional.empty()
                                : Optional.of(new PlacePlan.Lease(state.worker.equals(process), state.workerMillis))),
                state,
                journal.filter(known -> known.dealt > 0).isPresent());
    }

    /**
     * Performs one action. It returns that action, or the one that describes what happened instead, such as
     * {@link PlaceAction#GIVE_UP_CHAIN}.
     */
    private PlaceAction perform(PlaceAction action, PlacePlan plan, View view, Executor longWork) throws IOException {
        boolean isFlushing = plan.demand().isFlushing();
        return switch (action) {
            case RECORD_SETTING -> {
                recordSetting.run();
                yield action;
            }
            case RENEW_LEASE -> {
                worker.renewLease(plan.millis());
                yield action;
            }
            case LIST_CHAIN -> list(view.state) ? action : PlaceAction.GIVE_UP_CHAIN;
            case SEND_INCREMENT -> send(view) ? action : PlaceAction.GIVE_UP_INCREMENT;
            case BEGIN_CHAIN ->
                worker.beginChain(
                                view.state,
                                plan.whyNewChain().orElseThrow(),
                                plan.isRetentionDue(),
                                isFlushing,
                                longWork)
                        ? action
                        : PlaceAction.AWAIT_LEASE;
            case APPLY_RETENTION ->
                worker.applyRetention(view.state, isFlushing, longWork) ? action : PlaceAction.AWAIT_LEASE;
            case REFUSE_CHAIN ->
                throw Fault.DEVICE_ERROR.because("the place " + place.name()
                        + " keeps losing or changing files: find out what else writes to it");
            case IDLE -> {
                worker.forgetFailure();
                yield action;
            }
            case GIVE_UP_CHAIN, GIVE_UP_INCREMENT, AWAIT_WORKER, AWAIT_LEASE, BACK_OFF -> action;
        };
    }

    private boolean list(PlaceState state) throws IOException {
        if (!state.foreign.isEmpty() && place.list(state.foreign).isEmpty()) {
            rows.update((tx, now) -> now.foreign = "");
        }
        boolean isListed = check.isListed(Objects.requireNonNull(state.chain));
        SealReceipts.exchange(parts, place);
        return isListed;
    }

    private boolean send(View view) throws IOException {
        if (view.hasDealt && !check.isKnownUnlocked()) {
            check.requireUnlocked();
        }
        Optional<Chain.End> end = increments.send(Objects.requireNonNull(view.state.chain));
        saved = end.orElse(null);
        return end.isPresent();
    }

    /** Asks the sender to test whether the backup place works now. Returns a number to pass to {@link #hasAnswered}. */
    long probe() {
        long number = probes.incrementAndGet();
        wakeUps.release();
        return number;
    }

    /** Returns whether the backup place has passed a test since {@link #probe()} returned this number. */
    boolean hasAnswered(long probe) {
        return probed >= probe;
    }

    /**
     * Asks the sender to attempt all work that is due, even if it is pausing after a failure. {@link #isFlushed} tells
     * when that attempt has ended.
     */
    void flush() {
        flushes.incrementAndGet();
        wakeUps.release();
    }

    /** Asks for a {@link #flush} and for a trial restore of the newest backup chain. */
    void flushAndTry() {
        worker.askForTrial();
        flush();
    }

    /**
     * Returns whether the work that {@link #flushAndTry} asked for has ended. A trial restore that has not run counts
     * as ended only if the backup place has a problem. Otherwise it may just be waiting for another process's lease.
     */
    boolean hasTried() {
        return isFlushed() && (!worker.wantsTrial() || problem.current().isPresent());
    }

    /** Returns whether every requested flush has ended, with or without success. */
    boolean isFlushed() {
        return flushed == flushes.get();
    }

    /**
     * Stops the sender's thread and the worker's, and waits up to a second for each. It does not interrupt them,
     * because an interrupt would close the store's files. A thread that is blocked in a call to the backup place is
     * left running.
     */
    void stop() throws InterruptedException {
        problem.stop();
        stopped = true;
        wakeUps.release();
        worker.stop();
        thread.join(1000);
    }
}
