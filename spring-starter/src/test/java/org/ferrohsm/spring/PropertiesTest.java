// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class PropertiesTest {
    private static final String PIN = "24681357";

    private static FerroHsmProperties properties(Map<String, Object> values) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", values));
        return FerroHsmProperties.of(environment);
    }

    @Test
    void the_provider_gets_every_setting_but_a_literal_pin() {
        FerroHsmProperties properties = properties(Map.of(
                "ferrohsm.token", "shop #1",
                "ferrohsm.pin", PIN,
                "ferrohsm.mode", "daemon",
                "ferrohsm.settings.daemon.socket", "/run/a #b"));
        assertEquals(
                "\ntoken:shop #1\ndaemon.socket = \"/run/a #b\"\nmode = \"daemon\"\n", ProviderArgument.of(properties));
        assertFalse(properties.toString().contains(PIN));
    }

    @Test
    void a_line_break_cannot_add_a_setting() {
        FerroHsmProperties properties = properties(Map.of("ferrohsm.token", "shop\nstore = memory:"));
        assertThrows(IllegalArgumentException.class, () -> ProviderArgument.of(properties));
    }

    @Test
    void an_unknown_property_is_refused_without_its_value() {
        Exception refusal =
                assertThrows(IllegalArgumentException.class, () -> properties(Map.of("ferrohsm.pinn", PIN)));
        assertTrue(refusal.toString().contains("ferrohsm.pinn"));
        assertFalse(refusal.toString().contains(PIN));
        assertNull(refusal.getCause());
    }

    @Test
    void a_property_overrides_the_setting_of_its_name() {
        FerroHsmProperties properties = properties(Map.of(
                "ferrohsm.token", "shop",
                "ferrohsm.pin", PIN,
                "ferrohsm.settings.token", "other",
                "ferrohsm.settings.pin", "env:OTHER"));
        assertEquals("\ntoken:shop\n", ProviderArgument.of(properties));
    }

    @Test
    void endpoints_show_the_pin_under_no_name() {
        for (String given : new String[] {PIN, "env:PIN"}) {
            PinSanitizer sanitizer = new PinSanitizer(properties(Map.of("ferrohsm.pin", given)), Map.of("PIN", PIN));
            assertEquals(SanitizableData.SANITIZED_VALUE, shown(sanitizer, "sun.java.command", "app --x=" + PIN));
            assertEquals(SanitizableData.SANITIZED_VALUE, shown(sanitizer, "FERROHSM_PIN", "overridden"));
            assertEquals("8443", shown(sanitizer, "server.port", "8443"));
        }
    }

    private static Object shown(PinSanitizer sanitizer, String key, String value) {
        return sanitizer.apply(new SanitizableData(null, key, value)).getValue();
    }

    @Test
    void the_metadata_describes_every_property() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            String metadata = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
            for (RecordComponent property : FerroHsmProperties.class.getRecordComponents()) {
                assertTrue(metadata.contains("\"name\": \"ferrohsm." + property.getName()), property.getName());
            }
        }
    }
}
