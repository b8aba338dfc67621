// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.Fault;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The file or the place that a verb reads, and what it takes of a place. */
final class PlaceOptions {
    @Parameters(
            paramLabel = "FILE|PLACE",
            description = "a backup, or a place of continuous backups: a folder, or s3:URL")
    String source = "";

    @Mixin
    SelectionOptions part = new SelectionOptions();

    /** Empty if a file is named, which must then have none of the options. */
    Optional<Place> place(HsmConfig config) {
        return part.place(config, source);
    }

    /** Empty if the source is neither a folder nor a bucket. */
    static Optional<Place> place(HsmConfig config, String source) {
        return BackupPlaces.isRemote(source)
                        || (!source.isEmpty() && Files.isDirectory(path(source.replaceFirst("^file:", ""))))
                ? Optional.of(BackupPlaces.of(config, source))
                : Optional.empty();
    }

    Path file() {
        return path(source);
    }

    static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw Fault.ARGUMENTS_BAD.because(text + " is not a path: " + e.getReason(), e);
        }
    }

    Selection selection() {
        return part.selection();
    }

    /** Where the copy of a chain is kept. Java itself ignores TMPDIR. */
    static Path scratch(HsmConfig config) {
        String named = config.values().environment().getOrDefault("TMPDIR", "");
        return path(named.isEmpty() ? System.getProperty("java.io.tmpdir") : named);
    }
}
