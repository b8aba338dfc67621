// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.FileSystemResource;

/** PINs and labels, as Spring's own loaders read them. A semicolon in a case stands for a line break. */
class WrittenValuesTest {
    @TempDir
    Path folder;

    /** Its store is in memory, in case a check lets the provider start. */
    private StandardEnvironment environment(String format, String lines) throws IOException {
        Path file = folder.resolve("application." + format);
        Files.writeString(file, "# A shop\nferrohsm.settings.store: memory:x\n" + lines.replace(';', '\n') + "\n");
        PropertySourceLoader loader =
                format.equals("yaml") ? new YamlPropertySourceLoader() : new PropertiesPropertySourceLoader();
        StandardEnvironment environment = new StandardEnvironment();
        loader.load("file", new FileSystemResource(file)).forEach(environment.getPropertySources()::addFirst);
        ConfigurationPropertySources.attach(environment);
        return environment;
    }

    private static String refusal(Environment environment) {
        return assertThrows(IllegalArgumentException.class, () -> new RegisteredProvider(environment))
                .toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01234567", "00000000", "0x12ab34", "0b101101", "1234_5678", "+12345678", "12:34:56", "1234e5",
                "1234.50", "12345678.9", ".inf", "yes", "Off", "TRUE", "!!timestamp 2024-01-02", "!!binary MTIz"
            })
    void a_pin_that_yaml_changes_is_not_tried(String pin) throws IOException {
        for (String lines : new String[] {"ferrohsm:;  pin: ", "ferrohsm.pin: alice:${shop.pin};shop.pin: "}) {
            String refusal = refusal(environment("yaml", lines + pin));
            assertTrue(refusal.contains("pin must be put in quotes"), refusal);
            assertFalse(refusal.contains(pin), refusal);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '»', quoteCharacter = '`', textBlock = """
            yaml       » ferrohsm.pin: |;  secret        » a line break
            yaml       » ferrohsm.pin: "secret\\table"   » each backslash twice
            yaml       » ferrohsm.pin: {secret}          » a list or a map
            yaml       » ferrohsm.pin: [secret, too]     » a list or a map
            yaml       » ferrohsm.pin: '{cipher}secret'  » nothing has resolved
            properties » ferrohsm.pin=#{secret}          » nothing has resolved
            properties » ferrohsm.pin=${NO_SUCH_PIN}     » ${NO_SUCH_PIN}, which has no value
            properties » ferrohsm.pin=al:${NO_SUCH_PIN}  » ${NO_SUCH_PIN}, which has no value
            properties » `ferrohsm.pin=secret `          » a blank
            properties » ferrohsm.pin="secret"           » must not have quotes
            properties » ferrohsm.pin=secret\\word       » each backslash twice
            properties » ferrohsm.pin=secretä            » ISO 8859-1
            """)
    void nor_is_one_that_is_changed_in_another_way(String format, String lines, String reason) throws IOException {
        String refusal = refusal(environment(format, lines));
        assertTrue(refusal.contains(reason), refusal);
        assertFalse(refusal.contains("secret"), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '»', quoteCharacter = '`', textBlock = """
            yaml       » ferrohsm:;  pin: 24681357 # of the shop         » 24681357
            yaml       » ferrohsm: {pin: 24681357, token: 2024}          » 24681357
            yaml       » a: &pin 24681357;ferrohsm.pin: *pin             » 24681357
            yaml       » ferrohsm.pin: '01234567'                        » 01234567
            yaml       » ferrohsm.pin: 01234589                          » 01234589
            yaml       » ferrohsm.pin: 2024-01-02                        » 2024-01-02
            yaml       » ferrohsm.pin: ${NO_SUCH_PIN:01234567}           » 01234567
            yaml       » ferrohsm.pin: ${a:${b}};a: 24681357;b: 01234567 » 24681357
            yaml       » ferrohsm.pin: 'a\\tä '                          » `a\\tä `
            yaml       » ferrohsm.pin: '"quoted"'                        » "quoted"
            properties » ferrohsm.pin=01234567                           » 01234567
            properties » ferrohsm.pin=alice\\:a\\\\b\\u00e4              » alice:a\\bä
            """)
    void a_pin_that_arrives_as_it_was_written_is_taken(String format, String lines, String pin) throws IOException {
        Environment environment = environment(format, lines);
        WrittenValues.checkPin(environment);
        assertEquals(pin, FerroHsmProperties.of(environment).pin());
    }

    @Test
    void a_number_whose_text_is_unknown_is_not_tried_as_the_pin() throws IOException {
        StandardEnvironment environment = environment("yaml", "");
        environment.getPropertySources().addLast(new MapPropertySource("server", Map.of("ferrohsm.pin", 342391)));
        assertTrue(refusal(environment).contains("ferrohsm.pin must be put in quotes"));
    }

    @Test
    void a_variable_that_ends_with_a_line_break_is_not_tried_as_the_pin() throws IOException {
        StandardEnvironment environment = environment("yaml", "ferrohsm.pin: ${HSM_PIN}");
        environment.getPropertySources().addLast(new MapPropertySource("secret", Map.of("HSM_PIN", "24681357\n")));
        assertTrue(refusal(environment).contains("HSM_PIN must not end with a blank or a line break"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ferrohsm.token", "ferrohsm.ssl.bundle.web.key"})
    void a_label_that_yaml_changes_chooses_nothing_else(String name) throws IOException {
        assertTrue(refusal(environment("yaml", name + ": 010")).contains(name + " must be put in quotes"));
    }
}
