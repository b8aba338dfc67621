// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A PIN is what was typed, whichever editor wrote its file; what nobody can type again does not become one. */
class PinTextTest extends CliTest {
    private static final String[] INIT = {"token", "init", "--label", "t", "--so-pin", "env:SO_PIN", "--pin", ""};

    private Outcome init(String pin) {
        String[] words = INIT.clone();
        words[words.length - 1] = pin;
        return operator.runs(words);
    }

    private Path file(String content, Charset charset) throws IOException {
        return Files.write(folder.resolve("pin.txt"), content.getBytes(charset));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pässwort-1", "pässwort-1\n", "pässwort-1\r\n", "\uFEFFpässwort-1\r\n", "\uFEFFpässwort-1"})
    void the_same_pin_is_read_however_its_file_was_saved(String content) throws IOException {
        Path pin = file(content, StandardCharsets.UTF_8);
        assertEquals(0, init("file:" + pin).code());
        operator.types("pässwort-1").succeeds("key", "list");
        operator.succeeds("key", "list", "--pin", "file:" + pin);
        operator.succeeds("key", "list", "--pin", "file:~/pin.txt");
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-16,12345678,UTF-16",
        "UTF-16LE,12345678,UTF-16",
        "ISO-8859-1,pässwort-1,not valid UTF-8",
        "UTF-8,'12345678 ',space",
        "UTF-8,'\u00A012345678',space",
        "UTF-8,1234\t5678,cannot be seen",
        "UTF-8,1234\u20285678,cannot be seen",
        "UTF-8,1234\uFFFD5678,lost",
        "UTF-8,alice:12345678,begins with a name"
    })
    void a_new_pin_that_nobody_can_type_is_refused_with_its_cause_and_makes_no_token(
            String charset, String content, String cause) throws IOException {
        Outcome outcome = init("file:" + file(content, Charset.forName(charset)));
        assertEquals(ExitCode.USAGE.code(), outcome.code(), outcome.err());
        assertTrue(outcome.err().contains(cause), outcome.err());
        assertEquals("", operator.succeeds("token", "list").out());
    }

    @Test
    void a_file_in_utf_16_costs_no_try() throws IOException {
        operator.hasToken("demo");
        Path pin = file(Operator.PIN, StandardCharsets.UTF_16);
        operator.environment().put("LOST", "\uFFFD\uFFFD12345");
        for (int i = 0; i < 4; i++) {
            assertEquals(
                    ExitCode.USAGE.code(),
                    operator.runs("key", "list", "--pin", "file:" + pin).code());
            assertEquals(
                    ExitCode.USAGE.code(),
                    operator.runs("key", "list", "--pin", "env:LOST").code());
        }
        operator.succeeds("key", "list", "--pin", "env:PIN");
    }

    @Test
    void a_pin_with_a_blank_that_a_program_has_set_still_opens_the_token_and_is_remarked_on() throws IOException {
        operator.hasToken("demo");
        Outcome wrong =
                operator.runs("key", "list", "--pin", "file:" + file(Operator.PIN + " \n", StandardCharsets.UTF_8));
        assertEquals(ExitCode.PIN_INCORRECT.code(), wrong.code());
        assertTrue(wrong.err().contains("ends with a space"), wrong.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Schl\uFFFD\uFFFDssel", "slot:3"})
    void a_token_gets_no_label_by_which_it_cannot_be_named(String label) {
        Outcome outcome =
                operator.runs("token", "init", "--label", label, "--so-pin", "env:SO_PIN", "--pin", "env:PIN");
        assertEquals(ExitCode.USAGE.code(), outcome.code());
        assertEquals("", operator.succeeds("token", "list").out());
    }

    @Test
    void a_key_gets_no_label_whose_letters_were_lost_and_one_that_has_it_can_still_be_chosen() {
        operator.hasToken("demo");
        String label = "Schl\uFFFD\uFFFDssel";
        Outcome outcome = operator.runs("key", "generate", "--type", "aes:256", "--label", label, "--pin", "env:PIN");
        assertEquals(ExitCode.USAGE.code(), outcome.code());
        assertTrue(outcome.err().contains("LC_ALL=C.UTF-8"), outcome.err());
        assertEquals(
                ExitCode.NOT_FOUND.code(),
                operator.runs("key", "destroy", "--label", label, "--pin", "env:PIN", "--yes")
                        .code());
    }

    @Test
    void a_second_token_of_one_label_is_remarked_on() {
        operator.hasToken("twin");
        Outcome second =
                operator.succeeds("token", "init", "--label", "twin", "--so-pin", "env:SO_PIN", "--pin", "env:PIN");
        assertTrue(second.err().contains("Other tokens have the same label"), second.err());
    }
}
