// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresUrlTest {
    private static final String FULL = "postgres://a%40b@db1,[::1]:5433/my%20keys?password-file=/run/a+b&schema=hsm";

    @Test
    void by_default_a_standby_is_needed_and_other_machines_are_verified() {
        PostgresUrl url = PostgresUrl.parse(FULL);
        assertEquals(
                new PostgresUrl(
                        FULL,
                        "a@b",
                        List.of("db1", "[::1]:5433"),
                        "my keys",
                        Map.of("password-file", "/run/a+b", "schema", "hsm")),
                url);
        assertTrue(url.needsStandby());
        assertEquals(
                List.of("verify-full", "verify-full", "prefer"),
                Stream.of("db1", "127.0.0.1.example", "[::1]:5433")
                        .map(url::sslMode)
                        .toList());
    }

    @Test
    void a_percent_encoded_folder_names_a_unix_socket_which_needs_no_tls() {
        PostgresUrl url = PostgresUrl.parse("postgres://%2Frun%2Fpostgresql,%2fmy%20db%2f:5433,db/hsm?sslmode=require");
        assertEquals(List.of("/run/postgresql/.s.PGSQL.5432", "/my db/.s.PGSQL.5433", "db"), url.hosts());
        assertEquals(
                List.of("disable", "disable", "require"),
                url.hosts().stream().map(url::sslMode).toList());
        assertEquals(
                List.of("localhost:5432", "localhost:5433", "db"),
                url.hosts().stream().map(PostgresUrl::driverHost).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/hsm", "me@/hsm?host=/run/postgresql", "/run/postgresql/hsm"})
    void other_ways_to_name_a_unix_socket_are_refused_with_the_right_one(String rest) {
        String message = assertThrows(IllegalArgumentException.class, () -> PostgresUrl.parse("postgres://" + rest))
                .toString();
        assertTrue(message.contains("postgres://%2Frun%2Fpostgresql/DATABASE"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "u:secret@h/d",
                "u:1/secret@h/d",
                "u:secret/d",
                "h/d?password=secret",
                "h/d?secret",
                "h/d?password-file=secret",
                "h",
                "h:65536/d",
                "h,/d",
                "%2Fsecret%00/d",
                "%2Fsecret%2/d",
                "secret%2Fh/d",
                "h/secret%",
                "a,b/d?standby=none",
                "h/d?schema=a\"b",
                "h/d?sslmode=prefer",
                "h/d?schema=a&schema=b",
                "h/d?socketFactory=x"
            })
    void an_invalid_url_is_refused_without_being_quoted(String rest) {
        String message = assertThrows(IllegalArgumentException.class, () -> PostgresUrl.parse("postgres://" + rest))
                .toString();
        assertTrue(message.contains("The store's URL") && !message.contains("secret"), message);
    }

    @Test
    void a_mutated_url_is_refused_or_cannot_add_to_the_drivers_options_or_to_sql() {
        Random random = new Random(19);
        String characters = ":/?&=@%,[]\"'; \n\0a1ü";
        for (int round = 0; round < 5000; round++) {
            int at = random.nextInt(FULL.length());
            String text = FULL.substring(0, at)
                    + characters.charAt(random.nextInt(characters.length()))
                    + FULL.substring(at + random.nextInt(2));
            try {
                PostgresUrl url = PostgresUrl.parse(text);
                assertTrue((String.join("", url.hosts()) + url.schema()).matches("[\\w\\[\\]:]+"), text);
            } catch (IllegalArgumentException e) {
                assertTrue(e.toString().contains("The store's URL"), text);
            }
        }
    }
}
