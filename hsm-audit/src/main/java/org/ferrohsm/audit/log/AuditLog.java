// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * The audit log of a store: one chain of records, whichever thread or process writes. The end of the chain is read and
 * moved inside the write transaction, so a record commits with the change it tells of or not at all.
 *
 * <p>Where a record cannot be written, every method that appends fails with DEVICE_MEMORY (the store is full) or
 * DEVICE_ERROR (it cannot be written, or the log is not as it was left), and what was to be recorded must not happen.
 */
public final class AuditLog implements AutoCloseable {
    /** A clock that is set back by no more than this is not worth mentioning. */
    public static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

    private static final int KEY_LENGTH = 32;
    private static final String WRONG_END =
            "the audit log does not end where its head says: follow docs/runbooks/damaged-store.md";

    private final TokenStore store;
    private final AuditSettings settings;
    private final long epochLength;
    private final LogRun run;
    private final Refusals refusals;
    final LogGuard guard;
    final LongestHead longest;
    private final CommitQueue queue = new CommitQueue(this::commit);
    private final Function<StoreReader, AuditHead> readHead = this::head;

    /** Guards what follows; taken inside write transactions, so nobody may wait for the store while holding it. */
    private final Object lock = new Object();

    /** Whether something new may be begun. */
    private volatile Admission admission = tx -> {};

    private volatile Consumer<AuditEvent> recordListener = event -> {};

    volatile LogHistory.Observer observer;

    /** The end of the chain as last seen; right only while the store's head equals it. */
    private @Nullable ChainState cached;

    private boolean closed;

    private AuditLog(TokenStore store, AuditSettings settings, long epochLength, LongestHead longest) {
        this.guard = new LogGuard(store, longest);
        this.longest = longest;
        this.observer = (checkpoints, sentence, canBeVerified) -> {
            guard.impose(Hold.ofAll(sentence));
            return false;
        };
        this.store = store;
        this.settings = settings;
        this.epochLength = epochLength;
        this.refusals = new Refusals(this, settings.nanos());
        this.run = new LogRun(settings);
    }

    /**
     * Opens the store's log; a store without one gets it, and the new log's verification key goes to a file in {@code
     * settings.keyFolder()}.
     */
    public static AuditLog open(TokenStore store, AuditSettings settings) {
        return open(store, settings, EpochKey.LENGTH);
    }

    /** The same for a store that runs its transactions through {@code longest}. The log then refuses to go back. */
    public static AuditLog open(TokenStore store, AuditSettings settings, LongestHead longest) {
        return open(store, settings, EpochKey.LENGTH, longest);
    }

    static AuditLog open(TokenStore store, AuditSettings settings, long epochLength) {
        return open(store, settings, epochLength, new LongestHead());
    }

