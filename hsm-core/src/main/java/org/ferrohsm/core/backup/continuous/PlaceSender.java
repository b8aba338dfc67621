// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * The thread that keeps one place up to date. It sends this process's changes of keys and rights at once, those of another process if
 * that has not done so within two seconds, and everything else once a minute. Long work goes to a {@link PlaceWorker}.
 */
final class PlaceSender {
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long TRIED_EVERY = Duration.ofHours(6).toMillis();
    private static final int TAKEOVER_STEPS = 2;
    private static final int RECORDS_PER_INCREMENT = 20_000;
    private static final int MOST_INCREMENTS = 5000;
    private static final int MOST_LOST_PER_MINUTE = 5;

    /** Without it, a small store would begin a chain after every few keys. */
    private static final long LEAST_OUTWEIGHING = 16 << 20;

    private static final long SLOW_SECONDS = 3;

    final Place place;

    private final SenderParts parts;
    private final PlaceRows rows;
    private final ChainCheck check;
    private final Increments increments;
    private final PlaceWorker worker;
    private final Runnable prepare;
    private final Runnable onProgress;
    private final Thread thread = new Thread(this::run, "ferrohsm-backup");
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicLong wantedRecords = new AtomicLong();
    private final AtomicLong wantedChange = new AtomicLong();
    private final AtomicLong flushes = new AtomicLong();
    private final AtomicBoolean hasWorkEnded = new AtomicBoolean();

    private volatile long flushed;
    private volatile Chain.@Nullable End saved;
    private volatile boolean stopped;
    private volatile @Nullable String problem;
    private volatile @Nullable Long stepBegan;

    /** Whether a flush waits for this step. */
    private boolean ending;

    private int stepsBehind;
    private long preparedMillis;
    private long listedMillis;
    private long lostMillis;
    private int lostChains;
    private boolean hasRecordedProblem;

    private record View(
            Optional<Journal> journal, PlaceState state, long records, Optional<String> obstacle, boolean isOwn) {}

