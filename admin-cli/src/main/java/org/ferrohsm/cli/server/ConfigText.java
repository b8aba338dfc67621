// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.text.Setting;

/** The text of a configuration, in which single settings change while all other lines stay. */
record ConfigText(String text) {
    /** Empty if there is no such file. */
    static ConfigText read(Path file) {
        return new ConfigText(Files.exists(file) ? TextFile.text(file) : "");
    }

    /** Empty if it is not set. */
    String get(String key) {
        return settings().getOrDefault(key, "");
    }

    String get(ConfigKey key) {
        return get(key.key());
    }

    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        text.lines()
                .filter(line -> !keyOf(line).isEmpty())
                .map(Setting::of)
                .forEach(setting -> settings.put(setting.key(), setting.value()));
        return settings;
    }

    ConfigText with(ConfigKey key, String value) {
        return with(key.key(), value);
    }

    /** An empty value removes the setting. */
    ConfigText with(String key, String value) {
        if (get(key).equals(value)) {
            return this;
        }
        String line = key + " = " + value;
        if (line.chars().anyMatch(Character::isISOControl)
                || !Setting.of(line).value().equals(value)) {
            throw Questions.wrong("the configuration cannot hold this value of " + key
                    + ": leave out line breaks, quotes around it, and # after a space");
        }
        List<String> lines = new ArrayList<>(text.lines().toList());
        if (lines.stream().noneMatch(each -> keyOf(each).equals(key))) {
            lines.add(line);
        }
        lines.replaceAll(each -> keyOf(each).equals(key) ? line : each);
        lines.removeIf(each -> value.isEmpty() && each.equals(line));
        return new ConfigText(lines.stream().map(each -> each + "\n").collect(Collectors.joining()));
    }

    ConfigText withDefault(ConfigKey key, String value) {
        return get(key).isEmpty() ? with(key, value) : this;
    }

    /** The words of a list of users or places. */
    List<String> words(ConfigKey key) {
        return Stream.of(get(key).split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** What has to change in {@code old}, for people. */
    List<String> changesFrom(ConfigText old) {
        return Stream.concat(
                        settings().entrySet().stream()
                                .filter(each -> !old.get(each.getKey()).equals(each.getValue()))
                                .map(each -> each.getKey() + " = " + each.getValue()),
                        old.settings().keySet().stream()
                                .filter(key -> !settings().containsKey(key))
                                .map(key -> "no " + key))
                .toList();
    }

    private static String keyOf(String line) {
        return line.strip().startsWith("#") ? "" : Setting.of(line).key();
    }
}
