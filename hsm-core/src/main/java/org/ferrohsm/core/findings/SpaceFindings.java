// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import org.ferrohsm.core.admin.FindingOperations.Level;

/** The free space on the volume of a SQLite store. A database server watches its own. */
final class SpaceFindings {
    private static final long MIB = 1 << 20;
    private static final long ENOUGH = 10_240 * MIB;
    private static final long FULL = MIB / 4;

    private SpaceFindings() {}

    static void of(Examination examination) {
        examination.runtime().config().storeFile().ifPresent(file -> {
            try {
                FileStore volume = Files.getFileStore(file);
                of(examination, volume.getUsableSpace(), volume.getTotalSpace(), Files.size(file));
            } catch (IOException e) {
                examination
                        .warning(FindingKind.DISK_SPACE, "the free space for " + file + " cannot be read")
                        .reveals(Observation.Detail.FILES, "the store's free space cannot be read", "df");
            }
        });
    }

    /** A backup is staged beside the store, so it needs room for a second copy. */
    static void of(Examination examination, long free, long total, long store) {
        String text = "the store has " + size(store) + ", and its disk has " + size(free) + " of free space";
        Level level =
                free < FULL ? Level.ERROR : free < store + Math.min(ENOUGH, total / 10) ? Level.WARNING : Level.OK;
        examination
                .add(FindingKind.DISK_SPACE, level, text + (level == Level.ERROR ? ", so nothing can be recorded" : ""))
                .advice("enlarge the volume, or archive the log with `ferrohsm audit prune FILE` to another")
                .command("ferrohsm audit prune FILE");
    }

    private static String size(long bytes) {
        if (bytes < MIB) {
            return bytes / 1024 + " KiB";
        }
        return bytes < ENOUGH ? bytes / MIB + " MiB" : bytes / (1024 * MIB) + " GiB";
    }
}
