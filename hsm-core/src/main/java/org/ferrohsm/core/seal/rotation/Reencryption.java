// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * One pass over all rows, in short transactions. One is enough, because every write since the start of the rotation has used the new
 * key. Its position is not stored: copying a store changes positions, so a pass that was interrupted starts again and skips what is done.
 *
 * <p>For one thread, and not to be used again after it has thrown.
 */
public final class Reencryption {
    private static final StoreEntry<byte[]> PROGRESS = EntryKind.ROTATION_PROGRESS.inStore();
    private static final int BATCH_ROWS = 200;
    private static final int BATCH_BYTES = 2 << 20;

    private final LayeredStore store;
    private final long stage;
    private final Queue<UUID> tokens = new ArrayDeque<>();

    /** What is left of the first token: these entries, the objects after this position, and its own row. */
    private @Nullable Iterator<String> entries;

    private long position;

    private final long total;
    private long visited;

    /** The rotation that {@code keys} belong to must have been committed. */
    public Reencryption(LayeredStore store, RootKeys keys) {
        this.store = store;
        this.stage = keys.stage();
        total = store.read(tx -> {
            tx.tokens().forEach(token -> tokens.add(token.id()));
            return tokens.stream()
                    .mapToLong(token -> 1 + tx.entryNames(token).size() + tx.countObjects(token))
                    .sum();
        });
    }

    public boolean belongsTo(RootKeys keys) {
        return keys.stage() == stage;
    }

    /** How far any process has come. Nothing is decided on these numbers. */
    public static SealOperations.RootStatus status(StoreReader tx, RootKeys keys) {
        ByteBuffer counts = ByteBuffer.wrap(Arrays.copyOf(PROGRESS.get(tx).orElse(new byte[0]), 2 * Long.BYTES));
        return new SealOperations.RootStatus(
                keys.current().version(), keys.isRotating(), counts.getLong(), counts.getLong());
    }

    /** Re-encrypts one batch. After the last, it calls {@code end} in the same transaction, unless another process was faster. */
    public void step(BiConsumer<StoreWriter, RootKeys> end) {
        if (entries == null && !tokens.isEmpty()) {
            entries = store.read(tx -> tx.entryNames(tokens.element())).iterator();
        }
        store.writeLayered(tx -> {
            if (!belongsTo(tx.keys())) {
                return false;
            }
            if (entries != null) {
                batch(tx, tokens.element(), entries);
            }
            if (tokens.isEmpty()) {
                PROGRESS.remove(tx);
                end.accept(tx, tx.keys());
            } else if (visited > status(tx, tx.keys()).done()) {
                PROGRESS.put(
                        tx,
                        ByteBuffer.allocate(2 * Long.BYTES)
                                .putLong(visited)
                                .putLong(Math.max(total, visited + 1))
                                .array());
            }
            return true;
        });
    }

    private void batch(LayeredWriter tx, UUID token, Iterator<String> names) {

        Iterator<ObjectPosition> objects =
                tx.findObjects(token, Map.of(), position, BATCH_ROWS).iterator();
        long bytes = 0;
        for (int rows = 0; rows < BATCH_ROWS && bytes < BATCH_BYTES; rows++) {
            visited++;
            if (names.hasNext()) {
                bytes += tx.reencryptEntry(token, names.next());
            } else if (objects.hasNext()) {
                ObjectPosition object = objects.next();
                bytes += tx.reencryptObject(token, object.id());
                position = object.position();
            } else {
                tx.reencryptToken(token);
                tokens.remove();
                entries = null;
                position = 0;
                return;
            }
        }
    }
}