    /**
     * @param prepare runs before anything is sent, and then once a second
     * @param onProgress runs after each step
     */
    PlaceSender(
            SenderParts parts,
            Place place,
            List<String> allPlaces,
            UUID process,
            Runnable prepare,
            Runnable onProgress) {
        this.parts = parts;
        this.place = place;
        this.prepare = prepare;
        this.onProgress = onProgress;
        this.rows = new PlaceRows(parts, place.name(), allPlaces);
        this.check = new ChainCheck(place, rows);
        this.increments = new Increments(parts, place, rows, check);
        this.worker = new PlaceWorker(parts, place, rows, check, process, () -> {
            hasWorkEnded.set(true);
            wakeUps.release();
        });
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Asks for the log up to this length and the notes up to this number, without delay. */
    void want(long records, long change) {
        wantedRecords.accumulateAndGet(records, Math::max);
        wantedChange.accumulateAndGet(change, Math::max);
        wakeUps.release();
    }

    /** What this process knows to be wrong with the place, even if the store cannot be told. */
    Optional<String> problem() {
        Long began = stepBegan;
        long seconds = began == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        return seconds >= SLOW_SECONDS
                ? Optional.of(
                        "the place " + place.name() + " is slow: sending has taken " + seconds + " seconds so far")
                : Optional.ofNullable(problem);
    }

    /** The same without a place that is only slow. */
    Optional<String> failure() {
        return Optional.ofNullable(problem);
    }

    private void run() {
        try {
            while (!stopped) {
                long asked = flushes.get();
                ending = asked != flushed;
                boolean isBusy = attempt();
                if (!isBusy) {
                    flushed = asked;
                }
                onProgress.run();
                if (!isBusy || worker.isRunning()) {
                    pause();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a second, or until there is something to do. Most who ask want what the last step has just sent. */
    private void pause() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        while (wakeUps.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            wakeUps.drainPermits();
            Chain.End end = saved;
            if (stopped
                    || end == null
                    || hasWorkEnded.getAndSet(false)
                    || !isFlushed()
                    || wantedRecords.get() > end.records()
                    || wantedChange.get() > end.change()) {
                return;
            }
        }
    }

    /** Whether this thread has seen that the place has the log up to this length. It reads nothing. */
    boolean has(long records) {
        Chain.End end = saved;
        return end != null && end.records() >= records;
    }

    /** Returns whether there may be more to do. Nothing may end the thread, or backups would stop in silence. */
    private boolean attempt() {
        try {
            stepBegan = System.nanoTime();
            return step();
        } catch (IOException | RuntimeException | Error e) {
            report(e);
            return false;
        } finally {
            stepBegan = null;
        }
    }

    private boolean step() throws IOException {
        boolean isWorking = worker.isRunning();
        View view = parts.store().read(this::view);
        PlaceState state = view.state;
        Chain chain = state.chain;
        long now = parts.clock().millis();
        saved = chain != null && view.isOwn ? chain.end() : null;
        if (Math.abs(now - preparedMillis) >= 1000) {
            prepare.run();
            preparedMillis = now;
        }
        worker.keepLease(state, now);
        boolean isBusy = isWorking;
        if (chain != null && (problem != null || Math.abs(now - listedMillis) >= MINUTE)) {
            if (!list(state, chain)) {
                return true;
            }
            listedMillis = now;
        }
        boolean isContinued = chain != null && view.obstacle.isEmpty();
        boolean isSent = false;
        if (chain != null && isContinued && isDue(view, chain, now)) {
            if (view.journal.orElseThrow().dealt > 0 && !check.isKnownUnlocked()) {
                check.requireUnlocked();
            }
            Optional<Chain.End> end = increments.send(chain);
            saved = end.orElse(null);
            stepsBehind = 0;
            isSent = true;
            isBusy |= end.isEmpty() || ending || chain.end().number() == 0;
        }
        // Retention has to wait until a new chain has caught up with the old one.
        if (!isWorking && !(isSent && chain != null && chain.end().number() == 0)) {
            isBusy |= startWork(view, now);
        }
        Optional<Throwable> failure = worker.failure();
        if (failure.isPresent()) {
            report(failure.get());
        } else if (isContinued && (isSent || problem != null)) {
            recovered(state);
        }
        return isBusy;
    }

    private View view(StoreReader tx) {
        Optional<Journal> journal = Journal.load(parts.entries(), tx);
        PlaceState state = rows.load(tx);
        long records = tx.lastAudit().orElse(-1) + 1;
        Chain chain = state.chain;
        Optional<String> obstacle = chain == null
                ? Optional.of("the place has no whole chain")
                : !state.closed.isEmpty()
                        ? Optional.of(state.closed)
                        : Increments.obstacle(tx, chain, journal, records);
        return new View(journal, state, records, obstacle, state.saved(tx).isPresent());
    }

    private boolean list(PlaceState state, Chain chain) throws IOException {
        if (!state.foreign.isEmpty() && place.list(state.foreign).isEmpty()) {
            rows.update((tx, now) -> now.foreign = "");
        }
        return check.isListed(chain);
    }

    private boolean isDue(View view, Chain chain, long now) {
        Chain.End end = chain.end();
        Journal journal = view.journal.orElseThrow();
        stepsBehind = journal.urgent > end.change() ? stepsBehind + 1 : 0;
        return !view.isOwn
                || ((view.records > end.records() || journal.last > end.change())
                        && (end.number() == 0
                                || isWanted(view, end)
                                || stepsBehind > TAKEOVER_STEPS
                                || view.records - end.records() >= RECORDS_PER_INCREMENT
                                || journal.last - end.change() >= ChangeNotes.MOST_WAITING / 4
                                || Math.abs(now - end.millis()) >= MINUTE));
    }

    private boolean isWanted(View view, Chain.End end) {
        return Math.min(wantedRecords.get(), view.records) > end.records()
                || view.journal
                        .filter(journal -> Math.min(wantedChange.get(), journal.last) > end.change())
                        .isPresent();
    }

    /** Returns whether work has begun. */
    private boolean startWork(View view, long now) {
        Chain chain = view.state.chain;
        Optional<String> why = chain == null ? view.obstacle : whyNewChain(view, chain, now);
        if (why.isPresent()) {
            return chain == null ? replaceLost(view, why.get(), now) : worker.beginChain(view.state, why.get(), ending);
        }
        if (!worker.wantsTrial() && Math.abs(now - view.state.triedMillis) < TRIED_EVERY) {
            worker.nothingDue();
            return false;
        }
        return worker.applyRetention(view.state, ending);
    }

    /** A place that loses every file would otherwise get one full backup after the other. */
    private boolean replaceLost(View view, String why, long now) {
        if (Math.abs(now - lostMillis) >= MINUTE) {
            lostMillis = now;
            lostChains = 0;
        }
        boolean isRetry = worker.failure().isPresent();
        if (!isRetry && lostChains >= MOST_LOST_PER_MINUTE) {
            throw Fault.DEVICE_ERROR.because(
                    "the place " + place.name() + " keeps losing or changing files: find out what else writes to it");
        }
        boolean hasBegun = worker.beginChain(view.state, why, ending);
        lostChains += hasBegun && !isRetry ? 1 : 0;
        return hasBegun;
    }

    private Optional<String> whyNewChain(View view, Chain chain, long now) {
        Chain.Start start = chain.start();
        Chain.End end = chain.end();
        long age = Math.abs(now - start.millis());
        long urgent = view.journal.map(journal -> journal.urgent).orElse(Long.MAX_VALUE);
        if (view.obstacle.isPresent()) {
            // A busy node of an older release would otherwise cause one full backup after the other.
            return view.obstacle.filter(why ->
                    age >= MINUTE || urgent > end.change() || isWanted(view, end) || !why.equals(Increments.NO_NOTES));
        }
        if (end.bytes() - start.bytes() > Math.max(start.bytes(), LEAST_OUTWEIGHING)
                || end.number() >= MOST_INCREMENTS) {
            return Optional.of("the increments outweigh the last one");
        }
        return age >= DAY && urgent > start.change() ? Optional.of("the last one is a day old") : Optional.empty();
    }

    /** Tells all processes, and records the first of a series of failures. */
    private void report(Throwable failure) {
        String text = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        String why = text.contains(place.name()) ? text : "cannot back up to " + place.name() + ": " + text;
        boolean isNew = !why.equals(problem);
        problem = why;
        try {
            if (stopped || (!isNew && !parts.store().read(rows::load).problem.isEmpty())) {
                return;
            }
            rows.update((tx, state) -> {
                if (state.problem.isEmpty()) {
                    state.failingSince = parts.clock().millis();
                    if (!hasRecordedProblem) {
                        rows.record(
                                tx,
                                failure instanceof HsmException known ? known.fault() : Fault.DEVICE_ERROR,
                                AuditText.bounded(why));
                    }
                }
                state.problem = why.substring(0, Math.min(why.length(), 2000));
            });
            hasRecordedProblem = true;
        } catch (RuntimeException | Error e) {
            // The store fails too, and its users learn that from their own calls. The status still has the problem.
        }
    }

    private void recovered(PlaceState seen) {
        if (problem != null || !seen.problem.isEmpty()) {
            rows.update((tx, state) -> state.problem = "");
        }
        problem = null;
        hasRecordedProblem = false;
    }

    /** Asks for one more attempt at everything that is due, also after a failure. */
    void flush() {
        flushes.incrementAndGet();
        wakeUps.release();
    }

    /** The same, with a trial restore of the newest chain. */
    void flushAndTry() {
        worker.askForTrial();
        flush();
    }

    /** Whether that has ended. While the place works, the trial may only be waiting for another process. */
    boolean hasTried() {
        return isFlushed() && (!worker.wantsTrial() || problem != null);
    }

    /** Whether that has ended, with or without success. */
    boolean isFlushed() {
        return flushed == flushes.get();
    }

    /** It does not interrupt, which would close the store's files. A thread that hangs in the place is left behind. */
    void stop() throws InterruptedException {
        stopped = true;
        wakeUps.release();
        worker.stop();
        thread.join(1000);
    }
}
