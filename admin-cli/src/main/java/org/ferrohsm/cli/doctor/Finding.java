// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.findings.FindingKind;

/**
 * What was looked at and how it is.
 *
 * @param check what was looked at
 * @param status how it is
 * @param detail what was seen
 * @param advice what to do, empty if nothing is to be done
 * @param more the further fields of a finding from the daemon's list
 */
public record Finding(String check, Status status, String detail, String advice, Map<String, Object> more) {
    public Finding(String check, Status status, String detail, String advice) {
        this(check, status, detail, advice, Map.of());
    }

    /** How it is. */
    public enum Status {
        OK,
        /** It works, but not as well as it could. */
        WARNING,
        /** It does not work. */
        ERROR
    }

    static Finding ok(String check, String detail) {
        return new Finding(check, Status.OK, detail, "");
    }

    static Finding warning(String check, String detail, String advice) {
        return new Finding(check, Status.WARNING, detail, advice);
    }

    static Finding error(String check, String detail, String advice) {
        return new Finding(check, Status.ERROR, detail, advice);
    }

    public static List<Finding> of(List<IneffectiveSetting> settings) {
        return settings.stream()
                .map(setting -> warning("setting", setting.toString(), ""))
                .toList();
    }

    /** One of the daemon's list. */
    public static Finding of(FindingOperations.Finding listed) {
        Map<String, Object> more = new LinkedHashMap<>();
        more.put("kind", listed.kind());
        listed.slot().ifPresent(slot -> more.put("slot", slot));
        if (!listed.subject().isEmpty()) {
            more.put(listed.isOwnVerdict() ? "condition" : "subject", listed.subject());
        }
        if (listed.isProblem()) {
            more.put("command", listed.command());
        }
        listed.due()
                .ifPresent(time -> more.put(
                        "due",
                        Instant.ofEpochMilli(time)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()));
        Status status = switch (listed.level()) {
            case OK -> Status.OK;
            case WARNING, URGENT -> Status.WARNING;
            case ERROR -> Status.ERROR;
        };
        // Whoever reads this has just run the doctor.
        boolean isHelpful = listed.advice().isEmpty() && !listed.command().startsWith("ferrohsm doctor");
        return new Finding(listed.check(), status, listed.text(), isHelpful ? listed.command() : listed.advice(), more);
    }

    public boolean is(FindingKind kind) {
        return kind.toString().equals(more.get("kind"));
    }

    /** The finding for a program. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("check", check);
        fields.put("status", status.name());
        fields.put("detail", detail);
        if (!advice.isEmpty()) {
            fields.put("advice", advice);
        }
        fields.putAll(more);
        return fields;
    }

    /** The finding for people. */
    public static List<String> lines(Map<String, Object> fields) {
        String line = String.format("%-8s %-14s %s", fields.get("status"), fields.get("check"), fields.get("detail"));
        return fields.containsKey("advice")
                ? List.of(line, " ".repeat(24) + "-> " + fields.get("advice"))
                : List.of(line);
    }
}
