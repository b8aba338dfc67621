// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.ScratchFolder;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.seal.SealKeySource;

/** Restores a chain to a scratch store, and deletes that again. The store has no settings, and nothing ever runs on it. */
public final class BackupTrial {
    private BackupTrial() {}

    /** Tries what is selected, in a new folder below {@code scratch}. It fails as {@link HsmRestore} would. */
    public static HsmRestore.FromPlace run(
            Place place, Selection selection, SealKeySource seals, Path scratch, Progress progress) {
        try (ScratchFolder folder = new ScratchFolder(scratch)) {
            Path path = folder.path().toAbsolutePath();
            HsmConfig config = HsmConfig.of(
                    ConfigValues.only(Map.of(ConfigKey.STORE, "sqlite:" + path.resolve("store.db")), path));
            return new HsmRestore(config, "trial").asTrial().restore(place, selection, seals, path, progress);
        }
    }
}
