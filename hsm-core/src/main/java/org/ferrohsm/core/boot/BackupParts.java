// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.continuous.ChangeNotes;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.backup.continuous.SenderParts;
import org.ferrohsm.core.backup.history.HistoryWatch;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.HistoryReader;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.backup.restore.Until;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.EarlierRoots;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.core.token.UnsavedKeys;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.Stores;
import org.jspecify.annotations.Nullable;

/** Wires the continuous backups of a store. It has to be made before anything is written. */
final class BackupParts {
    private final HsmConfig config;
    private final LayeredStore store;
    private final SecureRandom random;
    private final List<Place> places;
    private final ChangeNotes notes;
    private @Nullable HistoryWatch watch;

    BackupParts(HsmConfig config, LayeredStore store, SecureRandom random) {
        this.config = config;
        this.store = store;
        this.random = random;
        places = config.values().words(ConfigKey.BACKUP_TO).stream()
                .map(name -> BackupPlaces.of(config, name))
                .toList();
        notes = ChangeNotes.attach(store, !places.isEmpty(), random);
    }

    ContinuousBackups continuous(
            AuditParts auditing, SenderParts.Snapshots snapshots, Clock clock, LongSupplier nanos) {
        SenderParts parts = new SenderParts(
                new UncheckedStore(store),
                store::keys,
                notes,
                auditing.log(),
                auditing.checkpoints(),
                snapshots,
                this::tryChain,
                (tx, records) -> UnsavedKeys.saved(tx, records - 1),
                () -> StagingFolder.of(config),
                Duration.ofDays(config.values().number(ConfigKey.BACKUP_DAYS)),
                clock,
                nanos,
                random,
                config.failures(),
                config.node(),
                this::watch);
        ContinuousBackups backups = new ContinuousBackups(parts, places, origin());
        LogHistory history = auditing.anchoring().history();
        watch = new HistoryWatch(
                parts,
                history,
                backups,
                backups.configured().stream()
                        .map(place -> new HistoryReader(place, store::keys, config::unsealer, this::scratch))
                        .toList(),
                config.surroundings().scheduler().isPresent() ? Runnable::run : BackupParts::inThread,
                config.isStoreRemote() && Stores.acceptsLoss(config.store()));
        history.observe(watch);
        return backups;
    }

    /** It exists once {@link #continuous} has returned. */
    HistoryWatch watch() {
        return Objects.requireNonNull(watch);
    }

    private static void inThread(Runnable work) {
        Thread thread = new Thread(work, "ferrohsm-history");
        thread.setDaemon(true);
        thread.start();
    }

    /** The configuration file that names the places, or would. Empty if a program's own options name them. */
    private String origin() {
        return places.isEmpty() || config.values().isInFile(ConfigKey.BACKUP_TO)
                ? config.node() + ":" + config.fileToEdit().toAbsolutePath().normalize()
                : "";
    }

    private void tryChain(Place place, String chainPrefix, Progress progress) {
        BackupTrial.run(
                place,
                new Selection(chainPrefix, Until.END, false),
                new EarlierRoots(store.keys(), config.unsealer()),
                scratch(),
                progress);
    }

    /** A node of a cluster that has never written a backup does not have this folder yet. */
    private Path scratch() {
        Path folder = StagingFolder.of(config);
        try {
            return Files.isDirectory(folder) ? folder : PrivateFiles.createFolders(folder);
        } catch (IOException e) {
            throw Fault.DEVICE_MEMORY.because("cannot create " + folder + " for a temporary copy of a backup: " + e, e);
        }
    }
}
