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
 * The dependencies that all backup senders of one store share.
 *
 * @param keys supplies the root keys as of the calling thread's transaction
 * @param onSaved receives the length of the audit log that a backup place has, in the transaction that records it
 * @param staging the local folder to which a full backup is written before its upload
 * @param keep how long a backup chain is kept after a newer one has replaced it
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
    /** The senders' interface to the component that tracks other histories of the store, such as those of copies. */
    public interface Histories {
        /** Returns this store's history, from which the lineage file of a new backup chain is written. */
        Baseline baseline();

        /**
         * Asks for the backup places to be read soon, because another copy of the store has continued a backup chain.
         */
        void lookSoon();
    }

    /** Checks the rows of a snapshot against the audit log, and writes them as a full backup without its manifest. */
    @FunctionalInterface
    public interface Snapshots {
        BackupFile.Written write(StoreReader tx, OutputStream out, Progress progress);
    }

    /** Runs a trial restore of a backup chain into a temporary store, and fails where a real restore would. */
    @FunctionalInterface
    public interface Trials {
        void run(Place place, String chainPrefix, Progress progress);
    }

    StateEntries entries() {
        return notes.entries;
    }
}
