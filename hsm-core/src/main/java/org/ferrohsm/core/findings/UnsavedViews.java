// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.StoreOperations.BackupPlace;
import org.ferrohsm.core.admin.StoreOperations.Unsaved;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.token.KeySaving;
import org.ferrohsm.platform.Durable;

/** Says what is in no backup, and how the places of {@code backup.to} are. */
public final class UnsavedViews {
    /** A mount that has frozen is not known to fail until something is sent to it. */
    private static final BoundedQuestions MOUNTS = new BoundedQuestions(Duration.ofSeconds(2));

    private UnsavedViews() {}

    public static Unsaved of(HsmRuntime runtime) {
        KeySaving saving = runtime.backups().saving();
        KeySaving.Count count = saving.count();
        Optional<Path> store = runtime.config().storeFile();
        return new Unsaved(
                count.keys(),
                count.since(),
                count.ofClients(),
                saving.waits(),
                saving.places().states().stream()
                        .map(place -> new BackupPlace(
                                place.name(),
                                // A mount that is away could hold this call up.
                                place.problem().isEmpty()
                                        && place.folder()
                                                .flatMap(folder -> store.map(file -> MOUNTS.ask(
                                                        List.of(folder, file), () -> shareFileSystem(folder, file))))
                                                .orElse(false),
                                place.problem(),
                                place.since(),
                                place.notices()))
                        .toList());
    }

    private static boolean shareFileSystem(Path one, Path other) {
        try {
            return Durable.isSameVolume(one, other);
        } catch (IOException e) {
            // The sender reports a place that cannot be read.
            return false;
        }
    }
}
