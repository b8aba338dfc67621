// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a program brings to the process that has the tokens (docs/spec/wire.md, "C_Initialize"). They only choose
 * among things that the program could do anyway, so no other setting is ever taken from a caller.
 */
public final class CallerSettings {
    public static final CallerSettings NONE = new CallerSettings(Map.of());

    private final Map<ConfigKey, String> values;

    private CallerSettings(Map<ConfigKey, String> values) {
        this.values = values;
    }

    /** Those that a configuration sets. Throws ARGUMENTS_BAD for a wrong value. */
    public static CallerSettings of(ConfigValues config) {
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        for (ConfigKey key : ConfigKey.values()) {
            if (key.travels() && config.isSet(key)) {
                put(values, key, config.value(key));
            }
        }
        return new CallerSettings(values);
    }

    /** Those among lines of {@code key=value}. Throws ARGUMENTS_BAD for a wrong value. */
    public static CallerSettings ofLines(List<String> lines) {
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        for (ConfigKey key : ConfigKey.values()) {
            for (String line : key.travels() ? lines : List.<String>of()) {
                if (line.startsWith(key.key() + "=")) {
                    put(values, key, line.substring(key.key().length() + 1));
                }
            }
        }
        return new CallerSettings(values);
    }

    private static void put(Map<ConfigKey, String> values, ConfigKey key, String value) {
        if (value.isEmpty() && key.byDefault().isEmpty()) {
            return;
        }
        key.rule().objection(value).ifPresent(what -> {
            throw Fault.ARGUMENTS_BAD.because("the program's setting " + key.key() + " " + what);
        });
        values.put(key, value);
    }

    /** As {@link #ofLines} reads them, each with its line end. */
    public String lines() {
        StringBuilder lines = new StringBuilder();
        values.forEach((key, value) ->
                lines.append(key.key()).append('=').append(value).append('\n'));
        return lines.toString();
    }

    public Optional<Duration> approvalWait() {
        String seconds = values.get(ConfigKey.APPROVAL_WAIT);
        return seconds == null ? Optional.empty() : Optional.of(Duration.ofSeconds(Long.parseLong(seconds)));
    }

    public Optional<String> gcmIv() {
        return Optional.ofNullable(values.get(ConfigKey.GCM_IV));
    }

    public Optional<Boolean> showsFreeSlot() {
        return flag(ConfigKey.SLOTS_FREE);
    }

    public Optional<Boolean> showsNewMechanisms() {
        return flag(ConfigKey.SLOTS_NEW_MECHANISMS);
    }

    private Optional<Boolean> flag(ConfigKey key) {
        return Optional.ofNullable(values.get(key)).map("true"::equals);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CallerSettings settings && values.equals(settings.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
