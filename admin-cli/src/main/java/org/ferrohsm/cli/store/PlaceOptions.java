// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import org.ferrohsm.cli.input.TimeText;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.backup.restore.Until;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The file or the place that a verb reads, and what it takes of a place. */
final class PlaceOptions {
    @Parameters(
            paramLabel = "FILE|PLACE",
            description = "a backup, or a place of continuous backups: a folder, or s3:URL")
    String source = "";

    @Option(
            names = "--until",
            paramLabel = "TIME|RECORD",
            converter = UntilConverter.class,
            description = "leave out all that came after this time, such as 2026-12-01T10:00Z or 90m (ago), or after"
                    + " the audit record with this number")
    @Nullable
    Until until;

    @Option(
            names = "--last-good",
            description = "if a file in the place is missing or damaged, use what came before it, and lose the rest")
    boolean lastGood;

    @Option(
            names = "--log",
            paramLabel = "ID",
            description = "the audit log to use, if the place has several; or ID/CHAIN, one of its chains")
    String log = "";

    /** Empty if a file is named, which must then have none of the options. */
    Optional<Place> place(HsmConfig config) {
        if (BackupPlaces.isRemote(source)
                || (!source.isEmpty() && Files.isDirectory(path(source.replaceFirst("^file:", ""))))) {
            return Optional.of(BackupPlaces.of(config, source));
        }
        if (until != null || lastGood || !log.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "--until, --last-good and --log are for a place, and " + source + " is no folder or bucket");
        }
        return Optional.empty();
    }

    Path file() {
        return path(source);
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw Fault.ARGUMENTS_BAD.because(text + " is not a path: " + e.getReason(), e);
        }
    }

    Selection selection() {
        return new Selection(log, until == null ? Until.END : until, lastGood);
    }

    /** Where the copy of a chain is kept. Java itself ignores TMPDIR. */
    static Path scratch(HsmConfig config) {
        String named = config.values().environment().getOrDefault("TMPDIR", "");
        return path(named.isEmpty() ? System.getProperty("java.io.tmpdir") : named);
    }

    static final class UntilConverter implements ITypeConverter<Until> {
        @Override
        public Until convert(String text) {
            try {
                return text.matches("\\d{1,18}")
                        ? Until.record(Long.parseLong(text))
                        : Until.time(TimeText.parse(text, Machine.clock(), ZoneId.systemDefault()));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage() + "; or give a record's number");
            }
        }
    }
}
