// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.OpenChain;
import org.ferrohsm.core.backup.restore.PlaceReader;
import org.ferrohsm.core.backup.restore.ScratchFolder;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.store.api.StoreWriter;

/** Fills an empty store from a backup. A log that went on after the backup cannot be continued without it, so a new one begins. */
public final class HsmRestore {
    private final HsmConfig config;
    private final String actor;
    private final boolean isTrial;
    private final Clock clock;
    private final LongSupplier nanos;

    /** Into the store that {@code config} names; {@code actor} is what audit records call who does it. */
    public HsmRestore(HsmConfig config, String actor) {
        this(config, actor, config.surroundings().clock(), config.surroundings()::nanos);
    }

    /** The same, with the clocks that {@link HsmRuntime} takes. */
    public HsmRestore(HsmConfig config, String actor, Clock clock, LongSupplier nanos) {
        this(config, actor, false, clock, nanos);
    }

    private HsmRestore(HsmConfig config, String actor, boolean isTrial, Clock clock, LongSupplier nanos) {
        this.clock = clock;
        this.nanos = nanos;
        this.config = config;
        this.actor = actor;
        this.isTrial = isTrial;
    }

    /** The same, but the result is a {@link TrialCopy}. */
    public HsmRestore asTrial() {
        return new HsmRestore(TrialCopy.withFilesBesideStore(config), actor, true, clock, nanos);
    }

    /**
     * What has been restored.
     *
     * @param oldLog the file of the log up to the backup
     * @param firstLost the number of the old log's first record that the backup does not have
     * @param newKey the file of the new log's verification key
     */
    public record Restored(Manifest manifest, Path oldLog, long firstLost, Path newKey, ServiceAccounts accounts) {}

    /** What has been restored from a place. The files of {@code chosen} are gone. */
    public record FromPlace(Restored restored, PlaceReader.Chosen chosen, BackupContents contents) {}

    /**
     * Restores a backup.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID if the backup is not as it was written; GENERAL_ERROR if the
     *     seal key is missing or another store's; ARGUMENTS_BAD if the store is not empty
     */
    public Restored restore(Path file, Progress progress) {
        return restore(file, config.unsealer(), progress);
    }

    /** The same, with another way to open the backup. */
    public Restored restore(Path file, SealKeySource seals, Progress progress) {
        Manifest manifest = Manifest.read(file, progress);
        try (BackupFile backup = BackupFile.open(file, seals)) {
            NewLog.Begun begun = newLog().begin(backup::keys, seals, new Backup(backup, manifest));
            return new Restored(manifest, begun.oldLog(), begun.oldRecords(), begun.newKey(), begun.accounts());
        }
    }

    /**
     * Restores a chain of a place. The store is only opened when all files have been checked.
     *
     * @param scratch a folder for a copy of the chain
     * @throws org.ferrohsm.core.fault.HsmException as {@link PlaceReader#fetch}; DATA_INVALID if the rows are not what the log says
     */
    public FromPlace restore(Place place, Selection selection, SealKeySource seals, Path scratch, Progress progress) {
        try (ScratchFolder folder = new ScratchFolder(scratch)) {
            PlaceReader reader = new PlaceReader(place, seals, folder.path(), progress);
            PlaceReader.Chosen chosen = reader.fetch(selection);
            try (OpenChain chain = new OpenChain(chosen.copy(), seals)) {
                ChainSource source = new ChainSource(chosen.copy(), chain, chosen.recordsInPlace());
                NewLog.Begun begun = newLog().begin(chain::keys, seals, source);
                Restored restored = new Restored(
                        chosen.copy().manifest(), begun.oldLog(), begun.oldRecords(), begun.newKey(), begun.accounts());
                return new FromPlace(restored, reader.withLater(chosen, selection.until()), source.contents());
            }
        }
    }

    private NewLog newLog() {
        return new NewLog(config, actor, isTrial, clock, nanos);
    }

    private record Backup(BackupFile file, Manifest manifest) implements NewLog.Source {
        @Override
        public LastStates copy(StoreWriter tx) {
            file.rows(RowSink.into(tx));
            BackupHistory.add(tx, manifest.id(), manifest.madeAt().toEpochMilli());
            return new LastStates(file.log());
        }

        @Override
        public AuditEvent.Builder name(AuditEvent.Builder event) {
            return event.requestHash(digest()).detail("backup", manifest.id().toString());
        }

        @Override
        public String description() {
            return "backup " + manifest.id() + " of " + manifest.madeAt();
        }

        @Override
        public byte[] digest() {
            return Objects.requireNonNull(manifest.record().event().requestHash());
        }

        @Override
        public String optionForStore() {
            return " with --store";
        }
    }
}
