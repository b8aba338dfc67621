// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.ferrohsm.interop.fixture.CPrograms;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs in which a Java virtual machine cannot start, or could not if others had their way: they go on. */
class LimitedHostIT {
    private static final String WORKS = "0x0 0x191 0x0";
    private static final int CANNOT_LIMIT = 77;

    @TempDir
    Path folder;

    private Home home;

    @BeforeEach
    void an_embedded_token() {
        home = new Home(folder).with("FERROHSM_MODE", "embedded").with("FERROHSM_JAVA_OPTIONS", "");
        home.newToken("limited");
    }

    @ParameterizedTest
    @CsvSource({
        "executable-memory, 0",
        "address-space, 100000000",
        "address-space, 600000000",
        "data, 20000000",
        "processes, 1",
        "processes, 6",
        "files, 4",
        "files, 16",
    })
    void where_java_cannot_run_the_program_gets_an_error_in_silence_and_goes_on(String limit, String value) {
        Outcome silent = limited(limit, value);
        assertEquals("", silent.errors());
        assertTrue(silent.text().matches("0x[25] 0x[25] 0x190\n"), silent::text);
        home.with("FERROHSM_DEBUG", "1");
        String said = limited(limit, value).errors();
        assertTrue(said.lines().allMatch(line -> line.startsWith("ferrohsm: ")), said);
        assertTrue(said.lines().count() > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"56000000", "60000000", "64000000", "68000000"})
    void where_memory_runs_out_while_the_store_is_opened_the_program_goes_on(String bytes) {
        String result = limited("data", bytes).text().strip();
        assertTrue(result.equals(WORKS) || result.matches("0x[25] 0x[25] 0x190"), result);
    }

    @Test
    void where_memory_may_not_be_executable_the_reason_names_the_daemon() {
        home.with("FERROHSM_DEBUG", "1");
        String said = limited("executable-memory", "0").errors();
        assertTrue(said.contains("may not make memory executable"), said);
        assertTrue(said.contains("`ferrohsm daemon`"), said);
    }

    @ParameterizedTest
    @CsvSource({"address-space, 2000000000", "stack, 65536", "files, 64"})
    void java_runs_within_limits_that_are_usual(String limit, String value) {
        assertEquals(WORKS, limited(limit, value).text().strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"})
    void options_that_others_want_of_every_java_reach_neither_library_nor_command(String variable) {
        home.with(variable, "-XX:+UseG1GC -javaagent:/nonexistent.jar");
        Outcome host = limited("none", "0");
        assertEquals(WORKS + " ", host.text().strip() + " " + host.errors());
        Outcome command = home.ferrohsm("token", "list").succeeded().says("limited");
        assertEquals("", command.errors());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-Xmx16m"})
    void own_options_for_java_stand_above_the_products(String options) {
        home.with("FERROHSM_JAVA_OPTIONS", options);
        assertEquals(WORKS, limited("none", "0").text().strip());
        home.ferrohsm("token", "list").succeeded().says("limited");
    }

    private Outcome limited(String limit, String value) {
        Outcome outcome = home.run(
                CPrograms.named("limited").toString(), home.product().library().toString(), limit, value);
        assumeTrue(outcome.exit() != CANNOT_LIMIT, "this system does not know the limit");
        return outcome.succeeded();
    }
}
