// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.config.IneffectiveSetting;

/**
 * What was looked at and how it is.
 *
 * @param check what was looked at
 * @param status how it is
 * @param detail what was seen
 * @param advice what to do, empty if nothing is to be done
 * @param condition the one of docs/reference/protection.md that it is about, empty for none
 */
public record Finding(String check, Status status, String detail, String advice, String condition) {
    public Finding(String check, Status status, String detail, String advice) {
        this(check, status, detail, advice, "");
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

    /** The finding for a program. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("check", check);
        fields.put("status", status.name());
        fields.put("detail", detail);
        if (!advice.isEmpty()) {
            fields.put("advice", advice);
        }
        if (!condition.isEmpty()) {
            fields.put("condition", condition);
        }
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
