// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.openpgp;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.cli.input.TimeText;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.OpenPgpChange;

/** The value of {@code --expires}. */
final class Expiry {
    static final String FORMS = "a date such as 2030-01-31, a time from today such as 2y or 90d, or never";

    private static final Pattern FROM_TODAY = Pattern.compile("([0-9]{1,4}) ?([dwy])");

    private Expiry() {}

    /** In seconds since 1970. A length counts from midnight in UTC, so that a command that is repeated after the vote asks for the same. */
    static long parse(String text, Clock clock) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        if (plain.equals("never")) {
            return OpenPgpChange.NEVER;
        }
        Matcher length = FROM_TODAY.matcher(plain);
        if (length.matches()) {
            long count = Long.parseLong(length.group(1));
            LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
            LocalDate end = length.group(2).equals("y")
                    ? today.plusYears(count)
                    : today.plusDays(length.group(2).equals("w") ? 7 * count : count);
            return end.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
        }
        try {
            Instant end = TimeText.parse(text, clock, ZoneOffset.UTC);
            if (end.isAfter(clock.instant())) {
                return end.getEpochSecond();
            }
        } catch (IllegalArgumentException e) {
            // Its examples are of times in the past.
        }
        throw new CliException(ExitCode.USAGE, "--expires must be in the future: " + FORMS);
    }
}
