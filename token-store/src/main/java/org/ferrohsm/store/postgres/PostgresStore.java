// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.support.GroupCommit;
import org.ferrohsm.store.support.ThreadTransaction;

/** A store in PostgreSQL, which any number of nodes can share (ADR 19). */
public final class PostgresStore implements TokenStore {
    private static final int READERS = 8;

    /** A call that waits for something has to see it eventually. Safety does not depend on this time. */
    private static final long CALL_REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** See {@link #recentRevision}. Safety does not depend on this time either. */
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The client's call that a thread is serving, if any. */
    private static final class Call {
        boolean running;
        boolean asked;
        long askedAt;
    }

    private final PostgresUrl url;
    private final Node node;
    private final History history = new History();
    private final Primary primary;
    private final SessionPool readers;
    private final Map<RowKey, RowCache> readTogether = new ConcurrentHashMap<>();
    private final WriteTransactions writes;
    private final Semaphore snapshots = new Semaphore(READERS, true);
    private final SharedQuery refresh;
    private final GroupCommit commits;
    private final ThreadTransaction transaction = new ThreadTransaction();

    // Not static: a call belongs to one store.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<Call> call = ThreadLocal.withInitial(Call::new);

    private volatile boolean closed;
    private volatile long lastAnswer;

    private PostgresStore(PostgresUrl url, Node node) {
        this.url = url;
        this.node = node;
        lastAnswer = node.nanos().getAsLong() - RECENT_NANOS;
        primary = new Primary(url, node, history);
        readers = new SessionPool(primary, Timeouts.BULK);
        // It needs no permit, because every snapshot may be waiting for it.
        refresh = new SharedQuery(() -> readers.use(session -> {
            primary.refresh(session);
            return true;
        }));
        refresh.run();
        writes = new WriteTransactions(url, primary, history, node);
        commits = new GroupCommit(writes::begin, Timeouts::acquire);
    }

    /**
     * Opens a store, and creates its tables if there are none.
     *
     * @throws IllegalArgumentException if the URL is invalid
     * @throws StoreException if no server can be used safely
     */
    public static TokenStore open(String url, Node node) {
        return new PostgresStore(PostgresUrl.parse(url), node);
    }

    public static boolean acceptsLoss(String url) {
        return PostgresUrl.parse(url).acceptsLoss();
    }

    @Override
    public long revision() {
        requireOpen();
        StoreReader outer = transaction.current();
        if (outer instanceof PostgresWriter locked) {
            return locked.revision();
        }
        Call current = call.get();
        if (!current.asked || node.nanos().getAsLong() - current.askedAt >= CALL_REFRESH_NANOS) {
            refresh.run();
            answered(current);
        }
        long latest = history.revision();
        // What the caller reads next comes from its snapshot, and must not be cached under a later revision.
        return outer instanceof PostgresReader snapshot && snapshot.revision() != latest
                ? history.privateRevision()
                : latest;
    }

    private void answered(Call current) {
        current.asked = current.running;
        current.askedAt = node.nanos().getAsLong();
        lastAnswer = current.askedAt;
    }

    @Override
    public long recentRevision() {
        return node.nanos().getAsLong() - lastAnswer < RECENT_NANOS ? history.revision() : NO_REVISION;
    }

    @Override
    public void beginCall() {
        setCall(true);
    }

    @Override
    public void endCall() {
        setCall(false);
    }

    private void setCall(boolean running) {
        Call current = call.get();
        current.running = running;
        current.asked = false;
    }

    @Override
    public <T> T read(Function<? super StoreReader, T> work) {
        StoreReader outer = transaction.current();
        if (outer != null) {
            return work.apply(outer);
        }
        requireOpen();
        Timeouts.acquire(snapshots);
        try (SnapshotReader reader = new SnapshotReader(url, primary, readers, history.revision(), readTogether)) {
            return transaction.run(reader, work);
        } finally {
            snapshots.release();
        }
    }

    @Override
    public <T> T lookup(Function<? super StoreReader, T> work) {
        if (transaction.current() != null) {
            return read(work);
        }
        requireOpen();
        Timeouts.acquire(snapshots);
        OptimisticReader reader = new OptimisticReader(url, primary, readers, history);
        try {
            T result = transaction.run(reader, work);
            if (reader.hasAsked()) {
                answered(call.get());
            }
            if (reader.isConsistent()) {
                return result;
            }
        } catch (RuntimeException e) {
            if (reader.isConsistent()) {
                throw e;
            }
        } finally {
            reader.end();
            snapshots.release();
        }
        return read(work);
    }

    @Override
    public <T> T write(Function<? super StoreWriter, T> work) {
        transaction.refuseInside("A write");
        requireOpen();
        return commits.write(changes -> transaction.run(changes, work));
    }

    @Override
    public ByteBuffer shared(String name, int size) {
        requireOpen();
        return NodeMemory.map(
                node.folder().get(),
                "postgres-" + Objects.requireNonNull(history.latest()).instance() + "-" + name,
                size);
    }

    @Override
    public Map<String, Object> status() {
        requireOpen();
        return readers.use(session -> PostgresMaintenance.status(session, url));
    }

    @Override
    public boolean isMarkedLost() {
        revision();
        return primary.isMarkedLost();
    }

    @Override
    public void clearLostMark() {
        requireOpen();
        readers.use(primary::clearLostMark);
    }

    @Override
    public Optional<String> remnants() {
        return Optional.of(
                "PostgreSQL keeps erased secrets, still encrypted, in its dead rows, write-ahead log, standbys"
                        + " and archives: see docs/operate/erasing.md");
    }

    @Override
    public String location() {
        return url.text();
    }

    @Override
    public void close() {
        transaction.refuseInside("Closing the store");
        closed = true;
        readers.close();
        writes.close();
    }

    private void requireOpen() {
        if (closed) {
            throw new StoreException(Kind.CLOSED, "The store " + location() + " has been closed", null);
        }
    }
}
