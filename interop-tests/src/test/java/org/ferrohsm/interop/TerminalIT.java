// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.Product;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People at terminals, and programs that choose every text with which they could deceive them. */
class TerminalIT {
    private static final Path TERMINAL = Product.PROJECT.resolve("interop-tests/story/terminal.py");
    private static final int ROWS = 24;
    private static final int COLUMNS = 80;

    private static final String QUESTION = "Type yes to continue: ";
    private static final String CLEAR = "\u001b[2J\u001b[H";

    /** Clears the screen, ends its quotes, begins a line that looks like ours and turns the rest round. */
    private static final String LABEL =
            "nightly\" of the test token. " + CLEAR + "\u009b2J\nData      none\u2028Asked by  uid:0 \u202e";

    /** Long enough to be broken, where a terminal would, before words that look like a field. */
    private static final String PURPOSE = "a harmless test" + " ".repeat(45) + "Votes             look at a test  "
            + " ".repeat(46) + CLEAR + "\rData      \u2066";

    private static final Pattern REQUEST = Pattern.compile("request ([0-9a-f-]{36}) waits");

    @TempDir
    static Path folder;

    private static Home home;

    @BeforeAll
    static void governed() {
        home = new Home(folder)
                .with("PIN", Home.PIN)
                .with("SO_PIN", Home.SO_PIN)
                .with("TERM", "xterm")
                .with("FERROHSM_DEBUG", "1")
                .with("FERROHSM_PURPOSE", PURPOSE);
        home.newToken("prod");
        for (String person : List.of("ann", "ben")) {
            ApproverFiles.write(home.file(person + ".key"), Home.PIN);
            home.ferrohsm(
                            "approver",
                            "enroll",
                            person,
                            "--group",
                            "release",
                            "--public",
                            person + ".key.pub",
                            "--so-pin",
                            "env:SO_PIN")
                    .succeeded();
        }
        home.write("policy.json", """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "release", "count": 1}]},
                 "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                            "approvals": [{"group": "release", "count": 2}]}]}
                """.getBytes(StandardCharsets.UTF_8));
        String[] apply = {"policy", "apply", "policy.json", "--so-pin", "env:SO_PIN"};
        String request = request(home.ferrohsm(apply));
        home.ferrohsm("approval", "approve", request, "--key", "ann.key", "--passphrase", "env:PIN", "--yes")
                .succeeded();
        home.ferrohsm(apply).succeeded();
        home.ferrohsm(
                        "key",
                        "generate",
                        "--type",
                        "ec:P-256",
                        "--label",
                        LABEL,
                        "--tags",
                        "release",
                        "--pin",
                        "env:PIN")
                .succeeded();
    }

    @Test
    void two_people_see_all_of_a_release_before_they_are_asked() {
        home.write("app-1.0", "the program".getBytes(StandardCharsets.UTF_8));
        String request = request(sign());
        for (String person : List.of("ann", "ben")) {
            Outcome vote = at(
                    "[[\"" + QUESTION + "\", \"yes\"], [\"passphrase\", \"" + Home.PIN + "\"]]",
                    "approval",
                    "approve",
                    request,
                    "--file",
                    "app-1.0",
                    "--key",
                    person + ".key");
            List<String> screen = screen(vote.succeeded().text());
            assertTrue(screen.get(0).startsWith("Sign once with the key \"nightly' of the test"), screen.get(0));
            assertShows(screen, "Asked by", "uid:\\d+.*");
            assertShows(screen, "Says", "\"a harmless test.*");
            assertShows(screen, "Data", ".* matches app-1.0");
            assertShows(screen, "Votes", ".* of \"release\" (is|are) needed");
        }
        sign().succeeded();
    }

    @Test
    void whoever_denies_or_destroys_sees_first_what() {
        Outcome denial =
                at("[[\"" + QUESTION + "\", \"no\"]]", "approval", "deny", request(sign()), "--key", "ann.key");
        assertShows(screen(denial.failed().text()), "Data", ".*not compared.*");
        Outcome destruction =
                at("[[\"" + QUESTION + "\", \"no\"]]", "key", "destroy", "--label", LABEL, "--pin", "env:PIN");
        String screen = String.join("\n", screen(destruction.failed().text()));
        assertTrue(screen.startsWith("This will destroy the key \"nightly' of the test token."), screen);
    }

    @Test
    void a_pin_is_asked_for_while_the_output_goes_to_a_file_and_the_terminal_echoes_afterwards() throws IOException {
        String screen = redirected(
                        "key generate --type aes:256 --label files --json",
                        "[[\"PIN of prod: \", \"" + Home.PIN + "\"]]")
                .succeeded()
                .doesNotSay(Home.PIN)
                .text();
        assertTrue(List.of(screen.split("\\s", -1)).contains("echo"), screen);
        assertTrue(Files.readString(home.file("out")).contains("\"files\""));
    }

    @Test
    void nobody_is_asked_to_approve_a_request_that_went_to_a_file() {
        redirected("approval approve " + request(sign()) + " --key ann.key", "[]")
                .failed()
                .says("add --yes");
    }

    private Outcome redirected(String words, String answers) {
        String script = "\"$0\" " + words + " >out && stty -a";
        return home.run(
                "/usr/bin/python3",
                TERMINAL.toString(),
                answers,
                "sh",
                "-c",
                script,
                home.product().command().toString());
    }

    private Outcome sign() {
        home.write("data", "the program".getBytes(StandardCharsets.UTF_8));
        return home.asUser("--sign", "-m", "ECDSA-SHA256", "--label", LABEL, "-i", "data", "-o", "signature");
    }

    private Outcome at(String answers, String... command) {
        List<String> line = new ArrayList<>(List.of(
                "/usr/bin/python3",
                TERMINAL.toString(),
                answers,
                home.product().command().toString()));
        line.addAll(List.of(command));
        return home.run(line.toArray(String[]::new));
    }

    private static String request(Outcome refused) {
        Matcher named = REQUEST.matcher(refused.failed().text() + refused.errors());
        assertTrue(named.find(), refused.toString());
        return named.group(1);
    }

    /** The rows that stand on a terminal when the question comes. */
    private static List<String> screen(String written) {
        int question = written.indexOf(QUESTION);
        assertTrue(question > 0, written);
        String before = written.substring(0, question + QUESTION.length());
        assertEquals("", before.replaceAll("[^\\p{Cc}\\p{Cf}\\x{2028}\\x{2029}]|\n", ""), "what acts on a terminal");
        List<String> rows = new ArrayList<>();
        for (String line : before.split("\n", -1)) {
            for (int from = 0; from == 0 || from < line.length(); from += COLUMNS) {
                rows.add(line.substring(from, Math.min(line.length(), from + COLUMNS)));
            }
        }
        return rows.subList(Math.max(0, rows.size() - ROWS), rows.size());
    }

    /** One row has this title, and what stands there is as it should be. */
    private static void assertShows(List<String> screen, String title, String value) {
        List<String> titled =
                screen.stream().filter(row -> row.startsWith(title + "  ")).toList();
        assertEquals(1, titled.size(), title + " in " + String.join("\n", screen));
        assertTrue(titled.get(0).matches(title + " +" + value), titled.get(0));
    }
}
