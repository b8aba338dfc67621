// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.OutputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * What the senders of one store need.
 *
 * @param keys the root keys in this thread's transaction
 * @param onSaved gets the length of the log that a place has, in the transaction that notes it
 * @param staging the folder in which a full backup is written first
 * @param keep how long a chain stays after a newer one has replaced it
 * @param nanos the monotonic time
 */
public record SenderParts(
        UncheckedStore store,
        Supplier<RootKeys> keys,
        ChangeNotes notes,
        AuditLog audit,
        Checkpoints checkpoints,
        Snapshots snapshots,
        Trials trials,
        ObjLongConsumer<StoreWriter> onSaved,
        Supplier<Path> staging,
        Duration keep,
        Clock clock,
        LongSupplier nanos,
        SecureRandom random,
        FailureLog failures,
        String node,
        Supplier<Histories> histories) {
    /** Knows the store's other histories. */
    public interface Histories {
        /** What a new chain continues. */
        Baseline baseline();

        /** Says that another store has continued one of this one's chains. */
        void lookSoon();
    }

    /** Checks the rows of a snapshot against the log, and writes a backup of them without its manifest. */
    @FunctionalInterface
    public interface Snapshots {
        BackupFile.Written write(StoreReader tx, OutputStream out, Progress progress);
    }

    /** Restores a chain to a scratch store, and fails as a restore would. */
    @FunctionalInterface
    public interface Trials {
        void run(Place place, String chainPrefix, Progress progress);
    }

    StateEntries entries() {
        return notes.entries;
    }
}
