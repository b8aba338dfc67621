// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.test.TestToken;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Several contexts in one JVM. Their tokens are in different stores, and have the same label. */
class RegisteredProviderTest {
    private static StandardEnvironment shop;
    private static StandardEnvironment unrelated;
    private static StandardEnvironment copy;

    @BeforeAll
    static void createTokens(@TempDir Path folder) throws IOException {
        shop = ofToken(folder.resolve("shop"));
        unrelated = ofToken(folder.resolve("unrelated"));
        try (Stream<Path> files = Files.walk(folder.resolve("shop"))) {
            for (Path file : files.toList()) {
                Path target =
                        folder.resolve("copy").resolve(folder.resolve("shop").relativize(file));
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        copy = ofToken(folder.resolve("copy"));
    }

    private static StandardEnvironment ofToken(Path folder) throws IOException {
        Map<String, Object> properties = new HashMap<>();
        try (TestToken token = TestToken.builder().folder(folder).create()) {
            properties.put("ferrohsm.pin", token.pin());
            Files.readAllLines(Path.of(token.environment().get("FERROHSM_CONF"))).stream()
                    .map(Setting::of)
                    .forEach(setting -> properties.put("ferrohsm.settings[" + setting.key() + "]", setting.value()));
        }
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        return environment;
    }

    @AfterEach
    void removeProvider() {
        Security.removeProvider(FerroHsmProvider.NAME);
    }

    private static Provider named() {
        return Security.getProvider(FerroHsmProvider.NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void another_token_or_a_copy_is_refused_until_the_first_context_has_closed(boolean isCopy) {
        StandardEnvironment other = isCopy ? copy : unrelated;
        try (RegisteredProvider first = new RegisteredProvider(shop)) {
            Exception refusal = assertThrows(IllegalStateException.class, () -> new RegisteredProvider(other));
            assertTrue(refusal.toString().contains("another Spring context"), refusal.toString());
            assertSame(first.provider(), named());
            assertTrue(first.provider().status().loggedIn());
        }
        assertNull(named());
        try (RegisteredProvider second = new RegisteredProvider(other)) {
            assertSame(second.provider(), named());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"012", "102", "120", "210"})
    void contexts_with_one_token_close_in_any_order(String order) {
        Provider found = new FerroHsmProvider();
        Security.addProvider(found);
        List<RegisteredProvider> all =
                List.of(new RegisteredProvider(shop), new RegisteredProvider(shop), new RegisteredProvider(shop));
        List<RegisteredProvider> open = new ArrayList<>(all);
        order.chars().mapToObj(digit -> all.get(digit - '0')).forEach(closing -> {
            assertSame(open.get(open.size() - 1).provider(), named());
            open.forEach(each -> assertTrue(each.provider().status().loggedIn()));
            open.remove(closing);
            closing.close();
        });
        assertSame(found, named());
    }
}
