// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Change;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link ChainCopy} as if it were a single backup: first its rows, then its audit log. Only one increment is in
 * memory at a time.
 */
public final class OpenChain implements AutoCloseable {
    private final ChainCopy copy;
    private final BackupFile backup;
    private final RootKeys keys;

    public OpenChain(ChainCopy copy, SealKeySource seals) {
        this.copy = copy;
        this.backup = BackupFile.open(ChainCopy.file(copy.folder(), 0), seals);
        this.keys = backup.keys();
    }

    /** Returns the root keys of the store that was backed up. The caller has to close them. */
    public RootKeys keys() {
        return backup.keys();
    }

    /** Writes the full backup's rows to an empty store, applies the increments, and returns the audit log. */
    public AuditSource restore(StoreWriter tx) {
        backup.rows(RowSink.into(tx));
        for (long number = 1; number <= copy.increments(); number++) {
            increment(number).changes().forEach(change -> apply(tx, change));
        }
        return new Log(backup.log());
    }

    /** Skips the rows and returns the audit log. Call either this or {@link #restore}, but not both. */
    AuditSource log() {
        backup.rows(RowSink.NONE);
        return new Log(backup.log());
    }

    private static void apply(StoreWriter tx, Change change) {
        if (change instanceof Change.Entry entry) {
            tx.putEntry(entry.scope(), entry.name(), entry.value());
        } else if (change instanceof Change.RemovedEntry removed) {
            tx.removeEntry(removed.scope(), removed.name());
        } else if (change instanceof Change.StoredObject object) {
            put(tx, object.row());
        } else if (change instanceof Change.RemovedObject removed) {
            tx.deleteObject(removed.token(), removed.id());
        } else if (change instanceof Change.Token token) {
            if (tx.token(token.row().id()).isPresent()) {
                tx.updateToken(token.row());
            } else {
                tx.insertToken(token.row());
            }
        } else {
            throw new IllegalStateException("a change of an unknown kind: " + change.getClass());
        }
    }

    /**
     * Inserts or updates an object. An update keeps the object's position in its token. It is repeated for each skipped
     * version, because a store lets a version grow by only one at a time.
     */
    private static void put(StoreWriter tx, ObjectRow row) {
        OptionalLong stored = tx.objectVersion(row.token(), row.id());
        if (stored.isEmpty()) {
            tx.insertObject(row);
        } else if (stored.getAsLong() >= row.version()) {
            replace(tx, row, stored.getAsLong());
        } else {
            for (long version = stored.getAsLong() + 1; version <= row.version(); version++) {
                tx.updateObject(
                        new ObjectRow(row.token(), row.id(), version, row.isPrivate(), row.sealed(), row.indexes()));
            }
        }
    }

    /**
     * Replaces an object whose version has not grown. An equal version is rewritten. A lower version means that the
     * object was destroyed and then recovered, so it is deleted and inserted again.
     */
    private static void replace(StoreWriter tx, ObjectRow row, long stored) {
        if (stored == row.version()) {
            tx.rewriteObject(row);
        } else {
            tx.deleteObject(row.token(), row.id());
            tx.insertObject(row);
        }
    }

    private Increment increment(long number) {
        Path file = ChainCopy.file(copy.folder(), number);
        try {
            return Increment.open(Files.readAllBytes(file), file.toString(), keys.current());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        keys.close();
        backup.close();
    }

    private final class Log implements AuditSource {
        private final AuditSource full;
        private Iterator<AuditRow> records = Collections.emptyIterator();
        private long number;
        private byte @Nullable [] head;

        Log(AuditSource full) {
            this.full = full;
        }

        @Override
        public @Nullable UUID claimedLog() {
            return full.claimedLog();
        }

        @Override
        public @Nullable String checkpoint() {
            return copy.checkpoint() == null ? full.checkpoint() : copy.checkpoint();
        }

        @Override
        public @Nullable AuditRow next() {
            AuditRow row = full.next();
            if (row != null) {
                return row;
            }
            while (!records.hasNext() && number < copy.increments()) {
                Increment next = increment(++number);
                records = next.records().iterator();
                head = next.head();
            }
            return records.hasNext() ? records.next() : null;
        }

        @Override
        public End end() {
            return head == null ? full.end() : new End(head, null);
        }

        @Override
        public void close() {
            full.close();
        }
    }
}