    private static AuditLog open(TokenStore store, AuditSettings settings, long epochLength, LongestHead longest) {
        AuditLog log = new AuditLog(store, settings, epochLength, longest);
        try {
            if (!store.read(AuditHead.ENTRY::exists)) {
                log.create();
            }
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
        return log;
    }

    /**
     * Begins a log in a store that has none, inside the caller's transaction.
     *
     * @param written gets the verification key's file, the caller's to remove if the transaction is undone
     */
    public static AuditLog begin(StoreWriter tx, TokenStore store, AuditSettings settings, List<Path> written) {
        AuditLog log = new AuditLog(store, settings, EpochKey.LENGTH, new LongestHead());
        log.createIn(tx, written);
        return log;
    }

    /**
     * Appends inside the caller's transaction.
     *
     * @return the record's number
     */
    public long append(StoreWriter tx, AuditEvent event) {
        return append(tx, List.of(event));
    }

    /**
     * Appends several records, in order, inside the caller's transaction.
     *
     * @return the first one's number
     */
    public long append(StoreWriter tx, List<AuditEvent> events) {
        hold().admit(events);
        return appendAdmitted(tx, events);
    }

    private long appendAdmitted(StoreWriter tx, List<AuditEvent> events) {
        synchronized (lock) {
            boolean done = false;
            try {
                long first = appendLocked(tx, events);
                done = true;
                return first;
            } catch (StoreException e) {
                throw AuditFaults.of(e);
            } finally {
                if (!done) {
                    forget();
                }
            }
        }
    }

    /**
     * Appends durably in a transaction of its own, which appends of other threads may share. Not to be called inside a
     * transaction.
     *
     * @return the record's number
     */
    public long append(AuditEvent event) {
        return append(List.of(event));
    }

    /**
     * Appends several records durably, all or none, in order and next to one another. Not to be called inside a
     * transaction.
     *
     * @return the first one's number
     */
    public long append(List<AuditEvent> events) {
        // This comes before the queue, where a refusal would fail the records of other threads too.
        hold().admit(events);
        return queue.append(events);
    }

    public Refusals refusals() {
        return refusals;
    }

    /** From now on, {@code listener} sees each record. It runs inside the transaction and must not block. */
    public void onRecord(Consumer<AuditEvent> listener) {
        recordListener = listener;
    }

    /** The log's identity. */
    public UUID id() {
        return store.read(this::withState).log();
    }

    /** The key by which MACs from the current epoch on can be checked where the first key is not at hand. */
    public VerificationKey currentKey() {
        return store.read(this::withState);
    }

    /** Refuses what is new by throwing {@link org.ferrohsm.core.fault.HsmException}. */
    @FunctionalInterface
    public interface Admission {
        void check(StoreReader tx);
    }

    /**
     * From now on nothing new is begun without {@code check}. What has happened already, refusals and what ends something are
     * recorded all the same.
     */
    public void admitBy(Admission check) {
        admission = check;
    }

    /** From now on, {@code listener} is told once for each reason why keys or changes are refused, and when a hold ends. It must not block. */
    public void onStop(Consumer<String> listener) {
        guard.onStop(listener);
    }

    /** What waits because the store has another history. */
    public Hold hold() {
        return guard.hold();
    }

    /** The longest head that this process has seen, if the store has an earlier or another history of the same log. */
    Optional<AuditHead> lostHead(StoreReader tx) {
        AuditHead head = storedHead(tx);
        return Optional.ofNullable(longest.accept(tx, head))
                .filter(lost -> lost.log().equals(head.log()))
                .filter(lost -> head.count() <= lost.count() || LongestHead.hasAnother(tx, LogPoint.of(lost)));
    }

    /** See {@link LogHistory#goBack}. */
    Optional<LogHistory.Loss> goBack(StoreWriter tx) {
        return lostHead(tx).map(lost -> {
            LogHistory.Loss loss = longest.recent.lossOf(tx, LogPoint.of(lost));
            guard.pause(LogHistory.wentBack(lost.count()));
            longest.goBack(storedHead(tx), loss.shared());
            synchronized (lock) {
                run.doubtStart();
            }
            return loss;
        });
    }

    /** Fails if the log takes no records, or an anchor contradicts it. */
    void requireRunning(StoreReader tx) {
        hold().requireRunning();
        requireAppendable(tx);
    }

    /** The same for a use that writes no record. It rarely has to read. */
    void requireRunning() {
        hold().requireRunning();
        try {
            guard.ifChanged(readHead);
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
    }

    /** Fails as an append would, if the log has gone back or its end is damaged. */
    public void requireAppendable(StoreReader tx) {
        if (head(tx).count() != tx.lastAudit().orElse(-1) + 1) {
            throw Fault.DEVICE_ERROR.because(WRONG_END);
        }
    }

    /** Fails if the stored key does not open. This process may still have it in memory, but no other could get it. */
    void requireStoredKey(StoreReader tx) {
        ChainState.load(tx, head(tx).encode(), settings.key(), epochLength).close();
    }

    void passedAt(long revision) {
        guard.passedAt(revision);
    }

    Clock clock() {
        return settings.clock();
    }

    /** The log's end, which is authentic and extends the longest that this process has seen. */
    AuditHead head(StoreReader tx) {
        AuditHead head = storedHead(tx);
        guard.requireExtended(tx, head);
        return head;
    }

    private AuditHead storedHead(StoreReader tx) {
        synchronized (lock) {
            return current(tx).head();
        }
    }

    LogSummary savedSummary(StoreReader tx) {
        return LogSummary.load(tx, settings.sealer(head(tx).log()));
    }

    private VerificationKey withState(StoreReader tx) {
        synchronized (lock) {
            ChainState state = current(tx);
            return new VerificationKey(state.log(), state.key().copy());
        }
    }

    private List<Long> commit(List<List<AuditEvent>> batches) {
        List<Long> firsts;
        try {
            firsts = store.write(tx -> {
                List<Long> numbers = new ArrayList<>(batches.size());
                long next = appendAdmitted(
                        tx, batches.stream().flatMap(List::stream).toList());
                for (List<AuditEvent> batch : batches) {
                    numbers.add(next);
                    next += batch.size();
                }
                return numbers;
            });
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
        synchronized (lock) {
            run.confirmStart();
        }
        return firsts;
    }

    private long appendLocked(StoreWriter tx, List<AuditEvent> events) {
        ChainState state = current(tx);
        guard.requireExtended(tx, state.head());
        // An anchor that contradicts the log takes no checkpoints, so the way out of that must not wait for it.
        if (events.stream().anyMatch(NewWork::includes)
                && (hold().isNone() || events.stream().map(Impact::of).anyMatch(Impact.USE::equals))) {
            admission.check(tx);
        }
        long epoch = state.key().epoch();
        state = run.addOwnRecords(tx, state, (end, event) -> add(tx, end, event));
        long first = state.count();
        for (AuditEvent event : events) {
            state = add(tx, state, event);
            recordListener.accept(event);
        }
        if (state.key().epoch() != epoch) {
            state.saveKey(tx, settings.key(), settings.random());
        }
        state.saveHead(tx);
        guard.appended(state.head());
        return first;
    }

    private ChainState add(StoreWriter tx, ChainState state, AuditEvent event) {
        AuditRecord next = run.record(state, event);
        byte[] record = next.encode();
        byte[] leaf = TreeHash.leaf(record);
        longest.recent.add(next, leaf);
        try {
            tx.appendAudit(new AuditRow(state.count(), record, state.key().mac(leaf)));
        } catch (StoreConflictException e) {
            throw Fault.DEVICE_ERROR.because(WRONG_END, e);
        }
        cached = state.after(leaf, epochLength);
        return cached;
    }

    /** The end of the chain in the store, from memory if it is still there. */
    private ChainState current(StoreReader tx) {
        if (closed) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("the audit log is closed");
        }
        byte[] head =
                AuditHead.ENTRY.stored(tx).orElseThrow(() -> guard.refuseStore("the audit log's head is missing"));
        ChainState known = cached;
        if (known == null || !known.isCurrent(head)) {
            forget();
            try {
                known = ChainState.load(tx, head, settings.key(), epochLength);
            } catch (HsmException e) {
                throw guard.refuse(e);
            }
            cached = known;
        }
        return known;
    }

    private void create() {
        List<Path> written = new ArrayList<>(1);
        try {
            store.write(tx -> {
                createIn(tx, written);
                return true;
            });
        } catch (RuntimeException e) {
            if (!StoreException.isInDoubt(e)) {
                written.forEach(VerificationKey::delete);
            }
            throw e;
        }
    }

    private void createIn(StoreWriter tx, List<Path> written) {
        if (AuditHead.ENTRY.exists(tx)) {
            return;
        }
        if (tx.lastAudit().isPresent()) {
            throw Fault.DEVICE_ERROR.because("the store has audit records, but the log's head is missing");
        }
        byte[] id = new byte[16];
        settings.random().nextBytes(id);
        ByteBuffer halves = ByteBuffer.wrap(id);
        SecretBytes first = SecretBytes.random(KEY_LENGTH, settings.random());
        ChainState empty = ChainState.empty(new UUID(halves.getLong(), halves.getLong()), new EpochKey(0, first));
        Path folder = settings.keyFolder();
        if (folder != null) {
            try (VerificationKey key =
                    new VerificationKey(empty.log(), empty.key().copy())) {
                written.add(key.write(folder));
            }
        }
        synchronized (lock) {
            empty.saveKey(tx, settings.key(), settings.random());
            add(tx, empty, run.creation()).saveHead(tx);
        }
    }

    /** Lets go of what is known of the chain's end, so that it is read again. */
    private void forget() {
        if (cached != null) {
            cached.close();
            cached = null;
        }
    }

    /** Wipes the key in memory; what is stored stays. Idempotent. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            forget();
        }
    }
}
