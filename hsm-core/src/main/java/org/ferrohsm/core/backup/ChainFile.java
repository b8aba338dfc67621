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
 * The name of a file in a place (docs/spec/backup.md). A name only helps to find a file, and proves nothing.
 *
 * @param number 0 for the chain's full backup, and from 1 on for its increments
 */
public record ChainFile(UUID log, String chain, long number) {
    private static final Pattern NAME = Pattern.compile(
            "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/([0-9]{8}T[0-9]{6}Z-[0-9a-f]{8})/([0-9]{10})\\.[a-z]+");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The full backup with which a chain begins. */
    public static ChainFile first(UUID log, Instant time, UUID backup) {
        return new ChainFile(log, TIME.format(time) + "-" + backup.toString().substring(0, 8), 0);
    }

    /** Empty for a file that belongs to no chain. */
    public static Optional<ChainFile> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ChainFile(
                                UUID.fromString(parts.group(1)), parts.group(2), Long.parseLong(parts.group(3))))
                        .filter(file -> file.name().equals(name))
                : Optional.empty();
    }

    /** What the names of all files of the chain begin with. */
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

    /** Another file of the same chain. */
    public ChainFile at(long other) {
        return new ChainFile(log, chain, other);
    }
}
