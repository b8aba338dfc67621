// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.core.admin.RecoveryOperations.StoredEntry;
import org.ferrohsm.core.admin.RecoveryOperations.StoredObject;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.BackupSource;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Change;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.LostRows;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.rotation.LooseRows;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** A backup, a place or an old store while an application hands it over. Only the rows that the running store lacks are kept. */
final class RecoverySource implements AutoCloseable {
    private final TokenStore running;
    private final Path folder;
    private final LostRows lost;

    /** The file that is being handed over. */
    private @Nullable Path file;

    /** Those of the old store, or of the last full backup. */
    private @Nullable RootKeys keys;

    RecoverySource(TokenStore running, Path folder, UUID token) {
        this.running = running;
        this.folder = folder;
        this.lost = new LostRows(token);
    }

    LostRows lost() {
        return lost;
    }

    void addFile(String source, byte[] part, boolean isLast, SealKeySource seals) {
        Path staged = append(part);
        if (!isLast) {
            return;
        }
        try {
            if (keys != null
                    && ChainFile.parse(source).filter(name -> name.number() > 0).isPresent()) {
                readIncrement(staged, source, keys.current());
            } else {
                readBackup(new BackupSource(staged, source, true), seals);
            }
        } catch (IOException e) {
            throw Fault.DATA_INVALID.because("cannot read " + source + ": " + e.getMessage(), e);
        } finally {
            discardFile();
        }
    }

    private void readBackup(BackupSource staged, SealKeySource seals) {
        Manifest.read(staged, (done, total) -> RunningCall.checkpoint());
        try (BackupFile backup = BackupFile.open(staged, seals)) {
            use(backup.keys());
            running.read(tx -> {
                backup.rows(sink(tx));
                return true;
            });
        }
    }

    /** What an increment removes is what a recovery looks for, so removals are passed over. */
    private void readIncrement(Path staged, String name, RootKey root) throws IOException {
        try (InputStream in = Files.newInputStream(staged)) {
            List<Change> changes =
                    Increment.open(Increment.bytes(in, name), name, root).changes();
            running.read(tx -> {
                for (Change change : changes) {
                    if (change instanceof Change.Entry entry) {
                        lost.add(tx, entry.scope(), entry.name(), entry.value());
                    } else if (change instanceof Change.StoredObject object) {
                        lost.add(tx, object.row());
                    }
                }
                return true;
            });
        }
    }

    private Path append(byte[] part) {
        try {
            if (file == null) {
                file = PrivateFiles.createTempFile(PrivateFiles.createFolders(folder), "recovery");
            }
            return Files.write(file, part, StandardOpenOption.APPEND);
        } catch (IOException e) {
            discardFile();
            throw Fault.DEVICE_MEMORY.because(
                    "cannot write a temporary copy of the backup in " + folder + " (" + e.getMessage()
                            + "): make room there",
                    e);
        }
    }

    private RowSink sink(StoreReader tx) {
        return new RowSink() {
            @Override
            public void entry(UUID scope, String name, byte[] value) {
                lost.add(tx, scope, name, value);
            }

            @Override
            public void token(TokenRow row) {
                // Its entries show that it is there.
            }

            @Override
            public void object(ObjectRow row) {
                lost.add(tx, row);
            }
        };
    }

    void addRows(
            String source, byte[] root, List<StoredObject> objects, List<StoredEntry> entries, SealKeySource seals) {
        if (keys == null || !keys.entry().isEncodedAs(root)) {
            RootEntry entry = RootEntry.parse(root, source);
            try (RootKey key = seals.open(entry, source)) {
                use(RootKeys.of(entry, key));
            }
        }
        LooseRows rows = new LooseRows(Objects.requireNonNull(keys));
        running.read(tx -> {
            // A row whose outer envelope is damaged is kept, to be counted as one that does not open.
            objects.stream()
                    .map(RecoverySource::row)
                    .forEach(row -> lost.add(tx, rows.object(row).orElse(row)));
            entries.forEach(entry -> rows.entry(entry.token(), entry.name(), entry.value())
                    .ifPresent(value -> lost.add(tx, entry.token(), entry.name(), value)));
            return true;
        });
    }

    private static ObjectRow row(StoredObject object) {
        Map<IndexColumn, byte[]> columns = new EnumMap<>(IndexColumn.class);
        Iterator<byte[]> values = object.columns().iterator();
        for (IndexColumn column : IndexColumn.values()) {
            byte[] value = values.hasNext() ? values.next() : new byte[0];
            if (value.length > 0) {
                columns.put(column, value);
            }
        }
        return new ObjectRow(
                object.token(), object.id(), object.version(), object.isPrivate(), object.sealed(), columns);
    }

    private void use(@Nullable RootKeys next) {
        if (keys != null) {
            keys.close();
        }
        keys = next;
    }

    private void discardFile() {
        if (file != null) {
            DurableFiles.discard(file);
        }
        file = null;
    }

    @Override
    public synchronized void close() {
        use(null);
        discardFile();
    }
}
