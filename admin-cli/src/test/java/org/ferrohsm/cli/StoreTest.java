// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreTest {
    @TempDir
    Path folder;

    @Test
    void a_copy_takes_over_from_an_unused_store() throws IOException {
        Operator operator = new Operator(folder);
        String copy = "sqlite:" + folder.resolve("copy.db");
        assertRefused("there is no store", operator.runs("store", "copy", copy));
        assertEquals(
                "Created an empty store in format 2.\n",
                operator.succeeds("store", "migrate").out());
        assertRefused("is empty", operator.runs("store", "copy", copy));
        operator.hasToken("moved");
        operator.makesKey("aes:256", "key");
        try (HsmRuntime running = HsmRuntime.open(HsmConfig.load(operator.environment()))) {
            assertRefused(
                    "is in use",
                    operator.runs(
                            "store", "copy", copy, "--store", running.config().store()));
        }
        assertRefused("in memory", operator.runs("store", "copy", "memory:"));
        assertRefused("is not empty", operator.runs("store", "copy", "sqlite:" + operator.database()));
        String verified = operator.succeeds("audit", "verify").out();

        assertEquals(
                1,
                operator.succeeds("store", "copy", copy, "--json")
                        .json()
                        .get("objects")
                        .asInt());
        assertEquals(
                verified, operator.succeeds("audit", "verify", "--store", copy).out());
        Operator.Outcome retired = operator.runs("store", "status", "--json");
        assertEquals(13, retired.code(), retired.err());
        assertEquals(copy, retired.json().get("movedTo").asText());
        operator.succeeds("store", "status", "--store", copy);
        assertRefused("was retired", operator.runs("token", "list"));
        assertRefused("already copied", operator.runs("store", "copy", copy + "2"));
        operator.succeeds("store", "copy", copy + "2", "--force");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres://u:sesame@127.0.0.1/d",
                "postgres://u:a@b/ #sesame@127.0.0.1/d",
                "postgres://127.0.0.1:1/d?password=a@sesame",
                "jdbc:postgresql://127.0.0.1/d?password=sesame"
            })
    void a_password_in_a_url_is_refused_and_never_shown(String url) throws IOException {
        Operator operator = new Operator(folder);
        List<Operator.Outcome> outcomes = new ArrayList<>(List.of(
                operator.runs("store", "copy", url),
                operator.runs("store", "status", url),
                operator.runs("store", "status", "--store", url)));
        for (String line : List.of("store = ", "store: ")) {
            Files.writeString(operator.configuration(), line + url);
            outcomes.add(operator.runs("token", "list"));
        }
        assertRefused("password-file=PATH", outcomes.get(0));
        for (Operator.Outcome outcome : outcomes) {
            assertNotEquals(0, outcome.code());
            assertFalse(outcome.toString().contains("sesame"), outcome.toString());
        }
    }

    private static void assertRefused(String words, Operator.Outcome outcome) {
        assertTrue(outcome.code() != 0 && outcome.err().contains(words), outcome.toString());
    }
}
