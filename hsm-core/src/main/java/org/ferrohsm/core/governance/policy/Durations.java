// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses and formats durations in the short form that people write: {@code 90s}, {@code 5m}, {@code 12h}, {@code 30d}.
 */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("[0-9]{1,12}[smhd]");
    private static final List<Map.Entry<String, Duration>> UNITS = List.of(
            Map.entry("d", Duration.ofDays(1)),
            Map.entry("h", Duration.ofHours(1)),
            Map.entry("m", Duration.ofMinutes(1)),
            Map.entry("s", Duration.ofSeconds(1)));

    private Durations() {}

    /** Formats a duration in the largest unit that represents it exactly. */
    public static String text(Duration duration) {
        return UNITS.stream()
                .filter(unit -> unit.getValue()
                        .multipliedBy(duration.dividedBy(unit.getValue()))
                        .equals(duration))
                .findFirst()
                .map(unit -> duration.dividedBy(unit.getValue()) + unit.getKey())
                .orElseGet(duration::toString);
    }

    /** Parses a duration in the short form. Returns empty if the text has another form. */
    public static Optional<Duration> parse(String text) {
        return Optional.of(text)
                .filter(FORM.asMatchPredicate())
                .map(valid -> Duration.parse((valid.endsWith("d") ? "P" : "PT") + valid));
    }
}
