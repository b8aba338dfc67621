// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.backup.continuous.SenderParts;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.Branch;
import org.ferrohsm.core.backup.restore.ChainStates;
import org.ferrohsm.core.backup.restore.HistoryReader;
import org.ferrohsm.core.backup.restore.Stretch;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Watches for other histories of a store, such as those of a copy or from before a rollback (ADR 109). Its sources are
 * the records that this process has seen, the anchors, the backup places and the store's other processes. If another
 * history only used keys, it records that and continues. Otherwise it makes the store refuse the affected operations
 * until an operator decides.
 *
 * <p>No method may be called inside a transaction, except {@link #lookSoon} and those that take one. No client's call
 * waits for this object's lock.
 */
public final class HistoryWatch implements LogHistory.Observer, SenderParts.Histories {
    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /**
     * How long the start of a process waits for a backup place that has shown another history, and how long
     * {@code store resume} waits for any place.
     */
    private static final Duration LONG_PATIENCE = Duration.ofMinutes(1);

    private static final int MOST_LOSSES = 8;
    private static final String WORK = "comparing the store with its history";

    /**
     * The trace that stands for the mark for lost commits, which a PostgreSQL store can have from format 1. That
     * mark names no audit record.
     */
    private static final Trace MARK =
            new Trace(LogPoint.START, false, "PostgreSQL has lost commits, and the store does not say which");

    private static final Hold UNCOMPARED = Hold.ofAll(
            "the store cannot be compared with its history, because reading it fails (see the daemon's log)");

    private final SenderParts parts;
    private final UncheckedStore store;
    private final LogHistory history;
    private final ContinuousBackups backups;
    private final HistoryRows rows;
    private final List<PlaceLook> looks;
    private final Settlements settlements;
    private final boolean isOff;

    private final Map<LogPoint, Trace> traces = new ConcurrentHashMap<>();

    /** The time of signing of each trace that is a checkpoint. */
    private final Map<LogPoint, Instant> signedAt = new ConcurrentHashMap<>();

    /** The traces that must be saved in the store, because other processes cannot find them by themselves. */
    private final Set<LogPoint> unshared = ConcurrentHashMap.newKeySet();

    /** For each recent rollback that this process has observed, the lost audit records that only used keys. */
    private final Deque<Stretch> losses = new ConcurrentLinkedDeque<>();

    private final AtomicBoolean hasNews = new AtomicBoolean();
    private volatile SharedTraces shared = SharedTraces.NONE;
    private volatile long nextLook;

    /**
     * Creates a watch with one reader for each backup place.
     *
     * @param isOff whether to refuse nothing, for a store that is opened with {@code accept-loss=true} and so can only
     *     be backed up
     */
    public HistoryWatch(
            SenderParts parts,
            LogHistory history,
            ContinuousBackups backups,
            List<HistoryReader> readers,
            Executor executor,
            boolean isOff) {
        this.parts = parts;
        this.store = parts.store();
        this.history = history;
        this.backups = backups;
        this.rows = new HistoryRows(store, parts.audit(), history, backups);
        this.looks = readers.stream()
                .map(reader -> new PlaceLook(reader, executor, parts.failures(), () -> hasNews.set(true)))
                .toList();
        this.settlements = new Settlements(parts, history, rows, looks, signedAt);
        this.isOff = isOff;
    }

    /**
     * Runs the first comparison, before any client is served. Failures are logged and not thrown, so that a damaged or
     * full store still opens.
     */
    public void start() {
        attempt(this::hasSharedNews);
        attempt(() -> {
            CompletableFuture<?> reading = readPlaces();
            if (!await(reading, PATIENCE) && looks.stream().anyMatch(look -> look.reader.hasSeenOther())) {
                await(reading, LONG_PATIENCE);
            }
            judge();
        });
    }

    /**
     * Runs the periodic check, which is due once a second. It looks for a rollback and for traces from other processes,
     * reads the backup places if there is news or a minute has passed, and updates what the store refuses.
     */
    public void step() {
        attempt(() -> {
            boolean hasLost = hasGoneBack();
            if (hasSharedNews() || hasLost || isBlind()) {
                await(readPlaces(), PATIENCE);
                hasNews.set(true);
            } else if (parts.nanos().getAsLong() - nextLook >= 0) {
                await(readPlaces(), Duration.ZERO);
            }
            if (hasNews.get()
                    || parts.audit().hold().stopsAll()
                    || (parts.audit().hold().isNone() && store.raw().isMarkedLost())) {
                judge();
            }
        });
    }

    private void attempt(Runnable work) {
        attempt(WORK, work);
    }

    private void attempt(String name, Runnable work) {
        try {
            if (!isOff) {
                work.run();
            }
            parts.failures().succeeded(name);
        } catch (RuntimeException | Error e) {
            hasNews.set(true);
            parts.failures().failed(name, e);
        }
    }

    @Override
    public void lookSoon() {
        nextLook = parts.nanos().getAsLong();
    }

    /**
     * Reads the backup places now, updates what the store refuses, and returns what is known of other histories.
     *
     * @param isPatient whether to check every backup chain for new files, and to wait up to a minute instead of a few
     *     seconds
     */
    public Divergence look(boolean isPatient) {
        try {
            hasGoneBack();
            hasSharedNews();
            await(readPlaces(isPatient), isPatient ? LONG_PATIENCE : PATIENCE);
            return judge();
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    private synchronized boolean hasGoneBack() {
        LogHistory.Loss loss = history.goBack().orElse(null);
        if (loss != null) {
            Stretch uses = Stretch.ofUses(
                    loss.needed(), loss.uses(), parts.node(), parts.clock().millis());
            losses.add(uses);
            if (losses.size() > MOST_LOSSES) {
                losses.remove();
            }
            note(new Trace(loss.needed(), false, LogHistory.wentBack(uses.end().count())), true);
        }
        return loss != null;
    }

    private void note(Trace trace, boolean isToShare) {
        traces.putIfAbsent(trace.point(), trace);
        if (isToShare) {
            unshared.add(trace.point());
        }
    }

    private boolean hasSharedNews() {
        SharedTraces now = store.read(rows::traces);
        boolean isNew = !now.equals(shared);
        shared = now;
        if (isNew) {
            now.traces().forEach(trace -> note(trace, true));
        }
        return isNew;
    }

    @Override
    public boolean explains(Map<LogPoint, Instant> signed, String sentence, boolean canBeVerified) {
        List<LogPoint> checkpoints = unexcused(signed);
        if (checkpoints.isEmpty()) {
            return true;
        }
        // The lock keeps another thread from evaluating the new traces, and so stopping all keys, before the backup
        // places have been read.
        synchronized (this) {
            if (!traces.keySet().containsAll(checkpoints)) {
                signedAt.putAll(signed);
                checkpoints.forEach(point -> note(new Trace(point, true, sentence), !canBeVerified));
                hasNews.set(true);
                await(readPlaces(), PATIENCE);
            }
            Divergence found = judge();
            // Until an operator has decided, the anchor gets no new checkpoint. These then remain its latest, so every
            // process finds them when it starts.
            return found.waiting().noneMatch(checkpoints::contains);
        }
    }

    private List<LogPoint> unexcused(Map<LogPoint, Instant> checkpoints) {
        try {
            Settled settled = rows.load().settled();
            UUID log = parts.audit().id();
            return checkpoints.entrySet().stream()
                    .filter(each -> !settled.excuses(log, each.getKey(), each.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
        } catch (HsmException | StoreException e) {
            // The call of judge() that follows fails in the same way, and stops all keys.
            return List.copyOf(checkpoints.keySet());
        }
    }

    /**
     * Sends the audit records to a backup place before an anchor gets a checkpoint of them. If the store then lost
     * those records and no place had them, the checkpoint would stop all keys.
     */
    @Override
    public void beforeAnchoring(long size) {
        backups.sendFirst(size, PATIENCE);
    }

    @Override
    public List<AuditEvent> forksBeyond(StoreReader tx, long size) {
        return rows.stored(tx).forks().stream()
                .filter(fork -> fork.end().count() >= size
                        && fork.log().equals(parts.audit().id()))
                .map(fork ->
                        fork.event().detail("first-recorded", fork.millis()).build())
                .toList();
    }

    private CompletableFuture<?> readPlaces() {
        return readPlaces(false);
    }

    private CompletableFuture<?> readPlaces(boolean all) {
        nextLook = parts.nanos().getAsLong() + LOOK_EVERY.toNanos();
        return CompletableFuture.allOf(looks.stream()
                .map(look -> look.start(
                        rows::baseline,
                        () -> all
                                ? HistoryReader.Depth.ALL
                                : traces.isEmpty() ? HistoryReader.Depth.NEW : HistoryReader.Depth.SETTLED))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static boolean await(CompletableFuture<?> reading, Duration most) {
        try {
            reading.get(most.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // The reading continues in the background, and the first step after its end evaluates the result.
        }
        return reading.isDone();
    }

    /**
     * Evaluates all that is known of other histories, and sets the operations that the store refuses. It also shares
     * new traces with other processes, and settles the histories that need no operator.
     */
    private synchronized Divergence judge() {
        hasNews.set(false);
        HistoryRows.Loaded loaded;
        Divergence found;
        try {
            loaded = rows.load();
            found = divergence(loaded.settled());
        } catch (RuntimeException e) {
            // Whoever rolled back the database can also make a query fail, so stop all keys if there is any sign of
            // another history.
            if (!traces.isEmpty()
                    || isBlind()
                    || looks.stream()
                            .flatMap(look -> look.found().branches().stream())
                            .anyMatch(Branch::isOpen)) {
                history.impose(UNCOMPARED);
            }
            throw e;
        }
        history.impose(isOff ? Hold.NONE : isBlind() ? UNCOMPARED : found.hold());
        attempt("recording another history", () -> {
            share(found);
            settlements.ofUses(loaded, found);
        });
        return found;
    }

    private Divergence divergence(Settled settled) {
        traces.keySet()
                .removeIf(
                        point -> settled.excuses(parts.audit().id(), point, signedAt.getOrDefault(point, Instant.MAX)));
        traces.values().removeIf(trace -> trace.isCheckpoint() ? history.hasRoot(trace.point()) : isOwn(trace.point()));
        unshared.retainAll(traces.keySet());
        signedAt.keySet().retainAll(traces.keySet());
        List<Trace> unknown = new ArrayList<>(traces.values());
        List<Divergence.Explained> explained = new ArrayList<>();
        for (Branch branch : branches(settled)) {
            List<LogPoint> points = tracesIn(branch, unknown);
            unknown.removeIf(trace -> points.contains(trace.point()));
            explained.add(new Divergence.Explained(branch, points));
        }
        if (store.raw().isMarkedLost()
                && unknown.isEmpty()
                && store.read(rows::traces).traces().isEmpty()) {
            unknown.add(MARK);
        }
        unknown.sort(Comparator.comparingLong(trace -> -trace.point().count()));
        return new Divergence(explained, unknown);
    }

    private boolean isBlind() {
        return looks.stream().anyMatch(PlaceLook::isBlind);
    }

    private boolean isOwn(LogPoint point) {
        return history.has(point) == LogHistory.Presence.YES;
    }

    /**
     * Returns the known branches, from the backup places and from rollbacks that this process has observed. The last
     * result of an unreachable place still counts. A branch is dropped if the store now contains its end, as it does
     * after the newest copy of the store has been put back.
     */
    private List<Branch> branches(Settled settled) {
        List<LogPoint> ends = settled.ends();
        return Branch.tips(Stream.concat(
                        looks.stream()
                                .flatMap(look -> look.found().branches().stream())
                                .map(branch -> branch.knowing(ends)),
                        losses.stream()
                                .filter(uses -> isOwn(uses.start()))
                                .map(uses -> Branch.ofUses(parts.audit().id(), uses, ends)))
                .filter(branch -> !settled.copies().contains(branch.log()) && !isOwn(branch.end())));
    }

    private List<LogPoint> tracesIn(Branch branch, List<Trace> among) {
        List<LogPoint> checkpoints =
                among.stream().filter(Trace::isCheckpoint).map(Trace::point).toList();
        List<LogPoint> found = new ArrayList<>(
                among.stream().map(Trace::point).filter(branch::contains).toList());
        branch.parts().forEach(part -> found.addAll(part.matching(checkpoints, history::treeAt)));
        return found;
    }

    /**
     * Saves the traces that other processes need in the store, including one for each open branch of this audit log. A
     * process that lacks {@code backup.to}, or starts while the backup place is unreachable, cannot find the branch
     * itself.
     */
    private void share(Divergence found) {
        found.open().stream()
                .map(Divergence.Explained::branch)
                .filter(branch -> branch.relation() == Baseline.Relation.SAME)
                .filter(branch -> unshared.stream().noneMatch(branch::contains))
                .forEach(branch -> note(
                        new Trace(
                                branch.lastChange(),
                                false,
                                "a place of backup.to had changes that this store lacks, and this process cannot read them"),
                        true));
        Set<LogPoint> harmless = found.explained().stream()
                .filter(each -> !each.branch().isOpen())
                .flatMap(each -> each.traces().stream())
                .collect(Collectors.toSet());
        List<Trace> missing = traces.values().stream()
                .filter(trace ->
                        unshared.contains(trace.point()) && !harmless.contains(trace.point()) && shared.needs(trace))
                .toList();
        if (!missing.isEmpty()) {
            rows.share(missing);
        }
    }

    /**
     * Records an operator's decision on a branch and on traces that belong to no branch, and lifts the refusals that
     * they caused.
     *
     * @param transaction runs its argument inside the transaction that has the approvals for the decision
     */
    public synchronized void settle(
            Optional<Branch> branch,
            List<Trace> unknown,
            LogFork.Outcome outcome,
            Actor actor,
            Consumer<Consumer<StoreWriter>> transaction) {
        settlements.byPerson(
                branch.map(open -> new Divergence.Explained(open, tracesIn(open, List.copyOf(traces.values())))),
                unknown,
                outcome,
                actor,
                settlement ->
                        transaction.accept(branch.isPresent() ? settlement.andThen(backups::renewChains) : settlement));
        judge();
    }

    @Override
    public Baseline baseline() {
        return rows.baseline();
    }

    /** Returns the other histories that have been settled, oldest first. */
    public List<Fork> forks() {
        return store.read(rows::stored).forks();
    }

    /** Returns the backup chains of the other histories that have been settled. Retention never deletes them. */
    public List<String> keptChains() {
        return store.read(rows::stored).chains().stream()
                .filter(end -> !end.isOwn())
                .map(ChainEnd::chain)
                .toList();
    }

    /** Returns a sentence for each backup place whose last reading failed, or that has not responded yet. */
    public List<String> unread() {
        return looks.stream()
                .flatMap(
                        look -> look
                                .problem()
                                .map(why -> "the place " + look.reader.place().name() + " was not read: " + why)
                                .stream())
                .toList();
    }

    /** Returns a sentence for each backup chain that could not be compared with the store. */
    public List<String> doubts() {
        return looks.stream()
                .flatMap(look -> look.found().doubts().entrySet().stream()
                        .map(doubt -> "the chain " + doubt.getKey() + " in "
                                + look.reader.place().name() + " cannot be compared with the store: "
                                + doubt.getValue()))
                .toList();
    }

    /**
     * Returns a reader for the store's rows in the backup place that has this branch, at the branch's end or earlier.
     */
    public ChainStates states(Branch branch) {
        return looks.stream()
                .map(look -> look.reader)
                .filter(reader -> reader.place().name().equals(branch.place()))
                .findFirst()
                .orElseThrow()
                .states();
    }
}
