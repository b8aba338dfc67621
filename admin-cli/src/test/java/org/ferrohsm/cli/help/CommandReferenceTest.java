// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.cli.app.FerroHsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/cli.md");
    private static final String GENERATED = "\n## Commands\n";
    private static final String COMMAND = "mvn -q -pl admin-cli -am test -Dtest=CommandReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dferrohsm.docs.write=true";

    private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    private final CommandLine root =
            FerroHsm.commandLine(new Invocation(Map.of(), nowhere, nowhere, new ConsoleTerminal()));

    @Test
    void the_reference_says_what_help_says() throws IOException {
        String page = Files.readString(PAGE);
        String current = page.substring(0, page.indexOf(GENERATED)) + GENERATED + CommandReference.of(root);
        if (Boolean.getBoolean("ferrohsm.docs.write")) {
            Files.writeString(PAGE, current);
        }
        assertTrue(current.equals(Files.readString(PAGE)), PAGE + " is out of date; regenerate it: " + COMMAND);
    }

    @Test
    void help_names_the_exit_codes_of_all_damage() {
        IntSummaryStatistics codes =
                Arrays.stream(Damage.values()).mapToInt(Damage::exitCode).summaryStatistics();
        String range = codes.getMin() + "-" + codes.getMax();
        assertTrue(root.getCommandSpec().usageMessage().exitCodeList().containsKey(range), range);
    }

    @Test
    void a_verb_with_an_alias_is_listed_once() {
        List<String> verbs = Descriptions.commands(root).stream()
                .flatMap(noun -> Descriptions.commands(noun.commandLine()).stream())
                .map(verb -> verb.qualifiedName())
                .toList();
        assertEquals(verbs.stream().distinct().toList(), verbs);
    }
}
