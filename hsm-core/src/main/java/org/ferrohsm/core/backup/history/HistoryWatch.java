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
 * Learns of a store's other histories from what this process has seen, from the anchors, from the places and from other processes.
 * It records those that have only uses, and holds back what the others concern (ADR 109).
 *
 * <p>Nothing here may be called in a transaction, and no client's call waits for its lock.
 */
public final class HistoryWatch implements LogHistory.Observer, SenderParts.Histories {
    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** How long a start waits for a place that has shown another history, and a person for any place. */
    private static final Duration LONG_PATIENCE = Duration.ofMinutes(1);

    private static final int MOST_LOSSES = 8;
    private static final String WORK = "comparing the store with its history";

    /** The mark that a node of release 1.1.0 leaves in PostgreSQL names no record. */
    private static final Trace MARK = new Trace(
            LogPoint.START,
            false,
            "PostgreSQL has lost commits, and a node of release 1.1.0 or earlier has seen that: stop every such node, and upgrade it");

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

    /** When the checkpoints among them were signed. */
    private final Map<LogPoint, Instant> signedAt = new ConcurrentHashMap<>();

    /** The traces that other processes cannot find by themselves. */
    private final Set<LogPoint> unshared = ConcurrentHashMap.newKeySet();

    /** The last records of use that the store has lost before this process's eyes. */
    private final Deque<Stretch> losses = new ConcurrentLinkedDeque<>();

    private final AtomicBoolean hasNews = new AtomicBoolean();
    private volatile SharedTraces shared = SharedTraces.NONE;
    private volatile long nextLook;

    /** @param isOff for a process that can only write a backup, and is told to accept a loss */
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

    /** Looks before the first client is served. A store that is damaged or full still opens. */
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

    /** Does one second's work. */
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

    /** Reads the places now. */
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
        // A judgement in between would stop the keys before the places have been asked.
        synchronized (this) {
            if (!traces.keySet().containsAll(checkpoints)) {
                signedAt.putAll(signed);
                checkpoints.forEach(point -> note(new Trace(point, true, sentence), !canBeVerified));
                hasNews.set(true);
                await(readPlaces(), PATIENCE);
            }
            Divergence found = judge();
            // Until a person has decided, the anchor gets nothing, so that each start finds these checkpoints at its
            // end.
            return found.olderNodes().isEmpty() && found.waiting().noneMatch(checkpoints::contains);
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
            // The judgement that follows fails in the same way, and stops the keys.
            return List.copyOf(checkpoints.keySet());
        }
    }

    /** A checkpoint whose records no place has would stop all keys if the store lost them. */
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
            // The step after its end judges what it has found.
        }
        return reading.isDone();
    }

    /** Imposes what follows from all that is known, and records what needs no person. */
    private synchronized Divergence judge() {
        hasNews.set(false);
        HistoryRows.Loaded loaded;
        Divergence found;
        try {
            loaded = rows.load();
            found = divergence(loaded.settled());
        } catch (RuntimeException e) {
            // Whoever has rewound the database can also make a query fail.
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
            if (found.olderNodes().isEmpty()) {
                settlements.ofUses(loaded, found);
            }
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
        boolean isQuiet = unknown.isEmpty()
                && explained.stream()
                        .allMatch(each -> each.branch().isSettled()
                                || (!each.branch().isOpen() && each.traces().isEmpty()));
        return new Divergence(explained, unknown, isQuiet ? List.of() : store.olderNodes());
    }

    private boolean isBlind() {
        return looks.stream().anyMatch(PlaceLook::isBlind);
    }

    private boolean isOwn(LogPoint point) {
        return history.has(point) == LogHistory.Presence.YES;
    }

    /** What a place showed last stays true while it is away, unless the newest store has been put back since. */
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

    /** A process that starts while the place is away, or that lacks {@code backup.to}, must know of an open branch too. */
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
            rows.share(missing, !losses.isEmpty());
        }
    }

    /**
     * Ends the hold of a branch, and of traces that belong to none.
     *
     * @param transaction runs its argument in the transaction that has the approvals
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

    /** The histories that have been settled, oldest first. */
    public List<Fork> forks() {
        return store.read(rows::stored).forks();
    }

    /** The chains of those histories, which are never deleted. */
    public List<String> keptChains() {
        return store.read(rows::stored).chains().stream()
                .filter(end -> !end.isOwn())
                .map(ChainEnd::chain)
                .toList();
    }

    /** A sentence for each place that the last look has not read. */
    public List<String> unread() {
        return looks.stream()
                .flatMap(
                        look -> look
                                .problem()
                                .map(why -> "the place " + look.reader.place().name() + " was not read: " + why)
                                .stream())
                .toList();
    }

    /** A sentence for each chain that could not be compared with the store. */
    public List<String> doubts() {
        return looks.stream()
                .flatMap(look -> look.found().doubts().entrySet().stream()
                        .map(doubt -> "the chain " + doubt.getKey() + " in "
                                + look.reader.place().name() + " cannot be compared with the store: "
                                + doubt.getValue()))
                .toList();
    }

    /** Reads the rows of a branch, and of the states before it. */
    public ChainStates states(Branch branch) {
        return looks.stream()
                .map(look -> look.reader)
                .filter(reader -> reader.place().name().equals(branch.place()))
                .findFirst()
                .orElseThrow()
                .states();
    }
}
