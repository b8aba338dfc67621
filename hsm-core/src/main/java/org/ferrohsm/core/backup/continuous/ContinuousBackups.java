// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * The entry point of continuous backups. It sends a store's changes to the backup places in {@code backup.to}, and
 * reports how much each place has received from any process. A "position" is a length of the audit log.
 *
 * <p>Most methods open their own transaction. {@link #isOn} and {@link #hasPlaces} may be called inside one, and
 * {@link #renewChains} runs in the caller's.
 */
public final class ContinuousBackups implements AutoCloseable {
    private static final Duration TIME_TO_END = Duration.ofSeconds(30);
    private static final int STEPS_FOR_NEW_CHAIN = 4;

    /** How often a waiting thread checks the store to see whether another process has sent the data it waits for. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Waits until a condition holds or the time is up, and returns whether it holds. */
    public interface Waiter {
        boolean await(BooleanSupplier condition, Duration most);
    }

    private final SenderParts parts;
    private final List<String> names;
    private final String origin;
    private final List<PlaceSender> senders;
    private final Object progress = new Object();
    private final AtomicLong steps = new AtomicLong();

    private volatile boolean isRecorded;
    private volatile boolean othersSend;
    private volatile boolean isStarted;
    private volatile boolean hasThreads;
    private volatile Waiter waiter = this::awaitUntil;
    private volatile boolean closed;

    /**
     * Creates one sender for each distinct place. Nothing is sent before {@link #start}.
     *
     * @param origin identifies the node and the configuration file that has {@code backup.to}, or would have it
     */
    public ContinuousBackups(SenderParts parts, List<Place> places, String origin) {
        this.parts = parts;
        this.origin = origin;
        this.names = places.stream().map(Place::name).distinct().toList();
        UUID process = Identities.next(parts.random());
        this.senders = names.stream()
                .map(name -> places.stream()
                        .filter(place -> place.name().equals(name))
                        .findFirst()
                        .orElseThrow())
                .map(place -> new PlaceSender(parts, place, names, process, this::recordSetting, this::stepped))
                .toList();
    }

    /** Starts one background thread for each backup place. */
    public void start() {
        connect().forEach(PlaceSender::start);
        hasThreads = true;
        isStarted = true;
    }

    /**
     * Starts without threads, and returns the senders. A caller that waits for a backup place then calls
     * {@code waiter}, which must run the senders' steps.
     */
    public List<PlaceSender> startWithoutThreads(Waiter waiter) {
        this.waiter = waiter;
        isStarted = true;
        return connect();
    }

    /**
     * Connects the senders to the store's change notes and returns them, without starting their threads. The caller
     * must run their steps. If {@code backup.to} has been removed from the configuration file that set it, this records
     * the removal instead.
     */
    public List<PlaceSender> connect() {
        if (isOn()) {
            parts.entries().bind(parts.audit().id());
            parts.notes().onUrgent((records, change) -> senders.forEach(sender -> sender.want(records, change)));
        } else if (!parts.store().read(this::recorded).isEmpty()) {
            othersSend = !parts.store()
                    .read(tx -> PlaceNames.origin(parts.entries(), tx))
                    .equals(origin);
            if (!othersSend) {
                recordRemoval();
            }
        }
        return senders;
    }

    private void recordRemoval() {
        try {
            record(List.of());
        } catch (HsmException e) {
            // A full disk must not prevent opening the store. The next process records the removal.
            parts.failures().failed("recording that backup.to has been removed", e);
        }
    }

    /** Whether {@code backup.to} is set in this process. */
    public boolean isOn() {
        return !names.isEmpty();
    }

    /**
     * Whether {@code backup.to} is set in this process, or was set in another process of the store when this one
     * started.
     */
    public boolean hasPlaces() {
        return isOn() || othersSend;
    }

    /** Updates {@link #hasPlaces} if {@code backup.to} has since been removed from the store's other processes. */
    public void refresh() {
        if (othersSend && parts.store().read(this::recorded).isEmpty()) {
            othersSend = false;
        }
    }

    /**
     * Records that continuous backups have ended, if the daemon starts without {@code backup.to}. Any other process may
     * simply lack the setting, so it records a removal only if it reads the configuration file that named the places.
     */
    public void servedByDaemon() {
        if (!isOn()) {
            record(List.of());
            othersSend = false;
        }
    }

    /**
     * Records this process's backup places in the store, once, and again only if the store lists none. Otherwise nodes
     * with different settings would keep overwriting each other's list.
     */
    private void recordSetting() {
        if (!isRecorded || parts.store().read(this::recorded).isEmpty()) {
            record(names);
            isRecorded = true;
        }
    }

    private void record(List<String> setting) {
        if (!parts.store().read(this::recorded).equals(setting)) {
            parts.store().write(tx -> {
                PlaceNames.record(parts.entries(), tx, parts.audit(), setting, origin);
                return true;
            });
        }
    }

    private List<String> recorded(StoreReader tx) {
        return PlaceNames.load(parts.entries(), tx);
    }

    /**
     * Returns the names of this process's backup places or, if it has none, those that another process has recorded.
     */
    private List<String> names(StoreReader tx) {
        return isOn() ? names : recorded(tx);
    }

    private void stepped() {
        steps.incrementAndGet();
        synchronized (progress) {
            progress.notifyAll();
        }
    }

    /** Returns the current position, which is the length of the audit log after the last commit. */
    public long position() {
        return parts.store().read(tx -> tx.lastAudit().orElse(-1) + 1);
    }

    /** Whether at least one backup place has the audit log up to this position, and the store's rows as of then. */
    public boolean isSaved(long position) {
        return parts.store()
                .read(tx -> names(tx).stream()
                        .anyMatch(name -> state(tx, name)
                                .saved(tx)
                                .filter(end -> end.records() >= position)
                                .isPresent()));
    }

    /**
     * Asks the senders to send at once, and waits up to {@code most} until {@link #isSaved} holds for the position.
     * Returns whether it holds.
     */
    public boolean await(long position, Duration most) {
        senders.forEach(sender -> sender.want(position, 0));
        long began = System.nanoTime();
        // The store is read only if this process's senders are slow, to see whether another process has sent the data.
        BooleanSupplier isDone = () -> senders.stream().anyMatch(sender -> sender.has(position))
                || (System.nanoTime() - began >= POLL_NANOS && isSaved(position));
        return hasPlaces() && (waiter.await(isDone, most) || isSaved(position));
    }

    /**
     * Probes this process's backup places, even those that are up to date, and returns whether one responds within
     * {@code most}.
     */
    public boolean awaitAnswer(Duration most) {
        Map<PlaceSender, Long> asked = new LinkedHashMap<>();
        senders.forEach(sender -> asked.put(sender, sender.probe()));
        return waiter.await(
                () -> asked.entrySet().stream().anyMatch(each -> each.getKey().hasAnswered(each.getValue())), most);
    }

    private boolean awaitUntil(BooleanSupplier isDone, Duration most) {
        long deadline = System.nanoTime() + most.toNanos();
        try {
            while (true) {
                long seen = steps.get();
                if (isDone.getAsBoolean()) {
                    return true;
                }
                long left = deadline - System.nanoTime();
                if (left <= 0 || closed) {
                    return false;
                }
                awaitStep(seen, Math.min(left, POLL_NANOS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void awaitStep(long seen, long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        synchronized (progress) {
            for (long left = nanos; left > 0 && steps.get() == seen; left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(progress, left);
            }
        }
    }

    /** Whether there is a change of keys or rights that no backup place has yet, or that cannot be ruled out. */
    public boolean hasUnsent() {
        return hasPlaces()
                && parts.store()
                        .read(tx -> names(tx).stream()
                                .map(name -> state(tx, name).chain)
                                .noneMatch(chain -> chain != null && hasAllChanges(tx, chain)));
    }

    /**
     * Whether neither the journal nor the audit log shows a change of keys or rights that the chain lacks. The journal
     * alone would not do, because the database's administrator can put an older one back.
     */
    private boolean hasAllChanges(StoreReader tx, Chain chain) {
        return Journal.load(parts.entries(), tx)
                        .filter(journal -> journal.id.equals(chain.start().journal()))
                        .filter(journal -> journal.urgent <= chain.end().change())
                        .isPresent()
                && !Increments.hasChangeAfter(tx, chain.end());
    }

    public List<PlaceStatus> places() {
        return parts.store()
                .read(tx -> names(tx).stream().map(name -> status(tx, name)).toList());
    }

    private PlaceState state(StoreReader tx, String name) {
        return PlaceState.load(parts.entries(), tx, name);
    }

    private PlaceStatus status(StoreReader tx, String name) {
        PlaceState state = state(tx, name);
        Optional<PlaceSender> sender =
                senders.stream().filter(each -> each.place.name().equals(name)).findFirst();
        Optional<String> shared = Optional.of(state.problem).filter(text -> !text.isEmpty());
        Optional<Chain.End> saved = state.saved(tx);
        List<String> notices = new ArrayList<>();
        if (!state.failedTrial.isEmpty()) {
            notices.add("no chain is deleted in " + name + ", because " + state.failedTrial
                    + ". `ferrohsm maintain` repeats the trial");
        }
        for (FailedChore.Kind chore : FailedChore.Kind.values()) {
            chore.load(parts, tx, name).map(FailedChore::text).ifPresent(notices::add);
        }

        if (!state.keptForSeals.isEmpty()) {
            notices.add("the chain " + state.keptForSeals + " in " + name + " is kept because earlier seals open it:"
                    + " delete it after `ferrohsm backup verify` has succeeded with the seal from your safe");
        }
        return new PlaceStatus(
                name,
                sender.flatMap(each -> each.place.folder()),
                saved.map(Chain.End::records).orElse(0L),
                saved.map(Chain.End::millis),
                shared.map(text -> state.failingSince),
                sender.flatMap(PlaceSender::problem).or(() -> shared),
                List.copyOf(notices));
    }

    /** Returns a message that says, for each backup place, why it is not up to date. */
    public String whyUnsaved() {
        return places().stream()
                .map(status -> status.problem().orElse("the backup to " + status.place() + " has not finished"))
                .collect(Collectors.joining("; "));
    }

    /**
     * Marks the current backup chain of each place for replacement. The lineage file of the new chain will name the
     * other histories that this transaction merges or sets aside.
     */
    public void renewChains(StoreWriter tx) {
        for (String name : names) {
            PlaceState state = state(tx, name);
            if (state.chain != null && state.closed.isEmpty()) {
                state.closed = ChainReason.HISTORY_SETTLED.text;
                state.save(entries(), tx);
            }
        }
    }

    /**
     * Returns the ends of the backup chains that this store has written, with one list for each store entry that
     * describes them. Each place has two such entries: one for its current chain, and one for its earlier chains.
     */
    public List<List<ChainEnd>> chainsByEntry() {
        return parts.store()
                .read(tx -> names.stream()
                        .flatMap(name -> Stream.of(
                                Stream.ofNullable(state(tx, name).chain),
                                new PlaceRows(parts, name, names)
                                        .earlier(tx).stream().map(PlaceRows.Earlier::chain)))
                        .map(chains -> chains.map(Chain::asEnd).toList())
                        .toList());
    }

    /**
     * Sends up to a position and waits, for background work. Unlike {@link #await}, it returns at once if every backup
     * place is known to have a problem.
     */
    public void sendFirst(long position, Duration most) {
        if (!isStarted
                || closed
                || senders.stream().allMatch(sender -> sender.problem().isPresent())
                || isSaved(position)) {
            return;
        }
        if (hasThreads) {
            await(position, most);
            return;
        }
        // Without threads, run the senders' steps directly. The waiter would also run the background work that is
        // calling this method.
        for (PlaceSender sender : senders) {
            sender.want(position, 0);
            for (int step = 0; step < STEPS_FOR_NEW_CHAIN && !sender.has(position); step++) {
                sender.step(Runnable::run);
            }
        }
    }

    /** Returns the backup places in this process's {@code backup.to}. */
    public List<Place> configured() {
        return senders.stream().map(sender -> sender.place).toList();
    }

    /** Returns the authenticated entries that contain the senders' state. Maintenance keeps its state there too. */
    public StateEntries entries() {
        return parts.entries();
    }

    /** Returns for each backup place when a trial restore last succeeded, in milliseconds since 1970; 0 for never. */
    public Map<String, Long> lastTrials() {
        return parts.store().read(tx -> {
            Map<String, Long> trials = new LinkedHashMap<>();
            names(tx).forEach(name -> trials.put(name, state(tx, name).restoredMillis));
            return trials;
        });
    }

    /**
     * Sends all pending changes, runs a trial restore of each place's newest backup chain, and deletes the chains that
     * have expired. Returns a message for each failure.
     */
    public List<String> tryNewest(Duration most) {
        wantAll();
        senders.forEach(PlaceSender::flushAndTry);
        waiter.await(() -> senders.stream().allMatch(PlaceSender::hasTried), most);
        List<String> problems = new ArrayList<>();
        for (PlaceSender sender : senders) {
            String name = sender.place.name();
            String failed = parts.store().read(tx -> state(tx, name)).failedTrial;
            if (!sender.hasTried()) {
                problems.add("the trial restore from " + name + " has not ended in " + most.toMinutes() + " minutes");
            } else if (!failed.isEmpty()) {
                problems.add("in " + name + ", " + failed);
            }
            sender.failure()
                    .or(() -> parts.store()
                            .read(tx -> FailedChore.Kind.CHECKING.load(parts, tx, name))
                            .map(FailedChore::text))
                    .ifPresent(problems::add);
        }
        return problems;
    }

    private void wantAll() {
        long position = position();
        long change = parts.store()
                .read(tx -> Journal.load(parts.entries(), tx))
                .map(journal -> journal.last)
                .orElse(0L);
        senders.forEach(sender -> sender.want(position, change));
    }

    /**
     * Sends all pending changes before the process exits, and waits for a limited time. If a change of keys or rights
     * may then still be in no backup place, it prints a warning to standard error. If the senders were not started, it
     * does not wait, and they send in their next steps.
     */
    public void flush() {
        if (closed || !isOn()) {
            return;
        }
        String why;
        try {
            wantAll();
            senders.forEach(PlaceSender::flush);
            if (!isStarted) {
                return;
            }
            waiter.await(() -> senders.stream().allMatch(PlaceSender::isFlushed), TIME_TO_END);
            why = hasUnsent() ? whyUnsaved() : "";
        } catch (HsmException e) {
            why = String.valueOf(e.getMessage());
        }
        if (!why.isEmpty()) {
            // This prints directly, because loggers no longer work while the JVM shuts down.
            System.err.println(
                    "ferrohsm: the last changes may be in no backup, and the next program that opens the store"
                            + " sends them: " + why);
        }
    }

    /** Flushes, and stops sending. Idempotent. */
    @Override
    public void close() {
        flush();
        closed = true;
        try {
            for (PlaceSender sender : senders) {
                sender.stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
