// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.util.List;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TokenDeleteTest extends LineTest {
    private static final String DELETE = "token delete demo --so-pin env:SO_PIN --yes";
    private static final String RULES = """
            "rules": [{"name": "kept", "keys": {"labels": ["orders"]}, "operations": ["destroy"], "effect": "deny"}]""";

    private List<String> labels() {
        return run(ExitCode.OK, "token list --json").json().findValuesAsText("label");
    }

    private Hsm open() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        return new Invocation(operator.environment(), nowhere, nowhere, operator).open();
    }

    private void assertSoundWithout(String label) {
        assertEquals(List.of("keep"), labels());
        assertContains(run(ExitCode.OK, "audit show --operation TOKEN_DESTROY").out(), label);
        run(ExitCode.OK, "audit verify --key " + operator.auditKey());
        run(ExitCode.OK, "backup create %backup");
        run(ExitCode.OK, "backup verify %backup");
        assertEquals(
                List.of(),
                operator.runs("doctor")
                        .out()
                        .lines()
                        .filter(line -> line.matches("ERROR +(store|slot|audit).*"))
                        .toList());
    }

    @Test
    void deleting_needs_a_name_a_confirmation_and_the_so_pin() {
        run(ExitCode.USAGE, DELETE.replace(" demo", ""));
        run(ExitCode.CANCELLED, DELETE.replace(" --yes", ""));
        run(ExitCode.PIN_INCORRECT, DELETE.replace("SO_PIN", "PIN"));
        try (Hsm hsm = open()) {
            assertEquals(
                    Fault.ACTION_PROHIBITED,
                    assertThrows(HsmException.class, () -> hsm.admin().tokens().discard(0))
                            .fault());
        }
        assertEquals(List.of("demo"), labels());
    }

    @Test
    void a_deleted_token_is_gone_for_a_program_that_was_logged_in_and_its_slot_is_not_used_again() {
        operator.makesKey("aes:256", "orders");
        operator.hasToken("keep");
        try (Hsm hsm = open();
                SecretBytes pin = TestTokens.pin(Operator.PIN)) {
            Session session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin);
            run(ExitCode.OK, DELETE);
            assertThrows(
                    HsmException.class, () -> session.search(Template.builder().build()));
            assertEquals(1, hsm.tokens().size());
        }
        assertSoundWithout("demo");
        operator.makesToken("demo");
        assertEquals(
                List.of("1", "3"), run(ExitCode.OK, "token list --json").json().findValuesAsText("slot"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"except\": [\"initialise\"]"})
    void a_token_with_a_policy_is_deleted_only_with_its_quorum_even_if_erasing_is_free(String terms)
            throws IOException {
        enact(RULES);
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 2, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 1}]%s},
                 %s}
                """.formatted(terms, RULES));
        approve(run(ExitCode.APPROVAL_NEEDED, "policy apply %policy --so-pin env:SO_PIN"));
        run(ExitCode.OK, "policy apply %policy --so-pin env:SO_PIN");
        operator.makesKey("aes:256", "data");
        operator.hasToken("keep");

        Outcome waiting = run(ExitCode.APPROVAL_NEEDED, DELETE);
        assertEquals(List.of("demo", "keep"), labels());
        String request = waiting.err().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        assertContains(
                run(ExitCode.OK, "approval show " + request).out(), "give its label and its callers to another token");
        approve(waiting);

        run(ExitCode.OK, DELETE);
        assertSoundWithout("demo");
    }

    @Test
    void a_drop_in_store_is_apart_and_doctor_names_the_tokens_of_softhsm2_in_its_folder() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("tokens/old")).resolve("token.object"));
        String store = " --store softhsm2:" + folder.resolve("tokens");
        run(ExitCode.OK, "token init --label test --so-pin env:SO_PIN --pin env:PIN" + store);
        assertEquals(List.of("demo"), labels());
        String said = operator.runs(("doctor" + store).split(" ")).out();
        assertContains(said, "a token's PIN can be enough to extract its keys");
        assertContains(said, "ferrohsm import softhsm " + folder.resolve("tokens/old"));
    }
}
