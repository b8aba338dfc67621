// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names that stand for nothing, or only look like the one that is meant. */
@Tag("slow")
class MistypedNamesTest extends CliTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 2}]},
             "rules": [{"name": "r", "keys": {"labels": ["relase", "web*"]}, "operations": ["sign"], "accounts": ["client:cj"]}]}
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {"Z\u00fcrich\u00a0", " Z\u00fcrich", "Zu\u0308rich", "Z\u00fc\u200brich", "Z\u00fcri\u0441h"})
    void no_token_gets_a_label_that_only_looks_like_that_of_another(String twin) {
        operator.hasToken("Z\u00fcrich");
        operator.hasToken("other");

        assertEquals(
                Fault.ARGUMENTS_BAD,
                assertThrows(HsmException.class, () -> operator.hasToken(twin)).fault());
        assertRefused(
                operator.runs(
                        "token",
                        "init",
                        "--token",
                        "other",
                        "--label",
                        twin,
                        "--so-pin",
                        "env:SO_PIN",
                        "--pin",
                        "env:PIN",
                        "--yes"),
                "looks like");

        assertEquals(List.of("Z\u00fcrich", "other"), labels());
    }

    @Test
    void apply_refuses_such_a_label_before_it_changes_anything_and_in_a_dry_run() throws IOException {
        operator.hasToken("demo");

        assertRefused(
                apply("\"new\": {}, \"demo\u00a0\": {}"), "\"demo\\u{a0}\" looks like that of the token \"demo\"");
        assertRefused(apply("\"demo\u00a0\": {}", "--dry-run"), "looks like");
        assertRefused(apply("\"a b\": {}, \"a\u00a0b\": {}"), "looks like");

        assertEquals(List.of("demo"), labels());
    }

    @Test
    void a_client_with_an_unknown_issuer_key_or_owner_is_added_with_a_warning_for_each() {
        operator.hasToken("demo");
        operator.makesKey("ed25519", "release");
        officer("issuer create login --url https://hsm.example/issuers/login --audience shop");
        officer("user add anne --new-pin env:NEXT");

        assertEquals(
                "",
                officer("client add right --owner anne,dev --issuers login --allow sign --keys release,other*")
                        .err());
        assertSays(
                officer("client add wrong --owner ann --issuers logn --allow sign --keys relase")
                        .err(),
                "no issuer \"logn\"",
                "Did you mean login?",
                "no key \"relase\"",
                "If you mean anne");
    }

    @Test
    void a_file_and_its_policy_get_the_same_warnings_except_for_what_the_file_declares() throws IOException {
        Files.writeString(folder.resolve("policy.json"), POLICY);
        String warnings = apply("""
                "new": {"policy": "policy.json", "keys": {"release": {"type": "ed25519"}},
                  "people": {"anne": {"groups": ["admins"]}, "bob": {"groups": ["admins"]}},
                  "clients": {"ci": {"owners": ["ann"], "allow": ["sign"], "keys": ["release", "wbe"]}}}
                """, "--dry-run").err();

        assertSays(warnings, "no key \"wbe\"", "no key \"relase\"", "no client \"cj\"", "If you mean anne");
        assertFalse(warnings.contains("\"release\"") || warnings.contains("web*"), warnings);
    }

    @Test
    void tags_without_a_policy_are_pointed_out() {
        operator.hasToken("demo");
        assertSays(
                operator.succeeds("key generate --type ed25519 --label a --tags release --pin env:PIN".split(" "))
                        .err(),
                "has no policy");
    }

    @Test
    void a_no_break_space_is_read_at_the_end_of_a_line_and_named_elsewhere() throws IOException {
        assertEquals(0, check(POLICY.replace("\n", "\u00a0\r\n")).code());
        assertRefused(check(POLICY.replace("\n ", "\n\u00a0")), "line 2: the no-break space (U+00A0) in column 1");
        assertRefused(
                check(POLICY.replace("\"rules\"", "\u201crules\u201d")), "line 3: the left double quotation mark");
    }

    @ParameterizedTest
    @CsvSource({"acme, My Shop, without spaces", "ac\u200bme, shop, control characters"})
    void setup_writes_nothing_that_apply_would_refuse(String name, String audience, String cause) {
        Operator.Outcome refused = operator.runs(
                "setup",
                "--out",
                folder.toString(),
                "--name",
                name,
                "--url",
                "https://localhost:8443",
                "--approvers",
                "ann,bob",
                "--issuer-for",
                audience);

        assertRefused(refused, cause);
        assertFalse(Files.exists(folder.resolve("ferrohsm.json")));
    }

    private Operator.Outcome officer(String line) {
        return operator.succeeds((line + " --so-pin env:SO_PIN").split(" "));
    }

    private Operator.Outcome check(String policy) throws IOException {
        return operator.runs(
                "policy",
                "check",
                Files.writeString(folder.resolve("pasted.json"), policy).toString());
    }

    private Operator.Outcome apply(String tokens, String... options) throws IOException {
        Path file =
                Files.writeString(folder.resolve("a.json"), "{\"ferrohsm-apply\": 1, \"tokens\": {" + tokens + "}}");
        return operator.runs(
                Stream.concat(Stream.of("apply", file.toString(), "--so-pin", "env:SO_PIN"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private List<String> labels() {
        return operator.succeeds("token", "list", "--json").json().findValuesAsText("label");
    }

    private static void assertRefused(Operator.Outcome outcome, String cause) {
        assertNotEquals(0, outcome.code(), outcome.out());
        assertSays(outcome.err(), cause);
    }

    private static void assertSays(String text, String... parts) {
        assertTrue(Stream.of(parts).allMatch(text::contains), text);
    }
}
