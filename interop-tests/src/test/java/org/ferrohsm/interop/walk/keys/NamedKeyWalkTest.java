// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes two named keys through the command, the Java key store, REST, transit and PKCS#11, and checks after every step that
 * the invariants hold and that all data still opens. {@code make walk-keys} takes more steps.
 */
@Tag("slow")
class NamedKeyWalkTest {
    /** The verbs of these nouns, and the routes with "/keys", that need no move because they leave keys as they are. */
    private static final Pattern HARMLESS = Pattern.compile(
            String.join(
                    "|",
                    "key (list|show|export|wrap|sign|sign-all|timestamp|gpg|verify|encrypt|decrypt|unreserve)",
                    "cert (request|sign|issued|revoke|crl|export|list|show)",
                    "job (list|pause|resume|cancel)",
                    "(GET|LIST) .*",
                    "(POST|PUT) /v1/.*/csr",
                    "POST /api/v1/keys/\\{label}/(sign|sign-files|openpgp|verify|encrypt|decrypt|rewrap|wrap|csr|derive|decapsulate|release)"));

    /** These differ from {@code import pem} only in how they read their source, and have tests with real ones. */
    private static final Pattern LIKE_IMPORT_PEM = Pattern.compile("import (pkcs12|softhsm|nss|pkcs11)");

    /** It needs a backup, which this walk's store in memory has none of. {@code OperatorInsiderTest} has it among its moves. */
    private static final String RECOVERY = "key recover";

    /** These would need a new RSA-4096 key in each round, and have tests of their own. */
    private static final Pattern WRAPPED_IMPORTS = Pattern.compile("(POST|PUT) /v1/.*/import(_version)?");

    /** This would need co-signers, whose tests interrupt it in each of its steps. */
    private static final String DEALING = "key share";

    @TempDir
    static Path folder;

    private static Site site;

    @BeforeAll
    static void start() throws IOException {
        site = new Site(folder);
    }

    @AfterAll
    static void stop() throws IOException {
        site.close();
    }

    @TestFactory
    Stream<DynamicTest> no_recorded_round_breaks_a_rule() {
        return Walks.recorded("keys.txt").map(line -> dynamicTest(line, () -> replay(line)));
    }

    @TestFactory
    Stream<DynamicTest> no_random_round_breaks_a_rule() {
        int steps = Integer.getInteger("ferrohsm.walk.steps", 40);
        return Walks.seeds("1")
                .mapToObj(seed -> dynamicTest(
                        "seed " + seed, () -> assertEquals("", String.join("\n", new Walk(site, seed).take(steps)))));
    }

    @Test
    void every_verb_and_route_that_changes_keys_has_a_move() {
        Set<String> covered = Moves.ALL.stream()
                .flatMap(move -> Stream.of(move.covers().split(",")))
                .collect(Collectors.toSet());
        List<String> all = Stream.concat(
                        Stream.of("key", "cert", "job", "import").flatMap(NamedKeyWalkTest::verbs),
                        site.service.routes().stream()
                                .filter(route -> route.path().contains("/keys"))
                                .map(route -> route.method() + " " + route.path()))
                .toList();
        assertEquals(
                List.of(),
                all.stream()
                        .filter(Predicate.not(HARMLESS.asMatchPredicate()
                                .or(LIKE_IMPORT_PEM.asMatchPredicate())
                                .or(WRAPPED_IMPORTS.asMatchPredicate())
                                .or(DEALING::equals)
                                .or(RECOVERY::equals)
                                .or(covered::contains)))
                        .toList(),
                "add a move to Moves, and a round with it to keys.txt");
        assertEquals(
                List.of(),
                covered.stream()
                        .filter(each -> !each.isEmpty() && !all.contains(each))
                        .toList());
    }

    @Test
    void every_move_is_acknowledged_in_a_recorded_round() {
        String rounds = Walks.recorded("keys.txt").collect(Collectors.joining(" "));
        assertEquals(
                List.of(),
                Moves.ALL.stream()
                        .map(Move::name)
                        .filter(name -> !rounds.contains(" " + name + ":"))
                        .toList());
    }

    private static Stream<String> verbs(String noun) {
        String help = site.node.run("{} --help", noun).succeeded().result();
        return Pattern.compile("(?m)^  ([a-z][a-z0-9-]*) ")
                .matcher(help.substring(help.indexOf("Commands:")))
                .results()
                .map(verb -> noun + " " + verb.group(1));
    }

    private static void replay(String line) {
        List<String> words = List.of(line.strip().split(" +"));
        Kind kind = Kind.valueOf(words.get(0).toUpperCase(Locale.ROOT));
        try (Round round = new Round(site, kind, Policy.valueOf(words.get(1).toUpperCase(Locale.ROOT)))) {
            for (String word : words.subList(2, words.size())) {
                Step step = Step.parse(word.replaceFirst("^[!?]", ""));
                Answer answer = round.take(step)
                        .orElseThrow(() -> new AssertionError(word + " does not apply"))
                        .answer();
                assertTrue(
                        round.broken.isEmpty(),
                        () -> word + " broke " + round.broken + ", and answered " + answer.text());
                if (!word.startsWith("?")) {
                    assertEquals(!word.startsWith("!"), answer.done(), () -> word + " answered " + answer.text());
                }
                assertEquals(step.second() != null, round.hasRaced(), word + ": whether a second writer had its turn");
            }
        }
    }
}
