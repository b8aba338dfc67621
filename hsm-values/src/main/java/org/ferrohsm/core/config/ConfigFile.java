// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.core.text.UrlPasswords;

/** Reads {@code key = value} lines; {@code #} begins a comment. */
final class ConfigFile {
    private ConfigFile() {}

    /** A line that sets a key, and where it stands. */
    record Line(String where, Setting setting) {}

    /**
     * The lines of {@code text}.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD that names place and line
     */
    static Map<ConfigKey, Line> parse(String place, String text) {
        Map<ConfigKey, Line> values = new EnumMap<>(ConfigKey.class);
        int number = 0;
        for (String raw : text.split("\n", -1)) {
            number++;
            String line = raw.strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String where = place + " line " + number;
            Setting setting = Setting.of(line);
            if (setting.key().contains("\u00a0") || setting.written().startsWith("\u00a0")) {
                throw Fault.ARGUMENTS_BAD.because(
                        where + " has a no-break space, probably copied from a web page: retype the line");
            }
            if (setting.key().isEmpty()) {
                throw Fault.ARGUMENTS_BAD.because(where + " is not \"key = value\": " + UrlPasswords.hide(line));
            }
            ConfigKey key = key(where, setting.key());
            if (values.put(key, new Line(where, setting)) != null) {
                throw Fault.ARGUMENTS_BAD.because(where + " sets " + key.key() + " a second time");
            }
        }
        return values;
    }

    /** The key of this name; an unknown one is refused with the nearest that there is. */
    static ConfigKey key(String where, String name) {
        for (ConfigKey key : ConfigKey.values()) {
            if (key.key().equals(name)) {
                return key;
            }
        }
        ConfigKey nearest =
                Collections.min(List.of(ConfigKey.values()), Comparator.comparingInt(key -> distance(key.key(), name)));
        throw Fault.ARGUMENTS_BAD.because(where + " has the unknown key \"" + UrlPasswords.hide(name)
                + "\"; did you mean \"" + nearest.key() + "\"?");
    }

    /** Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(change, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
