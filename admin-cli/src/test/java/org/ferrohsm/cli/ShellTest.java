// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.input.AskingTerminal;
import org.ferrohsm.cli.input.CommandWords;
import org.ferrohsm.cli.input.PinSource;
import org.ferrohsm.cli.input.RememberingTerminal;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Test;

class ShellTest extends CliTest {
    @Test
    void a_pin_is_typed_once_for_many_lines() {
        operator.hasToken("demo");
        Outcome outcome = operator.types(
                        "key generate --type ed25519 --label 'my key'",
                        Operator.PIN,
                        "key show \"my key\"",
                        "key list",
                        "exit")
                .succeeds("shell");
        assertTrue(outcome.out().contains("my key"), outcome.out());
        assertEquals("", outcome.err());
    }

    @Test
    void a_wrong_pin_is_asked_for_again() {
        operator.hasToken("demo");
        Outcome outcome = operator.types("key list", "00000000", "key list", Operator.PIN, "quit")
                .succeeds("shell");
        assertTrue(outcome.err().contains("PIN"), outcome.err());
    }

    @Test
    void new_pins_and_shares_are_asked_for_each_time() {
        operator.types("first-1234", "first-1234", "second-1234", "second-1234", "one share", "another");
        try (RememberingTerminal terminal = new RememberingTerminal(operator)) {
            PinSource pins = new PinSource(
                    Map.of(), new AskingTerminal(terminal, new PrintWriter(new StringWriter())), remark -> {});
            assertEquals("first-1234", text(pins.fresh(null, "user PIN", "--pin")));
            assertEquals("second-1234", text(pins.fresh(null, "user PIN", "--pin")));
            assertEquals("one share", text(pins.sealSecret(null, "--secret", all -> Optional.empty())));
            assertEquals("another", text(pins.sealSecret(null, "--secret", all -> Optional.empty())));
        }
    }

    private static String text(SecretBytes secret) {
        try (secret) {
            return secret.use(bytes -> new String(bytes, StandardCharsets.UTF_8));
        }
    }

    @Test
    void lines_of_a_file_end_at_the_first_that_fails() throws IOException {
        Files.writeString(folder.resolve("lines"), """
                # a token and a key
                token init --label demo --so-pin env:SO_PIN --pin env:PIN

                key show none --pin env:PIN
                token init --label never --so-pin env:SO_PIN --pin env:PIN
                """);
        Outcome outcome = operator.runs("shell", folder.resolve("lines").toString());
        assertEquals(ExitCode.NOT_FOUND.code(), outcome.code(), outcome.err());
        assertTrue(outcome.err().contains("line 4 failed"), outcome.err());
        assertEquals(1, operator.succeeds("token", "list", "--json").json().size());
    }

    @Test
    void words_are_parted_as_a_shell_does() {
        assertEquals(List.of("a", "b c", "d\"e", ""), CommandWords.of("a 'b c' d\\\"e \"\" # rest"));
        assertEquals(List.of(), CommandWords.of("   "));
    }

    @Test
    void a_line_from_a_word_processor_is_not_misread() {
        assertEquals(List.of("key", "list"), CommandWords.of("key\u00a0list"));
        assertThrows(CliException.class, () -> CommandWords.of("key show \u201crelease\u201d"));
    }
}
