// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigValuesTest {
    static Stream<ConfigKey> numbers() {
        return Stream.of(ConfigKey.values()).filter(key -> key.rule().kind() == ValueRule.Kind.NUMBER);
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void a_number_is_accepted_from_end_to_end_of_its_range_and_no_further(ConfigKey key) {
        ValueRule rule = key.rule();
        for (int inside : List.of(rule.least(), Integer.parseInt(rule.byDefault()), rule.most())) {
            assertEquals(inside, load(key.key(), Integer.toString(inside)).number(key));
        }
        for (long outside : List.of(rule.least() - 1L, rule.most() + 1L)) {
            assertRefused(
                    key.key() + " = " + outside + " is not between " + rule.least() + " and " + rule.most(),
                    () -> load(key.key(), Long.toString(outside)).number(key));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pin.tries | many | is not a number",
                "daemon.user.connections | 0 | is not between 1 and 65536",
                "slots.free | yes | must be true or false",
                "gcm.iv | random | must be written, appended or given"
            })
    void a_wrong_setting_of_the_tokens_stops_neither_the_service_nor_a_client(String name, String value, String why) {
        ConfigValues values = load(name, value);
        values.checkServiceSettings();
        assertRefused(name + " = " + value + " " + why, values::checkTokenSettings);
    }

    @Test
    void a_wrong_setting_of_the_service_stops_only_the_service() {
        ConfigValues values = load("serve.timeout", "30s");
        values.checkTokenSettings();
        assertRefused("serve.timeout = 30s is not a number", values::checkServiceSettings);
    }

    @Test
    void a_wrong_mode_stops_every_program() {
        assertRefused("mode = both must be auto, embedded or daemon", () -> load("mode", "both"));
    }

    @ParameterizedTest
    @CsvSource({"AUDIT_LEASE_USES", "AUDIT_LEASE_SECONDS", "AUDIT_ANCHOR_S3_DAYS"})
    void a_setting_that_not_every_command_needs_is_refused_only_when_it_is_read(ConfigKey key) {
        ConfigValues values = load(key.key(), "off");
        values.checkTokenSettings();
        assertRefused(key.key() + " = off is not a number", () -> values.number(key));
    }

    private static ConfigValues load(String name, String value) {
        return ConfigValues.load(Map.of("FERROHSM_CONF", "/dev/null", "HOME", "/home/somebody"), Map.of(name, value));
    }

    private static void assertRefused(String message, Executable call) {
        assertEquals(
                "the setting " + message, assertThrows(HsmException.class, call).getMessage());
    }
}
