// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times as people write them. */
public final class TimeText {
    /** What to write instead. */
    private static final String EXAMPLES =
            "use 2026-12-01, \"2026-12-01 10:00\" (in this machine's time zone), 2026-12-01T10:00Z, 90m, 12h or 2d (ago),"
                    + " today or yesterday";

    private static final Pattern AGO = Pattern.compile("([0-9]{1,6}) ?(s|m|h|d|w)(?: ago)?");
    private static final Pattern TWO_DAYS = Pattern.compile("[0-9]{1,2}[./-][0-9]{1,2}[./-][0-9]{2,4}.*");

    private TimeText() {}

    /**
     * The moment that {@code text} means; of a day its beginning.
     *
     * @throws IllegalArgumentException with the cause and examples
     */
    public static Instant parse(String text, Clock clock, ZoneId zone) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        Matcher ago = AGO.matcher(plain);
        if (ago.matches()) {
            return clock.instant().minus(unit(ago.group(2)).multipliedBy(Long.parseLong(ago.group(1))));
        }
        LocalDate today = LocalDate.ofInstant(clock.instant(), zone);
        if (plain.equals("today") || plain.equals("yesterday")) {
            return today.minusDays(plain.equals("today") ? 0 : 1)
                    .atStartOfDay(zone)
                    .toInstant();
        }
        if (TWO_DAYS.matcher(plain).matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is ambiguous: write the year first; " + EXAMPLES);
        }
        String iso = plain.toUpperCase(Locale.ROOT)
                .replaceFirst("^(\\S+) +(\\S)", "$1T$2")
                .replace(" ", "");
        try {
            if (!iso.contains("T")) {
                return LocalDate.parse(iso).atStartOfDay(zone).toInstant();
            }
            return iso.matches(".*T.*(Z|[+-][0-9:]+)")
                    ? OffsetDateTime.parse(iso).toInstant()
                    : LocalDateTime.parse(iso).atZone(zone).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a time: " + EXAMPLES, e);
        }
    }

    /** A length of time, such as {@code 90d} or, as in policies, {@code P90D}; empty if the text is none. */
    public static Optional<Duration> duration(String text) {
        Matcher amount = AGO.matcher(text.strip().toLowerCase(Locale.ROOT).replaceFirst("^(?:p(?=.*[dw]$)|pt)", ""));
        return amount.matches()
                ? Optional.of(unit(amount.group(2)).multipliedBy(Long.parseLong(amount.group(1))))
                : Optional.empty();
    }

    private static Duration unit(String letter) {
        return switch (letter) {
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            case "d" -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
        };
    }
}
