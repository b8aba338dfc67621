// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.time.ZoneId;
import java.util.Optional;
import org.ferrohsm.cli.input.TimeText;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.backup.restore.Until;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What a verb takes of a place of continuous backups. */
public final class SelectionOptions {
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
            description = "if a file in the place is missing, damaged or unreadable, use what came before it")
    boolean lastGood;

    @Option(
            names = "--log",
            paramLabel = "ID",
            description = "the audit log to use, if the place has several; or ID/CHAIN, one of its chains")
    String log = "";

    public boolean areGiven() {
        return until != null || lastGood || !log.isEmpty();
    }

    /** Empty if the source is a file, which must then have none of the options. */
    public Optional<Place> place(HsmConfig config, String source) {
        Optional<Place> place = PlaceOptions.place(config, source);
        if (place.isEmpty() && areGiven()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "--until, --last-good and --log are for a place, and " + source + " is no folder or bucket");
        }
        return place;
    }

    public Selection selection() {
        return new Selection(log, until == null ? Until.END : until, lastGood);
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
