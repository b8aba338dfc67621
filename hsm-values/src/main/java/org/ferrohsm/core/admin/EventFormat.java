// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.Gap;
import org.ferrohsm.core.admin.AuditEvents.Phrase;
import org.ferrohsm.core.admin.SignedData.Checksum;
import org.ferrohsm.core.text.Printable;

/** How events are written, one to a line. These are reports: only an export of the records can be verified. */
public enum EventFormat {
    /** The time and the sentence. */
    SENTENCES {
        @Override
        public String line(Event event, ZoneId zone) {
            return isUnreadable(event) ? event.text() : time(event.time(), zone) + ": " + event.text();
        }

        @Override
        public String line(Gap gap, ZoneId zone) {
            return describe(gap, zone) + ".";
        }
    },
    /** RFC 4180. */
    CSV {
        @Override
        public Optional<String> header() {
            return Optional.of(String.join(",", COLUMNS));
        }

        @Override
        String line(List<Object> values) {
            return csvLine(values);
        }
    },
    /** JSON Lines. */
    JSONL {
        @Override
        String line(List<Object> values) {
            return IntStream.range(0, values.size())
                    .mapToObj(column -> json(COLUMNS.get(column)) + ":" + json(values.get(column)))
                    .collect(Collectors.joining(",", "{", "}"));
        }
    };

    private static final List<String> COLUMNS = List.of(
            "time",
            "sentence",
            "outcome",
            "action",
            "actor",
            "key",
            "approvers",
            "request",
            "times",
            "records",
            "file",
            "checksum",
            "hash");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM uuuu HH:mm zzz", Locale.ENGLISH);

    /** Where a formula could begin. Many spreadsheets split at semicolons, and then ignore our quotes. */
    private static final Pattern FORMULA =
            Pattern.compile("(^|;)(?=[\\s\\p{Z}\"]*[=+\\-@\\uff1d\\uff0b\\uff0d\\uff20])");

    public Optional<String> header() {
        return Optional.empty();
    }

    public String line(Event event, ZoneId zone) {
        SignedData signed = SignedData.of(event);
        return line(List.of(
                isUnreadable(event) ? "" : exactTime(event.time(), zone),
                event.text(),
                event.outcome().toString(),
                event.action(),
                event.actor(),
                event.key(),
                event.approvers(),
                event.request().map(UUID::toString).orElse(""),
                event.times(),
                event.records().stream().map(record -> record.info().seq()).toList(),
                signed.file(),
                signed.shown().map(Checksum::value).orElse(""),
                signed.shown()
                        .map(Checksum::kind)
                        .filter(kind -> !kind.equals(SignedData.CHECKSUM))
                        .orElse("")));
    }

    /** A line of its own, so that a report does not pass for the whole history. */
    public String line(Gap gap, ZoneId zone) {
        return line(List.of(
                exactTime(gap.until(), zone),
                describe(gap, zone),
                "",
                "GAP",
                "",
                "",
                List.of(),
                "",
                0L,
                List.of(),
                "",
                "",
                ""));
    }

    String line(List<Object> values) {
        return values.toString();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** A line of CSV in which no spreadsheet finds a formula. */
    public static String csvLine(List<?> values) {
        return values.stream().map(EventFormat::cell).collect(Collectors.joining(","));
    }

    private static boolean isUnreadable(Event event) {
        return event.action().equals(Event.UNREADABLE);
    }

    private static String describe(Gap gap, ZoneId zone) {
        String why = gap.restored()
                ? "the store was restored from a backup, and they are in the old store's log"
                : "they have been archived"
                        + (gap.source().isEmpty()
                                ? ""
                                : ", the newest in "
                                        + Phrase.quoted(gap.source()).plain());
        return "Events before " + time(gap.until(), zone) + " are not shown: " + why;
    }

    private static String time(long millis, ZoneId zone) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(zone.equals(ZoneOffset.UTC) ? ZoneId.of("UTC") : zone));
    }

    private static String exactTime(long millis, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                Instant.ofEpochMilli(millis).atZone(zone));
    }

    private static String cell(Object value) {
        String text = value instanceof List<?> list
                ? list.stream().map(Object::toString).collect(Collectors.joining(" "))
                : value.toString();
        return '"' + FORMULA.matcher(Printable.line(text)).replaceAll("$1'").replace("\"", "\"\"") + '"';
    }

    private static String json(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(EventFormat::json).collect(Collectors.joining(",", "[", "]"));
        }
        if (!(value instanceof String text)) {
            return value.toString();
        }
        StringBuilder json = new StringBuilder("\"");
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (Printable.isUnsafe(next)) {
                json.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                json.append(next == '"' || next == '\\' ? "\\" : "").append(next);
            }
        }
        return json.append('"').toString();
    }
}
