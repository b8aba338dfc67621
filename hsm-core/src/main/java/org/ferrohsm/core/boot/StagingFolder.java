// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.config.ConfigKey;

/** Chooses where a backup is written or tried first: beside the store or, if its volume lacks the room, wherever there is some. */
final class StagingFolder {
    /** A trial needs the chain, the scratch store, its write-ahead log and the old audit log. */
    private static final int COPIES = 5;

    private StagingFolder() {}

    static Path of(HsmConfig config) {
        Path beside = config.stagingFolder();
        long needed =
                config.storeFile().map(file -> COPIES * file.toFile().length()).orElse(0L);
        if (needed == 0 || room(beside) >= needed) {
            return beside;
        }
        Stream<Path> places = config.values().words(ConfigKey.BACKUP_TO).stream()
                .flatMap(name -> BackupPlaces.of(config, name).folder().stream())
                .filter(folder -> Files.exists(folder.resolve(FolderPlace.MARKER)));
        List<Path> others = Stream.concat(Stream.of(Path.of(System.getProperty("java.io.tmpdir"))), places)
                .filter(Files::isWritable)
                .toList();
        return others.stream()
                .filter(folder -> room(folder) >= needed)
                .findFirst()
                .orElseGet(() -> others.stream().reduce(beside, (best, next) -> room(next) > room(best) ? next : best));
    }

    private static long room(Path folder) {
        return folder.toFile().getUsableSpace();
    }
}
