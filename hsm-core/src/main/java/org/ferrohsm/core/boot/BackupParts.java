// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.continuous.ChangeNotes;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.backup.continuous.SenderParts;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.backup.restore.Until;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.seal.EarlierRoots;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.core.token.UnsavedKeys;

/** Wires the continuous backups of a store. It has to be made before anything is written. */
final class BackupParts {
    private final HsmConfig config;
    private final LayeredStore store;
    private final SecureRandom random;
    private final List<Place> places;
    private final ChangeNotes notes;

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
        return new ContinuousBackups(
                new SenderParts(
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
                        config.failures()),
                places,
                origin());
    }

    /** The configuration file that names the places, or would. Empty if a program's own options name them. */
    private String origin() {
        return places.isEmpty() || config.values().isInFile(ConfigKey.BACKUP_TO)
                ? config.node() + ":" + config.fileToEdit().toAbsolutePath().normalize()
                : "";
    }

    private void tryChain(Place place, String chainPrefix, Progress progress) {
        try (SecretBytes none = SecretBytes.adopt(new byte[0])) {
            BackupTrial.run(
                    place,
                    new Selection(chainPrefix, Until.END, false),
                    new EarlierRoots(store.keys(), none, config.unsealer()),
                    StagingFolder.of(config),
                    progress);
        }
    }
}
