// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a file of a backup chain in a backup place (docs/spec/backup.md). The name is not authenticated, and only
 * helps to find the file.
 *
 * @param number 0 for the chain's full backup, and from 1 on for its increments
 */
public record ChainFile(UUID log, String chain, long number) {
    private static final Pattern NAME = Pattern.compile(
            "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/([0-9]{8}T[0-9]{6}Z-[0-9a-f]{8})/([0-9]{10})\\.[a-z]+");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns the name of the full backup with which a new chain begins. */
    public static ChainFile first(UUID log, Instant time, UUID backup) {
        return new ChainFile(log, TIME.format(time) + "-" + backup.toString().substring(0, 8), 0);
    }

    /** Parses a file name. Returns empty unless it is the name of a full backup or an increment. */
    public static Optional<ChainFile> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ChainFile(
                                UUID.fromString(parts.group(1)), parts.group(2), Long.parseLong(parts.group(3))))
                        .filter(file -> file.name().equals(name))
                : Optional.empty();
    }

    /** Returns the chain's folder, {@code LOG/CHAIN/}, with which the names of all its files begin. */
    public String prefix() {
        return log + "/" + chain + "/";
    }

    public String name() {
        String digits = Long.toString(number);
        return prefix()
                + "0".repeat(Math.max(0, 10 - digits.length()))
                + digits
                + (number == 0 ? ".backup" : ".increment");
    }

    /** Returns the name of the file with the given number in this chain. */
    public ChainFile at(long other) {
        return new ChainFile(log, chain, other);
    }
}
