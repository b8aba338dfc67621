// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.LastRecord;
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
     * @param others what the anchors and the other places know of later records; nothing is asked for a trial copy
     */
    public record Restored(
            Manifest manifest,
            Path oldLog,
            long firstLost,
            Path newKey,
            ServiceAccounts accounts,
            List<LaterRecords> others) {
        private Restored(Manifest manifest, NewLog.Begun begun, List<LaterRecords> others) {
            this(manifest, begun.oldLog(), begun.oldRecords(), begun.newKey(), begun.accounts(), others);
        }

        /** The number of the old log's last record that is no loss. */
        public long lastKept() {
            return HsmRestore.lastKept(manifest, firstLost);
        }
    }

    /** What has been restored from a place. The files of {@code chosen} are gone. */
    public record FromPlace(Restored restored, PlaceReader.Chosen chosen, BackupContents contents) {}

    /**
     * Restores a backup.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID if the backup is not as it was written; GENERAL_ERROR if the
     *     seal key is missing or another store's; ARGUMENTS_BAD if the store is not empty
     */
    public Restored restore(Path file, Progress progress) {
        return restore(file, config.unsealer(), Path.of(System.getProperty("java.io.tmpdir")), progress);
    }

    /** The same, with another way to open the backup, and a folder for what is read from the places. */
    public Restored restore(Path file, SealKeySource seals, Path scratch, Progress progress) {
        Manifest manifest = Manifest.read(file, progress);
        long firstLost = countRecords(file, seals);
        List<LaterRecords> others = ask(manifest, firstLost, "", seals, scratch);
        RestoreFacts facts = RestoreFacts.of(
                "The backup " + manifest.id() + ".",
                manifest.madeAt(),
                lastKept(manifest, firstLost),
                Optional.empty(),
                others);
        try (BackupFile backup = BackupFile.open(file, seals)) {
            return new Restored(
                    manifest, newLog().begin(backup::keys, seals, new Backup(backup, manifest, facts)), others);
        }
    }

    /** The manifest does not tell, because a log may have been pruned, and goes on while a backup is written. */
    private static long countRecords(Path file, SealKeySource seals) {
        try (BackupFile backup = BackupFile.open(file, seals)) {
            backup.rows(RowSink.NONE);
            return Stream.generate(backup.log()::next)
                    .takeWhile(Objects::nonNull)
                    .mapToLong(row -> row.seq() + 1)
                    .max()
                    .orElse(0);
        }
    }

    /** A backup cannot contain its own record, which is no loss. */
    private static long lastKept(Manifest manifest, long firstLost) {
        return manifest.record().seq() == firstLost ? firstLost : firstLost - 1;
    }

    /** The others are asked before the store is opened, because the transaction that fills it also opens the reviews. */
    private List<LaterRecords> ask(
            Manifest manifest, long firstLost, String restored, SealKeySource seals, Path scratch) {
        return isTrial
                ? List.of()
                : LaterRecords.ask(config, manifest.record().log(), firstLost, restored, seals, scratch);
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
            PlaceReader.Chosen chosen = reader.withLater(reader.fetch(selection), selection.until());
            Manifest manifest = chosen.copy().manifest();
            LastRecord last = chosen.copy().last();
            List<LaterRecords> others = ask(manifest, last.number() + 1, place.name(), seals, scratch);
            RestoreFacts facts = RestoreFacts.of(
                    "The continuous backup " + manifest.id() + ", up to record " + last.number()
                            + " of the old audit log.",
                    last.time(),
                    lastKept(manifest, last.number() + 1),
                    chosen.later(),
                    others);
            try (OpenChain chain = new OpenChain(chosen.copy(), seals)) {
                ChainSource source = new ChainSource(chosen.copy(), chain, chosen.recordsInPlace(), facts);
                NewLog.Begun begun = newLog().begin(chain::keys, seals, source);
                return new FromPlace(new Restored(manifest, begun, others), chosen, source.contents());
            }
        }
    }

    private NewLog newLog() {
        return new NewLog(config, actor, isTrial, clock, nanos);
    }

    private record Backup(BackupFile file, Manifest manifest, RestoreFacts facts) implements NewLog.Source {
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
        public byte[] digest() {
            return Objects.requireNonNull(manifest.record().event().requestHash());
        }

        @Override
        public String optionForStore() {
            return " with --store";
        }
    }
}
