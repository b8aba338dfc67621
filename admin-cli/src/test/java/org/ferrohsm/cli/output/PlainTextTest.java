// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.output;

import static org.ferrohsm.cli.output.OutsideTexts.assertHarmless;
import static org.ferrohsm.cli.output.OutsideTexts.assertLines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.ferrohsm.cli.input.AskingTerminal;
import org.ferrohsm.cli.input.Terminal;
import org.junit.jupiter.api.Test;

class PlainTextTest {
    @Property(tries = 150, seed = "1")
    void no_text_acts_on_a_terminal_whichever_way_it_goes_there(@ForAll(supplier = OutsideTexts.class) String text) {
        Map<String, Object> fields = Map.of("name", text, "said", new OutsideText(text), "list", List.of(text));
        assertLines(3, written(output -> output.table(List.of("name", "said", "list"), List.of(fields, fields))));
        assertLines(1, written(output -> output.statement("Made " + text + ".", fields)));
        assertLines(1, written(output -> output.stream(List.of(fields).iterator(), each -> List.of("Made " + text))));
        assertHarmless(written(output -> output.details(fields)));
        assertHarmless(written(output -> output.error(new ExitFailure(1, null, text))));
        assertHarmless(asked(terminal -> terminal.line("Destroy " + text + "?")));
        assertLines(1, asked(terminal -> terminal.secret("PIN of " + text + ": ")) + "\n");
        assertHarmless(PlainText.json(text).replaceAll("[\t\r]", ""));
    }

    @Property(tries = 150, seed = "1")
    void json_says_the_same_text_without_acting_on_a_terminal(@ForAll(supplier = OutsideTexts.class) String text)
            throws JsonProcessingException {
        StringWriter out = new StringWriter();
        JsonOutput json = new JsonOutput(new PrintWriter(out), new PrintWriter(new StringWriter()));
        json.details(Map.of("name", text, "said", new OutsideText(text)));
        assertHarmless(out.toString());
        JsonNode read = new ObjectMapper().readTree(out.toString());
        assertEquals(text, read.get("name").asText());
        assertEquals(text, read.get("said").asText());
    }

    @Property(tries = 150, seed = "1")
    void what_others_wrote_never_begins_a_line_of_the_screen(@ForAll(supplier = OutsideTexts.class) String text) {
        String details = written(output -> output.details(Map.of("requesterSays", new OutsideText(text))));
        for (String line : details.split("\n", -1)) {
            assertTrue(
                    line.isEmpty() || line.startsWith("REQUESTER SAYS") || line.startsWith("                "),
                    details);
            assertTrue(line.codePoints().map(each -> each < 0x1100 ? 1 : 2).sum() <= 80, line);
        }
    }

    @Property(tries = 150, seed = "1")
    void no_text_makes_a_second_cell(@ForAll(supplier = OutsideTexts.class) String text) {
        String table = written(
                output -> output.table(List.of("label", "id"), List.of(Map.of("label", "a" + text, "id", "01"))));
        assertEquals(2, table.lines().toList().get(1).split("\\h{2,}", -1).length, table);
    }

    @Test
    void a_very_long_cell_does_not_widen_the_other_rows() {
        List<Map<String, Object>> rows =
                List.of(Map.of("label", "a".repeat(3000), "id", "01"), Map.of("label", "b", "id", "02"));
        assertTrue(written(output -> output.table(List.of("label", "id"), rows)).endsWith("\nb      02\n"));
    }

    @Test
    void what_acts_is_written_as_its_number() {
        assertEquals(
                "pay\\u{202e}llor\\u{9b}2J\\u{a}\\u{e0041}", PlainText.line("pay\u202ellor\u009b2J\n\udb40\udc41"));
        assertEquals("Schlüssel 鍵 \ud83d\udd11", PlainText.line("Schlüssel 鍵 \ud83d\udd11"));
    }

    @Test
    void a_name_neither_ends_its_quotes_nor_fills_the_screen() {
        assertEquals("\"a\\u{22} of the test token\"", PlainText.quoted("a\" of the test token"));
        assertEquals("\"" + "a".repeat(63) + "…\"", PlainText.quoted("a".repeat(3000)));
    }

    @Test
    void a_long_text_is_broken_between_words() {
        assertEquals(List.of("sign once", "with the", "key"), PlainText.folded("sign once with the key", 10));
        assertEquals(List.of("aaaaa", "aaaaa", "a"), PlainText.folded("a".repeat(11), 5));
        assertEquals(List.of(""), PlainText.folded("", 5));
    }

    private static String written(Consumer<Output> use) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text);
        use.accept(new TextOutput(both, both));
        return text.toString();
    }

    private static String asked(Consumer<Terminal> question) {
        StringBuilder shown = new StringBuilder();
        question.accept(new AskingTerminal(
                new Terminal() {
                    @Override
                    public Optional<char[]> secret(String prompt) {
                        shown.append(prompt);
                        return Optional.empty();
                    }

                    @Override
                    public Optional<String> line(String prompt) {
                        shown.append(prompt);
                        return Optional.empty();
                    }

                    @Override
                    public boolean isWatched() {
                        return true;
                    }
                },
                new PrintWriter(new StringWriter())));
        return shown.toString();
    }
}
