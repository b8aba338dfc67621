// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.support.GroupCommit;
import org.ferrohsm.store.support.ThreadTransaction;
import org.jspecify.annotations.Nullable;

/**
 * A store in one SQLite file with its companions {@code -wal}, {@code -shm} and {@code -rev}, and those of {@link #shared}. One
 * connection writes, for all threads that share its commit and under SQLite's lock between processes; readers have their own connections and
 * wait for no writer.
 */
public final class SqliteStore implements TokenStore {
    private static final int READERS = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());

    private record Commit(long revision, WrittenRows rows) {}

    private final Database database;
    private final RevisionBell bell;
    private final OpenFile bellFile;
    private final int format;
    private final SessionPool readers;
    private final ThreadTransaction transaction = new ThreadTransaction();

    /** Also guards all that belongs to the writer. */
    private final GroupCommit commits = new GroupCommit(this::begin, Semaphore::acquireUninterruptibly);

    private @Nullable Session writer;
    private @Nullable WriteTransaction open;

    /** The revision of the writer that is at work, if it sees what others have not committed yet. */
    private long uncommitted = NO_REVISION;

    private long lastUncommitted = NO_REVISION;

    /** Since the last commit. Writes that were undone count too, because their thread may have read them and kept the result. */
    private WrittenRows written = new WrittenRows();

    private volatile @Nullable Commit lastCommit;

    private final OpenFile file;
    private final OldRows oldRows;
    private final Reserve reserve;

    /** The companions that the writer has open: they go with the last connection and come again. */
    private List<OpenFile> companions;

    /** For {@link #revision} alone, which may be asked while all readers are in use and wait for the answer. */
    private final SessionPool askers;

    private volatile boolean closed;

    private SqliteStore(Database database, RevisionBell bell, Session writer) {
        this.database = database;
        this.bell = bell;
        this.bellFile = OpenFile.at(BellTower.fileOf(database));
        this.writer = writer;
        this.format = SqliteMigration.formatOf(writer);
        this.file = OpenFile.at(database.file());
        this.oldRows = new OldRows(database);
        this.reserve = new Reserve(database);
        this.companions = database.companions();
        this.readers = new SessionPool(this::openReader, READERS);
        this.askers = new SessionPool(this::openReader, 1);
    }

    /**
     * Opens the store in {@code file}, making it and its folder (for their owner alone) if there is none.
     *
     * @throws StoreException if that is not possible
     */
    public static SqliteStore open(Path file) {
        Database database = Database.at(file);
        BellTower tower = new BellTower(database);
        Session writer = database.openWriter();
        try {
            RevisionBell bell = tower.find(writer).orElse(null);
            if (bell == null) {
                writer.close();
                tower.replace();
                writer = database.openWriter();
                bell = tower.find(writer).orElseThrow(() -> lostAgain(database));
            }
            return new SqliteStore(database, bell, writer);
        } catch (RuntimeException e) {
            writer.close();
            throw e;
        }
    }

    /** See {@link org.ferrohsm.store.Stores#migrate}. */
    public static Migration migrate(Path file, Predicate<StoreReader> beforeUpgrade) {
        boolean isNew = Files.notExists(file);
        int before;
        try (SqliteStore store = open(file)) {
            before = store.format;
            if (!store.needsMigration() || !store.read(beforeUpgrade::test)) {
                return new Migration(isNew ? 0 : before, before);
            }
        }
        new SqliteMigration(Database.at(file)).run();
        return new Migration(before, Schema.VERSION);
    }

    /** Fails with BUSY if any process has the store open. */
    public static void requireUnused(Path file) {
        try (Session alone = Database.at(file).openAlone(0)) {
            alone.begin("BEGIN IMMEDIATE");
        } catch (StoreException e) {
            throw e.kind() == Kind.BUSY
                    ? new StoreException(
                            Kind.BUSY,
                            "The store " + file
                                    + " is in use; stop its programs and daemons (`ferrohsm daemon --stop` for a private one)",
                            e)
                    : e;
        }
    }

    @Override
    public Map<String, Object> status() {
        return Map.of("format", format);
    }

    @Override
    public boolean needsMigration() {
        return format < Schema.VERSION;
    }

    @Override
    public Optional<Path> copyBeforeMigration() {
        return new SqliteMigration(database).copy();
    }

    @Override
    public long revision() {
        refuseIfClosed();
        StoreReader current = transaction.current();
        if (current instanceof SqliteWriter) {
            if (uncommitted != NO_REVISION) {
                return uncommitted;
            }
        } else if (current instanceof SqliteReader snapshot) {
            return storedRevision(snapshot.session());
        }
        long revision = bell.revision();
        return revision == RevisionBell.IN_DOUBT ? askRevision() : revision;
    }

    @Override
    public boolean isKnownUnchanged(long from, long to, String entry) {
        Commit last = lastCommit;
        return last != null && last.revision == to && from == to - 1 && !last.rows.mayIncludeTokenOr(entry);
    }

    @Override
    public <T> T read(Function<? super StoreReader, T> work) {
        StoreReader outer = transaction.current();
        if (outer != null) {
            return work.apply(outer);
        }
        refuseIfClosed();
        Session session = readers.borrow();
        boolean usable = false;
        try {
            session.begin("BEGIN");
            SqliteReader reader = new SqliteReader(session);
            try {
                return transaction.run(reader, work);
            } finally {
                reader.end();
                usable = session.rollback();
            }
        } finally {
            if (usable) {
                readers.giveBack(session);
            } else {
                readers.throwAway(session);
            }
        }
    }

    @Override
    public <T> T write(Function<? super StoreWriter, T> work) {
        transaction.refuseInside("A write");
        return commits.write(changes -> {
            // No cache may stand for what earlier writers of the same commit have changed.
            uncommitted = open != null && open.hasChanges() ? --lastUncommitted : NO_REVISION;
            return transaction.run(changes, work);
        });
    }

    @Override
    public ByteBuffer shared(String name, int size) {
        refuseIfClosed();
        try {
            return SharedMemory.map(database.file(), name, size);
        } catch (IOException e) {
            throw SqliteFaults.of(database.file(), e);
        }
    }

    @Override
    public Optional<Path> bell() {
        return bellFile.isInPlace() ? Optional.of(bellFile.file()) : Optional.empty();
    }

    @Override
    public void discardOldRows() {
        transaction.refuseInside("A checkpoint");
        commits.exclusively(() -> {
            refuseIfClosed();
            oldRows.discard();
        });
    }

    @Override
    public void keepReserve() {
        reserve.fill();
    }

    @Override
    public void useReserve(ReserveUse use) {
        reserve.use(use);
    }

    @Override
    public void reclaimSpace() {
        transaction.refuseInside("Rebuilding the database");
        commits.exclusively(() -> {
            refuseIfClosed();
            reserve.reclaim();
        });
    }

    @Override
    public Optional<String> remnants() {
        return oldRows.remnants();
    }

    @Override
    public String location() {
        return "sqlite:" + database.file();
    }

    @Override
    public void close() {
        transaction.refuseInside("Closing the store");
        commits.exclusively(() -> {
            closed = true;
            readers.close();
            askers.close();
            if (writer != null) {
                writer.close();
                writer = null;
            }
        });
    }

    private WriteTransaction begin() {
        refuseIfClosed();
        open = new WriteTransaction(writer(), written, new Ending());
        return open;
    }

    private final class Ending implements WriteTransaction.Ending {
        @Override
        public void commit(Session session, boolean hasErased) {
            long revision =
                    session.value("UPDATE state SET revision = revision + 1 RETURNING revision", row -> row.getLong(1));
            try {
                file.requireInPlace();
                companions.forEach(OpenFile::requireInPlace);
                bell.announce(revision);
                session.commit();
            } catch (RuntimeException | Error e) {
                bell.abandon();
                throw e;
            }
            lastCommit = new Commit(revision, written);
            written = new WrittenRows();
            bell.settle();
            oldRows.afterCommit(hasErased);
        }

        @Override
        public void rollBack(Session session) {
            if (!session.rollback()) {
                writer = null;
                session.close();
            }
        }
    }

    private Session writer() {
        if (writer == null) {
            file.requireInPlace();
            writer = database.openWriter();
            companions = database.companions();
        }
        return writer;
    }

    private Session openReader() {
        file.requireInPlace();
        return database.openReader();
    }

    private long askRevision() {
        Session session = askers.borrow();
        boolean usable = false;
        try {
            long revision = storedRevision(session);
            usable = true;
            return revision;
        } finally {
            if (usable) {
                askers.giveBack(session);
            } else {
                askers.throwAway(session);
            }
        }
    }

    private static long storedRevision(Session session) {
        return session.value("SELECT revision FROM state", row -> row.getLong(1));
    }

    private void refuseIfClosed() {
        if (closed) {
            throw new StoreException(Kind.CLOSED, "The store " + location() + " has been closed", null);
        }
    }

    private static StoreException lostAgain(Database database) {
        return new StoreException(
                Kind.INACCESSIBLE,
                "The file " + database.file()
                        + "-rev is removed or overwritten as soon as it is created; stop the program that does this",
                null);
    }
}
